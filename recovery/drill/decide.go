// Package drill decides what only a drill does: how long it keeps its copy, and when it yields to another run.
// It is pure. The copy is created and deleted like any other cluster.
package drill

import (
	"cmp"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// MoreUrgent returns the run for the same cluster that a drill has to yield to; empty if there is
// none. Failovers, and runs of users and policies, come before every drill. Scheduled runs come
// only before scheduled drills. clusterOf returns the cluster of a plan; empty if it is unknown.
func MoreUrgent(drill *v1beta1.RecoveryRun, all []v1beta1.RecoveryRun, clusterOf func(plan string) string) string {
	var first *v1beta1.RecoveryRun
	for i := range all {
		other := &all[i]
		switch {
		case !drill.IsDrill() || other.IsDrill():
		case other.Namespace != drill.Namespace || !concerns(other, drill, clusterOf):
		case other.Finished() || other.Status.Failure != nil || other.DeletionTimestamp != nil:
		case other.Spec.Cancel != nil:
		case other.Spec.Schedule != nil && !yieldsToSchedules(drill):
		case first == nil || older(other, first):
			first = other
		}
	}
	if first == nil {
		return ""
	}
	return first.Name
}

// yieldsToSchedules reports whether the drill yields to scheduled runs: it is scheduled itself, or
// it already has its outcome and cleans up.
func yieldsToSchedules(drill *v1beta1.RecoveryRun) bool {
	return drill.Spec.Schedule != nil || recovery.CleaningUp(drill)
}

// concerns reports whether a run is for the plan or the cluster of a drill, or fails over to it.
func concerns(run, drill *v1beta1.RecoveryRun, clusterOf func(plan string) string) bool {
	own := recovery.IncomingSide(drill)
	same := func(plan string) bool { return plan == own.Plan || own.Cluster != "" && clusterOf(plan) == own.Cluster }
	return same(run.Spec.PlanRef.Name) || run.Spec.Failover != nil && same(run.Spec.Failover.To.Name)
}

func older(a, b *v1beta1.RecoveryRun) bool {
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name)) < 0
}

// WhenOutranked ends a drill that blocks a more urgent run, unless it already has its outcome.
// During the cleanup it releases the lock, because only what the drill created is left to delete.
func WhenOutranked(o recovery.Observation) *recovery.Decision {
	if o.MoreUrgent == "" || !o.Run.IsDrill() {
		return nil
	}
	switch {
	case recovery.CleaningUp(o.Run) && o.Lock.State == recovery.LockMine:
		return &recovery.Decision{Action: recovery.ReleaseLock}
	case recovery.CleaningUp(o.Run), o.Run.Status.Failure != nil, recovery.RecoveredAt(o.Run) != nil, recovery.Current(o.Run) == nil:
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonInterrupted,
		"the drill was stopped for run %s of the same plan, which is more urgent; its temporary cluster, if any, is deleted",
		o.MoreUrgent))
}

// Keep leaves the copy of a drill to users until its time is over. The drill has its result, so it needs no lock.
func Keep(o recovery.Observation) recovery.Decision {
	run, name := o.Run, o.Run.Status.Target.Name
	until := recovery.Current(run).StartedAt.Time
	if run.Spec.Drill.Keep != nil {
		until = until.Add(min(run.Spec.Drill.Keep.Duration, recovery.LongestLimit))
	}
	over := ""
	switch failure := run.Status.Failure; {
	case run.Spec.Cancel != nil:
		over = "the run was cancelled"
	case run.DeletionTimestamp != nil:
		over = "the run was deleted"
	case o.Marked != "" || failure != nil && failure.Reason == v1beta1.ReasonCancelled:
		over = "the plan was marked as compromised"
	case failure != nil && failure.Reason == v1beta1.ReasonInterrupted:
		over = "another run needs the resources"
	case !o.Cluster.Exists || !o.Cluster.DeletingSince.IsZero():
		over = "Cluster " + name + " does not exist"
	case !o.Now.Before(until):
		over = "Cluster " + name + " was kept for as long as requested"
	case o.Lock.State == recovery.LockMine:
		return recovery.Decision{Action: recovery.ReleaseLock}
	default:
		return recovery.Decision{
			Action: recovery.Wait, Reason: v1beta1.ReasonKept, Until: until, Again: until.Sub(o.Now),
			Waiting: fmt.Sprintf("the end of --keep at %s, to delete Cluster %s", text.Timestamp(until), name),
		}
	}
	return recovery.Decision{Action: recovery.Advance, Message: over}
}

// Misdirected reports whether a cluster answered that the run did not create. The provider may have
// confused a drill's cluster with the live one and would delete that, so a user has to check first.
func Misdirected(f *v1beta1.Failure) bool {
	switch f.Reason {
	case v1beta1.ReasonOlderCluster, v1beta1.ReasonIdentityChanged, v1beta1.ReasonManagementCluster:
		return f.Phase != v1beta1.PhasePreflight
	}
	return false
}
