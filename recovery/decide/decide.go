// Package decide chooses the next action of a run. Start reading here: Next goes through the rules
// that apply in every phase, then through the phases in their order.
package decide

import (
	"slices"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/rebuild"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Next returns the next action. It is a pure function. A recorded deletion that was not sent is
// decided again: see recall.go.
func Next(o recovery.Observation) recovery.Decision {
	if Unsent(o) {
		return reconsider(o)
	}
	return decide(o)
}

func decide(o recovery.Observation) recovery.Decision {
	if d := aroundPhase(o); d != nil {
		return *d
	}
	d := inPhase(o)
	if late := WhenLate(o, d); late != nil {
		return *late
	}
	return d
}

// aroundPhase returns a decision that takes precedence over the current phase; nil if there is
// none. It must not depend on the cluster of the phase, which may be unreadable: see Unobserved.
func aroundPhase(o recovery.Observation) *recovery.Decision {
	for _, rule := range []func(recovery.Observation) *recovery.Decision{
		whenFinished,        // Inform the plan, release the lock, remove the finalizer.
		whenQueued,          // Wait for the lock and for a place among the active runs.
		whenTakenOver,       // Another process has the run.
		whenDeleted,         // A user deleted the run.
		whenCancelled,       // A user cancelled it.
		whenMarked,          // A user reported an attack.
		drill.WhenOutranked, // A drill yields to a more urgent run.
		whenLockLost,        // Another run took the lock of the cluster.
		whenFailed,          // Clean up after a failure, then finish.
	} {
		if d := rule(o); d != nil {
			return d
		}
	}
	return nil
}

func inPhase(o recovery.Observation) recovery.Decision {
	current := recovery.Current(o.Run)
	if current == nil {
		return finishing(o)
	}
	switch current.Name {
	case v1beta1.PhasePreflight:
		return preflight(o)
	case v1beta1.PhaseApproval:
		return consent.Approval(o)
	case v1beta1.PhaseIsolate:
		return failover.Isolate(o)
	case v1beta1.PhaseTeardown:
		return teardown.DeleteCluster(o, o.Run.Status.Previous)
	case v1beta1.PhaseProvision:
		return rebuild.Provision(o)
	case v1beta1.PhaseBootstrap:
		return rebuild.OnTarget(o, rebuild.Bootstrap(o))
	case v1beta1.PhaseSecrets:
		return rebuild.OnTarget(o, rebuild.Secrets(o))
	case v1beta1.PhaseWaves:
		return rebuild.OnTarget(o, rebuild.Waves(o))
	case v1beta1.PhaseVerify:
		return rebuild.OnTarget(o, rebuild.Verification(o))
	case v1beta1.PhaseRegister:
		return rebuild.OnTarget(o, hub.Register(o))
	case v1beta1.PhaseKeep:
		return drill.Keep(o)
	case v1beta1.PhaseCleanup:
		return teardown.DeleteCluster(o, o.Run.Status.Target)
	}

	// The other phases are those of a failover.
	phase := current.Name
	if recovery.Rehearses(o.Run) && (phase == v1beta1.PhaseFence || phase == v1beta1.PhaseSwitch) {
		return failover.Rehearse(o)
	}
	if o.Run.Status.Failover == nil && (phase == v1beta1.PhaseFence || phase == v1beta1.PhaseSwitch || phase == v1beta1.PhaseCommit) {
		return recovery.Failedf(o, v1beta1.ReasonActiveUnknown,
			"status.failover of the run is missing, probably because its status was edited; start another run")
	}
	switch phase {
	case v1beta1.PhaseFence:
		return failover.Fence(o)
	case v1beta1.PhaseSwitch:
		return rebuild.OnTarget(o, failover.Switch(o))
	case v1beta1.PhaseCommit:
		return rebuild.OnTarget(o, recovery.Decision{Action: recovery.CommitActive})
	}
	return recovery.Failedf(o, v1beta1.ReasonInternalError,
		"the run's status has phase %q, which this version of Refloat does not know", phase)
}

func finishing(o recovery.Observation) recovery.Decision {
	if teardown.ResumesOwners(o.Run) {
		return recovery.Decision{Action: recovery.ResumeOwners}
	}
	if d := hub.Reattach(o); d != nil {
		return *d
	}
	// The ConfigMap is deleted with its run, and a namespace that is being deleted accepts no new one. The store
	// still gets the report, or a user could hide a run by deleting it.
	switch deleted := o.Run.DeletionTimestamp != nil; {
	case !deleted && rebuild.RecountDue(o):
		return rebuild.Recount(o)
	case !deleted && !o.Report.Final:
		return recovery.Decision{Action: recovery.StoreReport}
	case !deleted && o.KeepsPoints && recovery.NeedsPoint(o.Run):
		return recovery.JobPoint.Await(o, "the recovery point to be stored")
	case o.HasStore:
		return recovery.JobArchive.Await(o, "the report to be stored")
	}
	return recovery.Decision{Action: recovery.Finish}
}

func hasFinalizer(run *v1beta1.RecoveryRun) bool {
	return slices.Contains(run.Finalizers, keys.FinalizerRun)
}

// preflight waits for the checks that run before anything changes.
func preflight(o recovery.Observation) recovery.Decision {
	what := "the repository to be fetched, rendered and checked"
	if o.Jobs[recovery.JobPreflight].State == recovery.WorkBackoff { // the work may have failed because of a cluster, not the repository
		what = "the preflight checks"
	}
	return recovery.JobPreflight.Await(o, what)
}
