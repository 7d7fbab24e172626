package gates

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// LastApplied returns the run whose commit a live Cluster is compared with: the last one that verified
// it, otherwise the last one that worked on it. It returns nil if no known run applied anything to
// this Cluster. Drills have their own Clusters.
func LastApplied(runs []v1beta1.RecoveryRun, plan string, cluster types.UID) *v1beta1.RecoveryRun {
	var best *v1beta1.RecoveryRun
	for i := range runs {
		run := &runs[i]
		target := run.Status.Target
		if run.Status.Pinned == nil || run.Status.StartedAt == nil || target == nil || cluster == "" || target.UID != cluster ||
			target.KubeSystemUID == "" || run.Spec.Operation == v1beta1.OperationDrill || recovery.IncomingSide(run).Plan != plan {
			continue
		}
		if best == nil || later(run, best) > 0 {
			best = run
		}
	}
	return best
}

// later compares two runs of one Cluster. Runs that recovered it come last.
func later(a, b *v1beta1.RecoveryRun) int {
	x, y := a.Status.RecoveredAt, b.Status.RecoveredAt
	switch {
	case x != nil && y != nil:
		return x.Compare(y.Time)
	case x != nil:
		return 1
	case y != nil:
		return -1
	}
	return cmp.Or(a.Status.StartedAt.Compare(b.Status.StartedAt.Time), cmp.Compare(a.Name, b.Name))
}

// NotRecovered returns a note if the run did not recover its cluster, and a Fault if it is still
// changing the cluster.
func NotRecovered(run *v1beta1.RecoveryRun) (note string, fault *recovery.Fault) {
	switch {
	case run.Status.RecoveredAt != nil:
		return "", nil
	case run.Status.FinishedAt == nil:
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
