package recovery

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// WithManifests makes sure that the rendered manifests are in memory.
func WithManifests(o Observation, then func() Decision) Decision {
	switch {
	case o.Jobs[JobRender].State != WorkReady:
		return JobRender.Await(o, "the pinned commit to be rendered again")
	case o.Rerendered:
		return rerendered(o, then)
	}
	return then()
}

// rerendered decides about a commit that renders differently after a restart, for example because
// Refloat was upgraded. If a cluster has to come back, the run continues with the new manifests.
// The preflight did not check these, so no cluster that may work is deleted for them, and no drill
// is created from them.
func rerendered(o Observation, then func() Decision) Decision {
	instead := "Start another run"
	switch phase := Current(o.Run).Name; {
	case phase == v1beta1.PhaseSwitch:
		return then() // nothing is applied to the cluster any more
	case phase == v1beta1.PhaseVerify:
		instead = fmt.Sprintf("To continue with the new cluster: refloat run retry %s -n %s", o.Run.Name, o.Run.Namespace)
	case !o.Run.IsDrill() && !mayWork(o, phase):
		return Decision{Action: RecordJob, Job: JobRender}
	}
	return Failedf(o, v1beta1.ReasonRenderChanged,
		"commit %.12s renders differently than in the preflight of the run, "+
			"because Refloat was upgraded, or a bootstrap Secret or a remote base changed. %s",
		o.Run.Status.Pinned.Commit, instead)
}

// mayWork reports whether the cluster that the phase deletes may still work: it is not being
// deleted, no hook was called to stop it, and no user declared it dead.
func mayWork(o Observation, phase v1beta1.Phase) bool {
	if phase != v1beta1.PhaseTeardown && phase != v1beta1.PhaseFence {
		return false
	}
	stopped := phase == v1beta1.PhaseFence && FenceRecord(o.Run) != nil
	gone := o.Cluster.Silent == "" && (!o.Cluster.Exists || !o.Cluster.DeletingSince.IsZero())
	return !gone && !stopped && !IntentOf(o.Run).Dead()
}
