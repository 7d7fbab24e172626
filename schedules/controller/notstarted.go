package controller

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// notStarted handles runs of the schedule that ended before they changed anything. After a hold,
// the run is made up for. If it could not start in time, it was missed.
// A rebuild whose commit did not come up is made up for, too: the next one uses a recovery point.
func (p *pass) notStarted(run *v1beta1.RecoveryRun, seen *schedules.Observed) {
	by, ended, failure := run.Spec.Schedule, run.Status.FinishedAt, run.Status.Failure
	if by == nil || by.UID != p.schedule.UID || ended == nil || failure == nil {
		return
	}
	switch {
	case failure.Reason == v1beta1.ReasonHeld, run.Status.FallbackDue != nil:
		if seen.GaveWay == nil {
			seen.GaveWay = map[string]time.Time{}
		}
		seen.GaveWay[run.Name] = ended.Time
		if skipped := run.Status.FallbackDue; skipped != nil {
			seen.Skipped = append(seen.Skipped, schedules.Skipped{Nominal: by.Nominal, Commit: skipped})
		}
	case failure.Reason == v1beta1.ReasonNotStarted:
		seen.GivenUp = append(seen.GivenUp, run.Name)
	}
}

// failedRebuild returns the last rebuild of the schedule if it started and failed, and no other run has changed the
// cluster since. It returns nil if a user stopped it, or if a recovery point makes up for it.
func failedRebuild(runs []v1beta1.RecoveryRun, last *v1beta1.HandledTime) *v1beta1.RecoveryRun {
	i := slices.IndexFunc(runs, func(run v1beta1.RecoveryRun) bool { return last != nil && run.Name == last.Run })
	if i < 0 {
		return nil
	}
	run, status := &runs[i], &runs[i].Status
	switch {
	case status.StartedAt == nil, status.FinishedAt == nil, status.Failure == nil, status.FallbackDue != nil:
		return nil
	case run.Spec.Cancel != nil, run.DeletionTimestamp != nil, status.Failure.Reason == v1beta1.ReasonCancelled:
		return nil
	}
	for i := range runs {
		other := &runs[i]
		later := other.Status.FinishedAt == nil || other.Status.FinishedAt.After(status.FinishedAt.Time)
		if later && other.Spec.Operation != v1beta1.OperationDrill && touched(other) {
			return nil
		}
	}
	return run
}

// becameRecoverable reports whether an evaluation after a finished run says yes, and something has changed since
// that run started: the verdict or the commit.
func becameRecoverable(plan *v1beta1.RecoveryPlan, run *v1beta1.RecoveryRun) bool {
	c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	if c == nil || c.Status != metav1.ConditionTrue {
		return false
	}
	found, s := plan.Status.Recoverability, run.Status
	if found == nil || found.EvaluatedAt == nil || found.EvaluatedAt.Unix() < s.FinishedAt.Unix() {
		return false
	}
	return c.LastTransitionTime.After(s.StartedAt.Time) || s.Pinned != nil && s.Pinned.Commit != "" && s.Pinned.Commit != found.Commit
}

// givenUp records the times whose run could not start in time, and sends a warning for each.
func (p *pass) givenUp(plan *v1beta1.RecoveryPlan, known *v1beta1.ScheduledPlan, seen *schedules.Observed) {
	for _, name := range seen.GivenUp {
		for direction, h := range map[v1beta1.Direction]*v1beta1.HandledTime{
			v1beta1.DirectionTeardown: known.Teardown, v1beta1.DirectionRebuild: known.Rebuild, v1beta1.DirectionDrill: known.Drill,
		} {
			if h == nil || h.Run != name {
				continue
			}
			h.Run, h.Outcome, h.Late, h.Message = "", v1beta1.OutcomeMissed, nil, "the run could not start in time"
			observeMissed(p.schedule, direction)
			p.warn(plan, v1beta1.ReasonTimeMissed, "%s of %s missed: run %s could not start in time. Details: refloat why %s",
				direction, h.Nominal, name, name)
		}
	}
}
