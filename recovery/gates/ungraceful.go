package gates

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// refusalTimeout is how long a silent cluster is asked again before a user's Rebuild is refused.
// It is short, because the user waits.
const refusalTimeout = 5 * time.Second

// notDead refuses a run because its cluster answers.
func notDead(run *v1beta1.RecoveryRun, cluster, why string) *recovery.Fault {
	if recovery.FailsOver(run) {
		return recovery.Faultf(v1beta1.ReasonLivesAgain,
			"Cluster %s is active and not dead: %s; nothing was changed. "+
				"Start the failover with --graceful to drain the cluster first, or with --ungraceful to take over without that (spec.expect.state)",
			cluster, why)
	}
	return recovery.Faultf(v1beta1.ReasonLivesAgain,
		"Cluster %s is not dead: %s; nothing was deleted. Start the rebuild without --ungraceful (spec.expect.state)",
		cluster, why)
}

// JudgeAnswer decides whether a run may continue with the cluster that it has to delete. answer is
// how its API server answered, or silent is how long it has not. An error that is not a Fault means
// to ask again.
func JudgeAnswer(run *v1beta1.RecoveryRun, cluster, answer string, found LossFound, silent time.Duration) error {
	intent := recovery.IntentOf(run)
	switch {
	case intent.Old == recovery.DeadIfSilent && answer != "":
		return notDead(run, cluster, answer)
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
