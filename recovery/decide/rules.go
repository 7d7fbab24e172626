package decide

import (
	"cmp"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// These rules come before the decision of the phase. Each returns nil if it does not apply.

// whenFinished cleans up after a run that has its result.
func whenFinished(o recovery.Observation) *recovery.Decision {
	if !o.Run.Finished() {
		return nil
	}
	switch {
	case !o.PlanInformed:
		return &recovery.Decision{Action: recovery.InformPlan}
	case o.Lock.State == recovery.LockMine || o.Lock.Held:
		return &recovery.Decision{Action: recovery.ReleaseLock}
	case o.ResultAwaited: // a watch reports that it is recorded, or no longer needed
		return &recovery.Decision{Action: recovery.Rest, Again: o.Run.Status.FinishedAt.Add(recovery.AwaitedFor).Sub(o.Now)}
	case hasFinalizer(o.Run):
		return &recovery.Decision{Action: recovery.RemoveFinalizer}
	}
	return &recovery.Decision{Action: recovery.Rest}
}

// whenQueued takes the steps up to the start: an entry in the plan, the finalizer, the lock, the shard, then
// the copy of the plan.
func whenQueued(o recovery.Observation) *recovery.Decision {
	if o.Run.Status.StartedAt != nil {
		return nil
	}
	if o.Run.DeletionTimestamp != nil {
		return unqueued(o)
	}
	switch {
	case o.Run.Status.Failure != nil:
		return new(finishing(o))
	case o.Run.Spec.Cancel != nil:
		return whenCancelled(o)
	}
	if d := accept(o); d != nil {
		return d
	}
	switch {
	case !hasFinalizer(o.Run):
		return &recovery.Decision{Action: recovery.AddFinalizer}
	case notItsTurn(o).Waiting != "" && o.Lock.State != recovery.LockMine:
		return new(notItsTurn(o))
	}
	return new(lockAndStart(o))
}

func lockAndStart(o recovery.Observation) recovery.Decision {
	switch {
	case o.Lock.State == recovery.LockFree:
		return recovery.Decision{Action: recovery.TakeLock}
	case o.Lock.State == recovery.LockTaken:
		until := latestStart(o.Run)
		return recovery.Decision{
			Action:  recovery.Wait,
			Reason:  v1beta1.ReasonRunInProgress,
			Holder:  o.Lock.Holder,
			Waiting: fmt.Sprintf("run %s on cluster %s", o.Lock.Holder, o.Lock.Cluster),
			Until:   until,
			Again:   max(until.Sub(o.Now), time.Second),
		}
	case o.Shard.Relabel:
		return recovery.Decision{Action: recovery.AssignShard}
	}
	return recovery.Decision{Action: recovery.Start}
}

// accept refuses a run that repeats an earlier one or cannot be wanted now, and stores a new one in
// the record of its cluster; nil if neither is needed.
func accept(o recovery.Observation) *recovery.Decision {
	if fault := consent.Repeated(o); fault != nil {
		return new(recovery.Failed(o, fault))
	}
	if o.Plan != nil && !consent.Remembers(o.Record, o.Run.Name) {
		return &recovery.Decision{Action: recovery.RememberRequest}
	}
	// The name is stored first, so that the run stays refused if a tool creates it again.
	if fault := pointless(o); fault != nil {
		return new(recovery.Failed(o, fault))
	}
	return nil
}

// lookBehind is how often a run without a place checks again. There may be thousands, and each is notified when its turn comes.
const lookBehind = 5 * time.Minute

// notItsTurn returns what a run has to wait for before it may start. Waiting is empty if it may.
func notItsTurn(o recovery.Observation) recovery.Decision {
	d, _ := queue.AfterOthers(o)
	if o.Shard.Missing != "" {
		d = recovery.Decision{Reason: v1beta1.ReasonNoController, Waiting: o.Shard.Missing}
	}
	d.Action, d.Waiting, d.Until = recovery.Wait, cmp.Or(d.Waiting, consent.HeldInQueue(o), o.Behind), latestStart(o.Run)
	again := recovery.LookInQueue
	if o.Behind != "" {
		again = lookBehind
	}
	d.Again = min(again, max(d.Until.Sub(o.Now), time.Second))
	return d
}

// unqueued cleans up after a run that was deleted before it started.
func unqueued(o recovery.Observation) *recovery.Decision {
	switch {
	case o.Lock.State == recovery.LockMine || o.Lock.Held:
		return &recovery.Decision{Action: recovery.ReleaseLock}
	case hasFinalizer(o.Run):
		return &recovery.Decision{Action: recovery.RemoveFinalizer}
	}
	return &recovery.Decision{Action: recovery.Rest}
}

// pointless returns why a run cannot be wanted now; nil if it can.
func pointless(o recovery.Observation) *recovery.Fault {
	run := o.Run
	switch {
	case o.Plan == nil:
		return recovery.Faultf(v1beta1.ReasonPlanNotFound,
			"RecoveryPlan %s/%s does not exist; create it, then start another run",
			run.Namespace, run.Spec.PlanRef.Name)
	case o.Unwanted != "":
		return recovery.Faultf(v1beta1.ReasonInterrupted, "%s; nothing was done", o.Unwanted)
	case !run.CreationTimestamp.IsZero() && !o.Now.Add(o.ClocksDiffer).Before(latestStart(run)):
		return notStarted(o)
	}
	evidence := cmp.Or(recovery.NamesEvidence(o.Plan), recovery.NamesEvidence(o.Sides.From), recovery.NamesEvidence(o.Sides.To))
	if evidence != nil && !run.IsDrill() {
		return evidence
	}
	if run.IsTeardown() { // other runs may find nothing to delete
		if fault := consent.HeldBy(o, o.Plan.Spec.Cluster.Name); fault != nil {
			return fault
		}
	}
	if plan, cluster := failover.ConfirmedCluster(o); run.Spec.Expect.Cluster != "" && run.Spec.Expect.Cluster != cluster {
		return recovery.Faultf(v1beta1.ReasonRequestRefused,
			"plan %s is now for cluster %s, but the run was requested for %s; nothing was deleted. Start another run",
			plan, cluster, run.Spec.Expect.Cluster)
	}
	_, outOfOrder := queue.AfterOthers(o)
	return cmp.Or(failover.Pointless(o), outOfOrder)
}

// notStarted returns the failure of a run that could not start in time, even if it has the lock:
// the process that took it may have been down since.
func notStarted(o recovery.Observation) *recovery.Fault {
	by := o.Run.Spec.Schedule
	if by == nil || by.StartBy == nil {
		return recovery.Faultf(v1beta1.ReasonNotStarted,
			"the run could not start within %s of its request, so it may be outdated; start it again",
			text.Duration(o.Now.Sub(o.Run.CreationTimestamp.Time).Round(time.Minute)))
	}
	waited := "no controller worked on it"
	if w := o.Run.Status.Waiting; w != nil {
		waited = "it waited for " + text.Shorten(w.For, recovery.MaxWaiting)
	}
	return recovery.Faultf(v1beta1.ReasonNotStarted,
		"the run could not start by %s, the latest time that schedule %s allows; %s",
		text.Timestamp(by.StartBy), by.Name, waited)
}

// latestStart returns the latest start that the schedule allows. Without one it is a day after the
// run was created.
func latestStart(run *v1beta1.RecoveryRun) time.Time {
	if by := run.Spec.Schedule; by != nil && by.StartBy != nil {
		return by.StartBy.Time
	}
	return run.CreationTimestamp.Add(queueTimeout)
}

// queueTimeout is how long a run waits for its turn. A run that deletes a cluster must not start
// long after the user forgot it.
const queueTimeout = 24 * time.Hour

// takeBackTimeout is how long a run may stay unchanged before this process takes it back from
// another one. A frozen leader may take runs over before it notices that it lost its lease and
// exits. The process that is left after more than a lease is the leader.
const takeBackTimeout = 20 * time.Second

// whenTakenOver makes sure that only the latest process works on the run.
func whenTakenOver(o recovery.Observation) *recovery.Decision {
	switch {
	case o.Claimed == 0 || o.Untended >= takeBackTimeout:
		return &recovery.Decision{Action: recovery.Claim}
	case o.Claimed != o.Run.Status.Epoch:
		return &recovery.Decision{Action: recovery.Rest, Again: takeBackTimeout - o.Untended}
	case markedAhead(o) > o.Claimed:
		return &recovery.Decision{Action: recovery.Claim}
	}
	return nil
}

// markedAhead returns the epoch of the run on its Cluster; 0 without a mark of the run. The run
// gets each epoch first, so a higher one on the Cluster was written by hand, and would stop every
// process that works on the run.
func markedAhead(o recovery.Observation) int64 {
	if !o.Cluster.Exists || o.Cluster.Stamp.Run != o.Run.UID {
		return 0
	}
	return o.Cluster.Stamp.Epoch
}

// NextEpoch returns the epoch under which a process takes the run over. The update fails if the run
// changed since, so a mark that another process set does no harm.
func NextEpoch(o recovery.Observation) int64 { return max(o.Run.Status.Epoch, markedAhead(o)) + 1 }

func whenLockLost(o recovery.Observation) *recovery.Decision {
	if o.Run.Status.Failure != nil || recovery.CleaningUp(o.Run) || recovery.Current(o.Run) == nil {
		return nil // only the cleanup and the report are left
	}
	switch o.Lock.State {
	case recovery.LockFree:
		return &recovery.Decision{Action: recovery.TakeLock}
	case recovery.LockTaken:
		return new(recovery.Failedf(o, v1beta1.ReasonLockLost,
			"run %s took the lock of cluster %s, probably because its ClusterRecord was edited or deleted",
			o.Lock.Holder, o.Run.Status.Pinned.Plan.Cluster.Name))
	}
	return nil
}

func whenDeleted(o recovery.Observation) *recovery.Decision {
	if o.Run.DeletionTimestamp == nil || o.Run.Status.Failure != nil || recovery.CleaningUp(o.Run) {
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonCancelled, "the run was deleted"))
}

// whenFailed ends a failed run. A drill first cleans up.
func whenFailed(o recovery.Observation) *recovery.Decision {
	failure := o.Run.Status.Failure
	if failure == nil {
		return nil
	}
	if recovery.CleaningUp(o.Run) && failure.Phase != v1beta1.PhaseCleanup {
		return nil // under way, with its own limit
	}
	made := o.Run.IsDrill() && o.Run.Status.Target != nil && !drill.Misdirected(failure)
	if made && recovery.Entered(o.Run, v1beta1.PhaseCleanup) == nil {
		return &recovery.Decision{Action: recovery.CleanUp}
	}
	if recovery.DrainInterrupted(o.Run) || teardown.LivesOn(o) {
		return &recovery.Decision{Action: recovery.ResumeDrained}
	}
	return new(finishing(o))
}

// ReportGivenUp reports whether a run finishes without its report. A full disk or a quota must not
// keep the lock forever.
func ReportGivenUp(o recovery.Observation) bool {
	ended := o.Run.CreationTimestamp.Time // of a run that never started
	if n := len(o.Run.Status.Phases); n > 0 && o.Run.Status.Phases[n-1].FinishedAt != nil {
		ended = o.Run.Status.Phases[n-1].FinishedAt.Time
	}
	return !o.Now.Before(ended.Add(recovery.ReportTimeout))
}

// WhenLate returns what replaces a decision after the deadline of its phase; nil if the decision
// stands. Only actions that wait or begin something are replaced: an end that is noticed late is
// still an end. Pass a failed action as a Wait.
func WhenLate(o recovery.Observation, d recovery.Decision) *recovery.Decision {
	deadline := recovery.Deadline(o.Run)
	if deadline.IsZero() || o.Now.Before(deadline) || !begins(o, d) || recovery.Pauses(d.Reason) {
		return nil
	}
	current := recovery.Current(o.Run)
	if current.Name == v1beta1.PhaseFence && recovery.FenceBegan(o.Run) {
		return failover.LateFence(o, d)
	}
	if o.Run.Status.RecoveredAt != nil && current.Name == v1beta1.PhaseVerify {
		return nil
	}
	waited := cmp.Or(o.Run.Status.Waiting, &v1beta1.Waiting{For: "its result"})
	fault := recovery.Faultf(v1beta1.ReasonTimedOut,
		"%s did not end within %s; it waited for %s",
		current.Name, text.Duration(deadline.Sub(current.StartedAt.Time).Round(time.Second)), waited.For)
	fault.Cause = waited.Reason
	if !CleanupPending(o) {
		return new(recovery.Failed(o, fault))
	}
	draining := o.Jobs[teardown.JobSurvey].State == recovery.WorkRunning || o.Jobs[teardown.JobDrain].State == recovery.WorkRunning
	switch {
	case !recovery.CleansUpLate(o.Run):
		return &recovery.Decision{Action: recovery.MarkLate, Message: fault.Message + "; the deletion continues"}
	case o.Lock.State == recovery.LockMine && !draining: // a drain has its own limit
		return &recovery.Decision{Action: recovery.ReleaseLock}
	}
	if d.Waiting != "" {
		d.Waiting += " (overdue)"
	}
	return &d
}

// begins reports whether a decision waits or begins something. The deletion of what a drill created
// is never too late, and a hub has a limit of its own.
func begins(o recovery.Observation, d recovery.Decision) bool {
	switch d.Action {
	case recovery.Wait, recovery.TakeSlot, recovery.SuspendOwners, recovery.Create:
		return true
	case recovery.StartJob, recovery.RecordCall, recovery.RecordDelete, recovery.Delete:
		ownLimit := d.Call != nil && d.Call.Limit > 0
		return !recovery.CleaningUp(o.Run) && !ownLimit
	}
	return false
}

// CleanupPending reports whether the run still has to delete a Cluster that it created and that exists, or
// may exist. The run cannot end before, because nothing else would delete it.
func CleanupPending(o recovery.Observation) bool {
	target := o.Run.Status.Target
	if !recovery.CleaningUp(o.Run) || target == nil {
		return false
	}
	return o.Cluster.Silent != "" || o.Cluster.Exists && (o.Cluster.UID == target.UID || target.UID == "" && o.Cluster.Stamp.Run == o.Run.UID)
}
