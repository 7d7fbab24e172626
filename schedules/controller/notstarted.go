package controller

import (
	"time"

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
