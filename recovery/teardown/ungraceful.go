package teardown

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// refusalTimeout is how long a silent cluster is asked again before a user's Rebuild is refused.
// It is short, because the user waits.
const refusalTimeout = 5 * time.Second

// JudgeAnswer decides whether a run may continue with the cluster that it has to delete. answer is
// how its API server answered, or silent is how long it has not. An error that is not a Fault means
// to ask again.
func JudgeAnswer(run *v1beta1.RecoveryRun, cluster, answer string, found LossFound, silent time.Duration) error {
	intent := recovery.IntentOf(run)
	switch {
	case intent.Old == recovery.DeadIfSilent && answer != "":
		return consent.NotDead(run, cluster, answer)
	case run.Spec.Operation != v1beta1.OperationRebuild:
		return nil
	case answer != "" || !intent.Graceful():
		return nil
	}
	fault, _ := JudgeLoss(run, cluster, found)
	timeout := LossCheckTimeout(run, found)
	if current := recovery.Current(run); fault != nil && !intent.Automated() && (current == nil || current.Name == v1beta1.PhasePreflight) {
		timeout = min(timeout, refusalTimeout)
	}
	if silent < timeout {
		return fmt.Errorf("the API server of Cluster %s does not answer; if the cluster is dead, cancel this run and add --ungraceful (%s)",
			cluster, found.Unreadable)
	}
	if fault != nil {
		return fault
	}
	return nil
}
