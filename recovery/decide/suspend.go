package decide

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// whenCancelled ends a run that a user cancelled. It does not interrupt a verified run, nor a drill
// that deletes its cluster.
func whenCancelled(o recovery.Observation) *recovery.Decision {
	run := o.Run
	if run.Spec.Cancel == nil || !Cancellable(run) {
		return nil
	}
	return failCancelled(o, "the run was cancelled: "+text.Shorten(run.Spec.Cancel.Reason, recovery.MaxWaiting))
}

// whenMarked cancels a run that would delete the evidence of an attack, or apply the attacker's commit. Unlike a
// user, it also keeps a verified cluster from getting the traffic or its hubs.
func whenMarked(o recovery.Observation) *recovery.Decision {
	current := recovery.Current(o.Run)
	exposes := current != nil && (current.Name == v1alpha1.PhaseSwitch || current.Name == v1alpha1.PhaseRegister)
	if o.Marked == "" || current == nil || !Cancellable(o.Run) && (!exposes || o.Run.Status.Failure != nil) {
		return nil
	}
	return failCancelled(o, "the run was cancelled, because plan "+o.Marked+" was marked as compromised after it started")
}

// failCancelled fails a run, and says what it leaves behind.
func failCancelled(o recovery.Observation, why string) *recovery.Decision {
	run, fault := o.Run, recovery.Faultf(v1alpha1.ReasonCancelled, "%s", why)
	if p := run.Status.Previous; p != nil && p.DeleteRequestedAt != nil {
		fault.Message += "; " + describePrevious(o, p)
	}
	if f := run.Status.Failover; f != nil && f.Epoch > 0 && recovery.Entered(run, v1alpha1.PhaseRegister) == nil {
		fault.Message += "; " + recovery.LeftOpen(run)
	}
	d := recovery.Failed(o, fault)
	return &d
}

// Cancellable reports whether a cancellation ends the run: it has no result yet, and is not
// deleting its own cluster.
func Cancellable(run *v1alpha1.RecoveryRun) bool {
	recovered := run.Status.RecoveredAt
	if run.Status.Rehearsal != nil { // no user waits for its switch
		recovered = recovery.RecoveredAt(run)
	}
	return run.Status.Failure == nil && recovered == nil && !recovery.CleaningUp(run)
}

// describePrevious says what happened to the previous cluster. The new one may have the same name.
func describePrevious(o recovery.Observation, previous *v1alpha1.Incarnation) string {
	torn := recovery.Entered(o.Run, v1alpha1.PhaseTeardown)
	switch {
	case torn != nil && torn.FinishedAt != nil || meta.IsStatusConditionTrue(o.Run.Status.Conditions, v1alpha1.ConditionFenced):
		return "the old Cluster " + previous.Name + " was deleted"
	case o.Cluster.Silent != "":
		return fmt.Sprintf("it is unknown whether Cluster %s is being deleted: %s", previous.Name, o.Cluster.Silent)
	}
	return "the deletion of Cluster " + previous.Name + " has begun and continues"
}

// whenSuspended suspends a run between two actions and resumes it later.
func whenSuspended(o recovery.Observation) *recovery.Decision {
	run := o.Run
	// A copy is kept only for as long as requested, also if the run is suspended.
	over := run.Status.Failure != nil && !recovery.CleaningUp(run) || recovery.Entered(run, v1alpha1.PhaseKeep) != nil
	switch {
	case run.Status.SuspendedAt == nil && (!run.Spec.Suspend || over || recovery.Current(run) == nil):
		return nil
	case run.Status.SuspendedAt == nil:
		return &recovery.Decision{Action: recovery.Suspend}
	case tearing(run) && gates.DrainInterrupted(run):
		return &recovery.Decision{Action: recovery.ResumeDrained} // users may keep working there for days
	case !run.Spec.Suspend && tearing(run) && leftDown(o):
		d := recovery.Failed(o, recovery.Faultf(v1alpha1.ReasonDrainInterrupted, "the run was suspended after the drain of Cluster %s began, so data loss is unknown; nothing was deleted. %s",
			run.Status.Previous.Name, run.Status.Previous.Drain.Message))
		return &d
	case !run.Spec.Suspend || over:
		return &recovery.Decision{Action: recovery.Resume}
	}
	return &recovery.Decision{Action: recovery.Wait, Waiting: suspended}
}

// leftDown reports whether controllers that a drain stopped could not be started again in a cluster
// that still exists.
func leftDown(o recovery.Observation) bool {
	p := o.Run.Status.Previous
	return p != nil && p.Drain != nil && p.Drain.ResumedAt != nil && o.Cluster.Exists && o.Cluster.UID == p.UID && o.Cluster.DeletingSince.IsZero()
}

// tearing reports whether the run is about to delete a cluster in which users may keep working: the
// plan's, or the living old cluster of a failover until a hook has stopped it.
func tearing(run *v1alpha1.RecoveryRun) bool {
	current, f := recovery.Current(run), run.Status.Failover
	switch {
	case current == nil:
		return false
	case current.Name == v1alpha1.PhaseFence:
		return f != nil && recovery.Graceful(run) && recovery.DeletesOld(f) && recovery.HookRecord(f, "fence") == nil
	}
	return current.Name == v1alpha1.PhaseTeardown
}

const suspended = "the suspended run to be resumed (refloat run resume)"

// standsStill reports whether the deadline of the current phase is paused because the run is
// suspended.
func standsStill(run *v1alpha1.RecoveryRun) bool {
	return run.Status.SuspendedAt != nil && run.Spec.Suspend && run.Spec.Cancel == nil && run.DeletionTimestamp == nil
}

// RecordSuspend records since when the run is suspended.
func RecordSuspend(run *v1alpha1.RecoveryRun, now time.Time) {
	recovery.RecordTurn(run, now) // the suspension replaces the wait for a slot
	run.Status.SuspendedAt = recovery.Micro(now)
	run.Status.Waiting, run.Status.Progress = nil, nil
}

// RecordResume extends the limit of the phase by the suspension. A drained cluster kept running, so
// it is checked and drained again.
func RecordResume(run *v1alpha1.RecoveryRun, now time.Time) {
	s := &run.Status
	if s.SuspendedAt != nil {
		stood := max(now.Sub(s.SuspendedAt.Time), 0) // the clock may have been set back
		recovery.AddPause(run, stood)
		if p := run.Status.Previous; tearing(run) && p != nil && p.DeleteRequestedAt == nil {
			p.Drain = nil
		}
		if inc := recovery.Outgoing(run); inc != nil && inc.Drain != nil && inc.Drain.FinishedAt == nil {
			inc.Drain.StartedAt = *recovery.Micro(inc.Drain.StartedAt.Add(stood)) // its limit was paused, too
		}
	}
	s.SuspendedAt, s.Waiting = nil, nil
}
