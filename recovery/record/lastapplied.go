package record

import (
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// AppliedTo reports whether a run applied the manifests of a plan to this Cluster, or began to. run can be nil.
func AppliedTo(run *v1beta1.RecoveryRun, plan string, cluster types.UID) bool {
	if run == nil || run.Status.Pinned == nil || run.Status.Target == nil {
		return false
	}
	target := run.Status.Target
	return target.UID == cluster && target.KubeSystemUID != "" && recovery.IncomingSide(run).Plan == plan
}

// NotRecovered returns a note if the run did not recover its cluster, and a Fault if it is still
// changing the cluster.
func NotRecovered(run *v1beta1.RecoveryRun) (note string, fault *recovery.Fault) {
	switch {
	case run.Status.RecoveredAt != nil:
		return "", nil
	case !run.Finished():
		return "", recovery.Faultf(v1beta1.ReasonRunInProgress,
			"run %s is changing the cluster; try again when it has ended (refloat run watch %s)", run.Name, run.Name)
	}
	phase := "before its end"
	if f := run.Status.Failure; f != nil {
		phase = "in " + string(f.Phase)
	}
	return fmt.Sprintf("no run has recovered this cluster yet; it is compared with commit %.12s of run %s, which failed %s",
		run.Status.Pinned.Commit, run.Name, phase), nil
}
