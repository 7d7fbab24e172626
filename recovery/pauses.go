package recovery

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Waiting is not failing: no limit of a phase runs while a run waits for Refloat itself, or for a budget. The time
// still counts as recovery time.

// Pauses reports whether a wait with this reason is for Refloat itself, or for a budget.
func Pauses(reason string) bool {
	switch reason {
	case v1beta1.ReasonNoMemory, v1beta1.ReasonNoController, v1beta1.ReasonLargeBuild, v1beta1.ReasonBudgetExceeded:
		return true
	}
	return false
}

// Unadmitted reports whether the status of a run has such a wait.
func Unadmitted(run *v1beta1.RecoveryRun) bool {
	return run.Status.Waiting != nil && Pauses(run.Status.Waiting.Reason)
}

// WaitsForSlot reports whether the status of a run says that it waits for a budget.
func WaitsForSlot(run *v1beta1.RecoveryRun) bool {
	return run.Status.Waiting != nil && run.Status.Waiting.Reason == v1beta1.ReasonBudgetExceeded
}

// RecordAdmitted ends such a wait, if there is one, and extends the limits of the phase and of a drain by it.
func RecordAdmitted(run *v1beta1.RecoveryRun, now time.Time) {
	if !Unadmitted(run) {
		return
	}
	// A controller that was down for days must not give the run all that time to delete its cluster.
	if until := run.Status.Waiting.Until; until != nil && until.Time.Before(now) {
		now = until.Time
	}
	waited := max(now.Sub(run.Status.Waiting.Since.Time), 0) // the clock may have been set back
	run.Status.Waiting = nil
	if current := Current(run); current != nil {
		current.Paused = plus(current.Paused, waited)
	}
	// The start of a drain stays, because it names the last backup and decides whether an approval was in time.
	if drain := run.Status.Deletion.Drain; drain != nil && drain.FinishedAt == nil {
		drain.Paused = plus(drain.Paused, waited)
	}
}

// DrainEnd returns when a time limit of a drain, or of the last backup before it, is reached.
func DrainEnd(record *v1beta1.DrainRecord, limit time.Duration) time.Time {
	return record.StartedAt.Add(plus(record.Paused, limit).Duration)
}

func plus(sum *metav1.Duration, more time.Duration) *metav1.Duration {
	if sum != nil {
		more += sum.Duration
	}
	return &metav1.Duration{Duration: more}
}
