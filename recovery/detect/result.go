package detect

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// RecordResult stores how the last run of an outage ended, if it has. run can be nil.
func RecordResult(outage *v1beta1.Outage, run *Run) {
	switch {
	case run == nil || !run.Finished:
		return
	case run.Cancelled:
		outage.Result = v1beta1.AttemptCancelled
	case run.Succeeded:
		outage.Result = v1beta1.AttemptSucceeded
	default:
		outage.Result = v1beta1.AttemptFailed
	}
	outage.Untouched = run.Harmless()
}

// Recall returns the last run of an outage as it was recorded. A run that is gone without a result was deleted before its end.
func Recall(outage *v1beta1.Outage) *Run {
	return &Run{
		Name: outage.Run, Finished: true, Untouched: outage.Untouched,
		Succeeded: outage.Result == v1beta1.AttemptSucceeded,
		Cancelled: outage.Result == v1beta1.AttemptCancelled || outage.Result == "",
	}
}

// Concerns reports whether a run works on the cluster of an outage, and had not finished when that was confirmed.
func Concerns(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage, run *v1beta1.RecoveryRun) bool {
	plan, end := PlanOf(policy, outage), run.Status.FinishedAt
	involved := recovery.OutgoingSide(run).Plan == plan || recovery.IncomingSide(run).Plan == plan
	return involved && !run.IsDrill() && (end == nil || end.After(outage.ConfirmedAt.Time))
}

// Awaits reports whether a policy still needs a finished run: to record its result, to repeat it, or to resolve an outage.
func Awaits(policy *v1beta1.FailoverPolicy, run *v1beta1.RecoveryRun) bool {
	outage := policy.Status.LastOutage()
	if outage == nil || policy.Status.ObservedGeneration == 0 {
		return false
	}
	unrecorded := outage.OverAt == nil && outage.Result == ""
	if outage.Run == run.Name && (unrecorded || run.Status.FallbackCause != "") {
		return true
	}
	resolves := tearsDown(run) || EndedBy(outage, []*v1beta1.RecoveryRun{run}) != nil
	return resolves && outage.ResolvedAt == nil && Concerns(policy, outage, run)
}

func tearsDown(run *v1beta1.RecoveryRun) bool {
	return run.IsTeardown() && recovery.ResultOf(run) == v1beta1.ResultSucceeded
}
