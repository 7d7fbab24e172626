package recovery

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// Waiting is not failing: no limit of a phase runs while a run waits for Refloat itself, or for a budget. The time
// still counts as recovery time.

// Pauses reports whether a wait with this reason is for Refloat itself.
func Pauses(reason string) bool {
	return reason == v1alpha1.ReasonNoMemory || reason == v1alpha1.ReasonNoController
}

// Unadmitted reports whether the status of a run has such a wait.
func Unadmitted(run *v1alpha1.RecoveryRun) bool {
	return run.Status.Waiting != nil && Pauses(run.Status.Waiting.Reason)
}

// RecordAdmitted ends such a wait, if there is one, and extends the limit of the phase by it. The start of a drain stays
// as it is, because it names the last backup and decides whether an approval was in time.
func RecordAdmitted(run *v1alpha1.RecoveryRun, now time.Time) {
	if Unadmitted(run) {
		AddPause(run, max(now.Sub(run.Status.Waiting.Since.Time), 0)) // the clock may have been set back
		run.Status.Waiting = nil
	}
}

// RecordTurn ends each wait that pauses the phase, also that for a slot of a budget.
func RecordTurn(run *v1alpha1.RecoveryRun, now time.Time) {
	RecordAdmitted(run, now)
	w := run.Status.Budget
	if w == nil || w.Since == nil {
		return
	}
	stood := max(now.Sub(w.Since.Time), 0) // the clock may have been set back
	w.Waited.Duration += stood
	w.Since, w.Until = nil, nil
	run.Status.Waiting = nil
	AddPause(run, stood)
}

// AddPause adds to the time for which the current phase was paused.
func AddPause(run *v1alpha1.RecoveryRun, stood time.Duration) {
	current := Current(run)
	if current == nil {
		return
	}
	if current.Suspended != nil {
		stood += current.Suspended.Duration
	}
	current.Suspended = &metav1.Duration{Duration: stood}
}
