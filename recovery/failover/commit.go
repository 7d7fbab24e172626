package failover

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// Commit makes the new cluster the active one, or rolls back.
func Commit(o recovery.Observation) recovery.Decision {
	f, request := o.Run.Status.Failover, o.Run.Spec.Commit
	wait := recovery.Decision{Action: recovery.Wait, Waiting: "a decision: refloat failover commit " + o.Run.Name}
	if !recovery.DeletesOld(f) {
		wait.Waiting += ", or refloat failover rollback " + o.Run.Name
	}
	switch {
	case o.Sides.Fault != nil:
		return recovery.Failed(o, o.Sides.Fault) // the active cluster is unknown
	case committed(o), f.FromIdle: // the old cluster was never active, so there is nothing to choose
		return recovery.Decision{Action: recovery.CommitActive}
	case rollingBack(f), request == v1alpha1.DecideRollBack:
		return decided(f, rollBack(o, wait))
	case f.Policy.Commit == "", f.Policy.Commit == v1alpha1.CommitImmediately:
		return recovery.Decision{Action: recovery.CommitActive}
	case request == v1alpha1.DecideCommit:
		return decided(f, recovery.Decision{Action: recovery.CommitActive})
	}
	return wait
}

// decided records a commit or a rollback before it begins. That can be at any time in the phase, or
// long after it if no controller was running, so it has its own limit.
func decided(f *v1alpha1.FailoverRecord, d recovery.Decision) recovery.Decision {
	if f.DecidedAt == nil && (d.Action == recovery.RecordCall || d.Action == recovery.CommitActive || d.Action == recovery.GiveBack) {
		return recovery.Decision{Action: recovery.RecordDecided}
	}
	return d
}

// RecordDecision stores when a commit or a rollback began.
func RecordDecision(run *v1alpha1.RecoveryRun, now time.Time) {
	run.Status.Failover.DecidedAt = recovery.Micro(now)
	run.Status.Waiting = nil // its limit was that of the decision
}

// committed reports whether the active-cluster record already shows the commit of this run: a process
// crashed before it updated the run. Later requests cannot reverse that.
func committed(o recovery.Observation) bool {
	s, f := o.Active, o.Run.Status.Failover
	return s != nil && s.Done == o.Run.UID && s.Pending == "" && s.Epoch == f.Epoch && s.Plan == f.To.Plan
}

// rollingBack reports whether a rollback has begun. It cannot be reversed.
func rollingBack(f *v1alpha1.FailoverRecord) bool {
	for _, c := range recovery.RollbackCalls(f) {
		if !recovery.DeletesOld(f) && recovery.HookRecord(f, c.Name) != nil {
			return true
		}
	}
	return false
}

// rollBack makes the old cluster active again if it still exists. Otherwise it says why that is
// impossible and waits for another decision.
func rollBack(o recovery.Observation, wait recovery.Decision) recovery.Decision {
	f, p := o.Run.Status.Failover, o.Run.Status.Previous
	if f.RolledBackAt != nil {
		return recovery.Failed(o, recovery.Faultf(v1alpha1.ReasonRolledBack, "the failover was rolled back: Cluster %s of plan %s is active again; Cluster %s of plan %s still runs, as a standby", f.From.Cluster, f.From.Plan, f.To.Cluster, f.To.Plan))
	}
	if o.Old.Silent != "" {
		wait.Waiting = fmt.Sprintf("access to Cluster %s of plan %s for the rollback: %s; or for refloat failover commit %s", f.From.Cluster, f.From.Plan, o.Old.Silent, o.Run.Name)
		wait.Again = lookElsewhere
		return wait
	}
	if p == nil || p.UID == "" || p.DeleteRequestedAt != nil || !o.Old.Exists || o.Old.UID != p.UID || !o.Old.DeletingSince.IsZero() {
		wait.Waiting = fmt.Sprintf("a commit, because a rollback is impossible: Cluster %s of plan %s no longer exists. Run refloat failover commit %s, and fail over to plan %s later",
			f.From.Cluster, f.From.Plan, o.Run.Name, f.From.Plan)
		return wait
	}
	if recovery.DeletesOld(f) {
		wait.Waiting = fmt.Sprintf("a commit, because a rollback is impossible: fence.method is not Hook, although Cluster %s still exists. Run refloat failover commit %s, and fail over to plan %s later",
			f.From.Cluster, o.Run.Name, f.From.Plan)
		return wait
	}
	if call := unanswered(f, recovery.RollbackCalls(f)); call != nil {
		return calling(o, call, func(fault *recovery.Fault) recovery.Decision {
			return recovery.Failed(o, recovery.Faultf(v1alpha1.ReasonRollBackFailed, "%s; the active cluster is undecided. Fix the hook, then start a failover to the plan that should be active, %s or %s", fault.Message, f.From.Plan, f.To.Plan))
		})
	}
	return recovery.Decision{Action: recovery.GiveBack}
}

// RecordCommitted records that the new cluster is active, and ends the phase.
func RecordCommitted(run *v1alpha1.RecoveryRun, now time.Time) {
	f := run.Status.Failover
	f.CommittedAt = recovery.Micro(now)
	recovery.RecordAdvance(run, fmt.Sprintf("Cluster %s of plan %s is active (epoch %d)", f.To.Cluster, f.To.Plan, f.Epoch), now)
}

// RecordGivenBack records that the old cluster is active again.
func RecordGivenBack(run *v1alpha1.RecoveryRun, now time.Time) {
	run.Status.Failover.RolledBackAt = recovery.Micro(now)
	recovery.SetCondition(run, now, v1alpha1.ConditionSwitched, metav1.ConditionFalse, v1alpha1.ReasonRolledBack, "the failover was rolled back")
}
