package controller

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules"
)

// notStarted handles runs of the schedule that ended before they changed anything. After a hold, a
// snooze or a blackout, the run is made up for. If it could not start in time, it was missed.
// A rebuild whose commit did not come up is made up for, too: the next one uses a recovery point.
func (p *pass) notStarted(run *v1alpha1.RecoveryRun, seen *schedules.Observed) {
	by, ended, failure := run.Spec.Schedule, run.Status.FinishedAt, run.Status.Failure
	if by == nil || by.UID != p.schedule.UID || ended == nil || failure == nil {
		return
	}
	switch {
	case failure.Reason == v1alpha1.ReasonHeld, failure.Reason == v1alpha1.ReasonPutOff, run.Status.FallbackDue != nil:
		if seen.GaveWay == nil {
			seen.GaveWay = map[string]time.Time{}
		}
		seen.GaveWay[run.Name] = ended.Time
		if skipped := run.Status.FallbackDue; skipped != nil {
			seen.Skipped = append(seen.Skipped, schedules.Skipped{Nominal: by.Nominal, Commit: skipped})
		}
	case failure.Reason == v1alpha1.ReasonNotStarted:
		seen.GivenUp = append(seen.GivenUp, run.Name)
	}
}

// mended returns when the last rebuild of the schedule failed, if the plan has become recoverable since and no
// other run has changed the cluster; otherwise zero.
func mended(plan *v1alpha1.RecoveryPlan, runs []v1alpha1.RecoveryRun, last *v1alpha1.HandledTime) time.Time {
	i := slices.IndexFunc(runs, func(run v1alpha1.RecoveryRun) bool { return last != nil && run.Name == last.Run })
	if i < 0 {
		return time.Time{}
	}
	run := &runs[i]
	ended := run.Status.FinishedAt
	if ended == nil || run.Status.Failure == nil || run.Status.FallbackDue != nil || run.Spec.Cancel != nil || !becameRecoverable(plan, run) {
		return time.Time{}
	}
	for i := range runs {
		if later := &runs[i]; later.Spec.Operation != v1alpha1.OperationDrill && touched(later) && (later.Status.FinishedAt == nil || later.Status.FinishedAt.After(ended.Time)) {
			return time.Time{}
		}
	}
	return ended.Time
}

// becameRecoverable reports whether an evaluation after a finished run says yes, and something has changed since
// that run started: the verdict or the commit. Without a change, another run would fail in the same way.
func becameRecoverable(plan *v1alpha1.RecoveryPlan, run *v1alpha1.RecoveryRun) bool {
	c, found, s := meta.FindStatusCondition(plan.Status.Conditions, v1alpha1.ConditionRecoverable), plan.Status.Recoverability, run.Status
	if c == nil || c.Status != metav1.ConditionTrue || found == nil || found.EvaluatedAt == nil || s.StartedAt == nil || found.EvaluatedAt.Unix() < s.FinishedAt.Unix() {
		return false
	}
	return c.LastTransitionTime.After(s.StartedAt.Time) || s.Pinned != nil && s.Pinned.Commit != "" && s.Pinned.Commit != found.Commit
}

// givenUp records the times whose run could not start in time, and sends a warning for each.
func (p *pass) givenUp(plan *v1alpha1.RecoveryPlan, known *v1alpha1.ScheduledPlan, seen *schedules.Observed) {
	for _, name := range seen.GivenUp {
		for direction, h := range map[v1alpha1.Direction]*v1alpha1.HandledTime{
			v1alpha1.DirectionTeardown: known.Teardown, v1alpha1.DirectionRebuild: known.Rebuild, v1alpha1.DirectionDrill: known.Drill,
		} {
			if h == nil || h.Run != name {
				continue
			}
			h.Run, h.Outcome, h.Late, h.Message = "", v1alpha1.OutcomeMissed, nil, "the run could not start in time"
			observeMissed(p.schedule, direction)
			p.warn(plan, v1alpha1.ReasonTimeMissed, "%s of %s missed: run %s could not start in time. Details: refloat why %s", direction, h.Nominal, name, name)
		}
	}
}
