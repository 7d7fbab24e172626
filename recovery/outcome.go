package recovery

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/states"
)

// OutcomeOf returns the outcome of a finished drill; empty for other runs.
func OutcomeOf(run *v1beta1.RecoveryRun) v1beta1.DrillOutcome {
	if !run.IsDrill() || !run.Finished() {
		return ""
	}
	if f := run.Status.Failure; f != nil {
		switch f.Reason {
		case v1beta1.ReasonInterrupted, v1beta1.ReasonCancelled:
			return v1beta1.DrillInterrupted
		}
		return v1beta1.DrillFailed
	}
	met := run.Condition(v1beta1.ConditionObjectiveMet)
	if met != nil && met.Status == metav1.ConditionFalse {
		return v1beta1.DrillMissed
	}
	return v1beta1.DrillSucceeded
}

func verdictOf(run *v1beta1.RecoveryRun) string {
	f := run.Status.Failover
	from, to := SidesOf(run)
	s := fmt.Sprintf("Cluster %s of plan %s is active (epoch %d), %s",
		to.Cluster, to.Plan, f.ActiveEpoch, Verdict(run))
	if f.Fence == v1beta1.FenceWaived {
		s += fmt.Sprintf("; Cluster %s of plan %s could not be fenced and may still run", from.Cluster, from.Plan)
	}
	return s
}

// Verdict summarizes the verification of a run in one line; empty without one.
func Verdict(run *v1beta1.RecoveryRun) string {
	if verified := run.Condition(v1beta1.ConditionVerified); verified != nil {
		return verified.Message
	}
	return ""
}

// NotAsBefore says what ran in the old cluster and does not run in the new one; empty if nothing like that is known.
func NotAsBefore(run *v1beta1.RecoveryRun) string {
	if c := run.Condition(v1beta1.ConditionRunsAsBefore); c != nil && c.Status == metav1.ConditionFalse {
		return c.Message
	}
	return ""
}

// RecoveredAt returns when the run recovered its cluster; nil if it has not. With switch hooks, a
// failover has recovered when users are sent to the new cluster. A failed one never has.
func RecoveredAt(run *v1beta1.RecoveryRun) *metav1.MicroTime {
	switched := Entered(run, v1beta1.PhaseSwitch)
	switch {
	case run.Status.Failover == nil && !Rehearses(run):
		return run.Status.RecoveredAt
	case run.Status.Failure != nil && run.Status.Failure.Phase != v1beta1.PhaseCleanup:
		return nil
	case switched != nil && meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionSwitched):
		return switched.FinishedAt
	case switched != nil || slices.Contains(Sequence(run), v1beta1.PhaseSwitch):
		return nil
	}
	return run.Status.RecoveredAt
}

// InTime reports whether a run met its objective for the recovery time, whatever became of the data.
func InTime(run *v1beta1.RecoveryRun) bool {
	c := run.Condition(v1beta1.ConditionObjectiveMet)
	return c != nil && (c.Status == metav1.ConditionTrue || c.Reason == v1beta1.ReasonDataTooOld)
}

// LostWrites returns the worst loss of a restore as a duration or "unknown"; empty if nothing was restored.
func LostWrites(d *v1beta1.DataRecord) string {
	switch {
	case d == nil || !d.Restored:
		return ""
	case d.LostWrites == nil:
		return "unknown"
	}
	return text.Duration(d.LostWrites.Duration)
}

// WithLoss puts the result of LostWrites beside a recovery time.
func WithLoss(took, lost string) string {
	if took == "" || lost == "" {
		return took
	}
	return took + ", lost writes " + lost
}

// RecoveryTime returns how long a run took to recover; 0 if it has not.
func RecoveryTime(run *v1beta1.RecoveryRun) time.Duration {
	from, to := run.Status.StartedAt, RecoveredAt(run)
	if from == nil || to == nil {
		return 0
	}
	if first := run.Status.Retried; first != nil {
		from = &first.StartedAt // users have waited since then
	}
	return to.Sub(from.Time)
}

// ResultOf returns the result of a run; empty until it finishes.
func ResultOf(run *v1beta1.RecoveryRun) v1beta1.Result {
	switch {
	case !run.Finished():
		return ""
	case run.Status.Failure != nil:
		return v1beta1.ResultFailed
	}
	return v1beta1.ResultSucceeded
}

// StateOf returns the state of a run in one word.
func StateOf(run *v1beta1.RecoveryRun) states.State {
	switch s := &run.Status; {
	case s.Failure != nil && CleaningUp(run) && s.Failure.Phase != v1beta1.PhaseCleanup:
		return states.CleaningUp
	case s.Failure != nil:
		return states.OfFailure(s.Failure.Phase, s.Failure.Reason)
	case OutcomeOf(run) == v1beta1.DrillMissed:
		return states.Missed
	case s.FinishedAt != nil:
		return states.Succeeded
	case s.StartedAt == nil:
		return states.Queued
	case s.Waiting != nil, PhaseOf(run) == v1beta1.PhaseApproval:
		return states.Waiting
	}
	return states.Running
}

// saysNothing reports whether a failure is not about the plan: the run was ended, only a drill is
// impossible, or a cluster was protected.
func saysNothing(reason string) bool {
	switch reason {
	case v1beta1.ReasonInterrupted, v1beta1.ReasonCancelled, v1beta1.ReasonRequestRefused,
		v1beta1.ReasonDrillRefused, v1beta1.ReasonSecretsNotKept,
		v1beta1.ReasonTeardownForbidden, v1beta1.ReasonHeld, v1beta1.ReasonWouldLose, v1beta1.ReasonLossUnknown, v1beta1.ReasonNotBackedUp,
		v1beta1.ReasonLeftoverCollides, v1beta1.ReasonOvertaken, v1beta1.ReasonJustRebuilt,
		v1beta1.ReasonOutageOver, v1beta1.ReasonLivesAgain, v1beta1.ReasonNotActive,
		v1beta1.ReasonUnrecoverable, v1beta1.ReasonCannotRehearse:
		return true
	}
	return false
}

// RecordPlanReady records in the plan's status whether its last preflight found a fault.
func RecordPlanReady(plan *v1beta1.RecoveryPlan, run *v1beta1.RecoveryRun, now time.Time) {
	pinned := run.Status.Pinned
	if pinned == nil || pinned.PlanGeneration != plan.Generation ||
		run.Status.Failover != nil || run.Spec.Point != nil || pinned.Point != "" {
		return // the run says nothing about the plan in its current version
	}
	ready := metav1.Condition{
		Type: v1beta1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1beta1.ReasonAsExpected,
		Message:            fmt.Sprintf("%s at commit %s", Extent(pinned), pinned.Commit),
		ObservedGeneration: plan.Generation, LastTransitionTime: metav1.NewTime(now),
	}
	if f := run.Status.Failure; f != nil && f.Phase == v1beta1.PhasePreflight {
		if saysNothing(f.Reason) {
			return
		}
		ready.Status, ready.Reason, ready.Message = metav1.ConditionFalse, f.Reason, f.Message
	}
	meta.SetStatusCondition(&plan.Status.Conditions, ready)
}

// Extent describes how much a run applies.
func Extent(pinned *v1beta1.PinnedInputs) string {
	return text.Count(int(pinned.Objects), "object") + " in " + text.Count(int(pinned.Waves), "wave")
}
