package recovery

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Intent says what a run is: who asked for it, what it assumes about the old cluster, and what it does with
// that cluster. Rules read it instead of the fields that it comes from.
type Intent struct {
	By Requester
	// Old is what the run assumes about the cluster that it replaces.
	Old Assumption
	// Fate is what the run does with that cluster, if it exists.
	Fate Fate
	// Drains is true if the cluster releases its external resources before it is deleted. A dead one cannot.
	Drains bool
	// Urgent is true if users wait for the run because a cluster is down. It then waits for no other run.
	Urgent bool
}

// Requester is who asked for a run. An approval does not change it.
type Requester string

// The requesters of runs.
const (
	ByUser     Requester = "User"
	BySchedule Requester = "Schedule"
	ByPolicy   Requester = "Policy"
)

// Assumption is what a run assumes about the old cluster.
type Assumption string

const (
	// Alive means that the cluster works, so all teardown rules apply.
	Alive Assumption = "Alive"
	// FoundDead is for the rebuild of a policy. The policy may be wrong, so the teardown rules still apply.
	FoundDead Assumption = "FoundDead"
	// DeadIfSilent means that a user takes the cluster for dead. The run ends if it answers before it is fenced or deleted.
	DeadIfSilent Assumption = "DeadIfSilent"
	// DeclaredDead is for an ungraceful failover, which does not wait for anything from the cluster.
	DeclaredDead Assumption = "DeclaredDead"
)

// Fate is what happens to the old cluster.
type Fate string

const (
	// Deleted means that the Cluster is deleted, with its machines.
	Deleted Fate = "Deleted"
	// Fenced means that only the fence hook stops the cluster.
	Fenced Fate = "Fenced"
	// LeftAlone is for a standby whose failover is undone before it was touched.
	LeftAlone Fate = "LeftAlone"
)

// FateBy returns the fate of a cluster that a failover fences with a method.
func FateBy(method v1beta1.FenceMethod) Fate {
	if method == v1beta1.FenceHook {
		return Fenced
	}
	return Deleted
}

// IntentOf returns the intent of a run. It reads only the spec and what the start has pinned, so the result
// does not change after the start. Before that, only By and Urgent are final.
func IntentOf(run *v1beta1.RecoveryRun) Intent {
	spec := &run.Spec
	in := Intent{By: ByUser, Old: Alive, Fate: Deleted}
	switch {
	case spec.Proposal != nil:
		in.By = ByPolicy
	case spec.Schedule != nil:
		in.By = BySchedule
	}

	if f := run.Status.Failover; f != nil && f.FromIdle {
		in.Fate = LeftAlone
	} else if f != nil {
		in.Fate = FateBy(PinnedFailover(run).Fence.Method)
	}

	switch state := spec.Expect.State; {
	case state == v1beta1.ExpectUnreachable, FailsOver(run) && state == "" && in.Fate != LeftAlone:
		in.Old = DeadIfSilent
	case FailsOver(run) && state != v1beta1.ExpectAlive:
		in.Old = DeclaredDead
	case in.By == ByPolicy && !Repeats(run): // a repetition replaces the cluster that the first run left
		in.Old = FoundDead
	}

	if in.Old == Alive && run.Status.Pinned != nil {
		in.Drains = OutgoingPlanInStatus(run).Teardown.Drain.Policy != v1beta1.DrainSkip
	}
	in.Urgent = FailsOver(run) || in.By == ByPolicy || in.Dead()
	return in
}

// Automated reports whether a schedule or a policy asked for the run.
func (in Intent) Automated() bool { return in.By != ByUser }

// Dead reports whether a user or a policy takes the old cluster for dead.
func (in Intent) Dead() bool { return in.Old != Alive }

// Graceful reports whether the teardown rules of the plan apply to the old cluster.
func (in Intent) Graceful() bool { return in.Old == Alive || in.Old == FoundDead }

// Deletes reports whether the run deletes the cluster that it found.
func (in Intent) Deletes() bool { return in.Fate == Deleted }
