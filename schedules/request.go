package schedules

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// AnnotationSnooze on a plan delays teardowns until a time in RFC 3339 format, for users who can
// only change Git. AnnotationSnoozeReason is the reason.
const (
	AnnotationSnooze       = "refloat.dev/snooze-until"
	AnnotationSnoozeReason = "refloat.dev/snooze-reason"
)

// Unwanted returns why a run of a schedule that has not started is no longer wanted; empty when it
// is. schedule is nil when it was deleted. This finds changes that were made while the controller
// was not running.
func Unwanted(by *v1alpha1.ScheduledTime, schedule *v1alpha1.RecoverySchedule, plan *v1alpha1.RecoveryPlan) string {
	switch {
	case schedule == nil || schedule.UID != by.UID || schedule.DeletionTimestamp != nil:
		return "was deleted"
	case schedule.Spec.Suspend:
		return "is suspended"
	case by.Timetable != "" && by.Timetable != Digest(&schedule.Spec):
		return "now has another timetable"
	}
	if selects, err := Selector(&schedule.Spec); err != nil || !selects(plan) {
		return "no longer selects plan " + plan.Name
	}
	return ""
}

// Kept returns why a run of a schedule must not start now: because of a blackout, or because the
// plan's annotation snoozes it. It is empty when the run may start.
func Kept(run *v1alpha1.RecoveryRun, schedule *v1alpha1.RecoverySchedule, plan *v1alpha1.RecoveryPlan, now time.Time) string {
	if b := blackout(schedule.Spec.Blackouts, v1alpha1.Direction(run.Spec.Operation), now); b != nil {
		return sayBlackout(b, time.UTC)
	}
	if run.Spec.Operation != v1alpha1.OperationTeardown {
		return ""
	}
	if hold, ok := Snoozed(plan, run.Spec.Schedule.Due.Time, MaxSnooze(&schedule.Spec)); ok && hold.Until.After(now) {
		return fmt.Sprintf("snoozed until %s: %s", hold.Until.UTC().Format(shown), hold.Reason)
	}
	return ""
}

// HoldOf returns a hold as schedules see it.
func HoldOf(h *v1alpha1.Hold) Hold {
	hold := Hold{
		Name: h.Name, Reason: h.Spec.Reason, Since: h.CreationTimestamp.Time, Until: Forever, Automatic: h.Spec.Runs == v1alpha1.HoldAutomatic,
	}
	if h.Spec.PlanRef == nil { // it may be in the controller's namespace
		hold.Name = h.Namespace + "/" + h.Name
	} else {
		hold.Snooze = h.GenerateName == SnoozePrefix(h.Spec.PlanRef.Name)
	}
	if h.Spec.Until != nil {
		hold.Until = h.Spec.Until.Time
	}
	return hold
}

// Snoozed returns the plan's snooze annotation as a hold without a name. It ends at most limit
// after the due teardown. An invalid annotation keeps the cluster until then, because the user
// wanted to keep it.
func Snoozed(plan *v1alpha1.RecoveryPlan, due time.Time, limit time.Duration) (Hold, bool) {
	text, ok := plan.Annotations[AnnotationSnooze]
	if !ok {
		return Hold{}, false
	}
	latest := due.Add(limit)
	until, err := time.Parse(time.RFC3339, text)
	reason := cmp.Or(plan.Annotations[AnnotationSnoozeReason], "annotation "+AnnotationSnooze)
	if err != nil {
		until, reason = latest, fmt.Sprintf("annotation %s is not a time such as 2026-12-01T22:00:00Z", AnnotationSnooze)
	}
	if until.After(latest) {
		until, reason = latest, reason+", limited by maxSnooze"
	}
	return Hold{Reason: reason, Until: until, Snooze: true}, true
}

// Snooze adds the plan's snooze annotation to seen. It applies to the last teardown or, if that was
// handled, to the next one.
func (t *Timetable) Snooze(plan *v1alpha1.RecoveryPlan, limit time.Duration, seen *Observed) {
	if _, ok := plan.Annotations[AnnotationSnooze]; !ok || !t.Has(v1alpha1.DirectionTeardown) {
		return
	}
	due, ok := t.LastOf(v1alpha1.DirectionTeardown, seen.Since, seen.Now, seen.Pace)
	if ok && !seen.Handled(due) {
		if hold, ok := Snoozed(plan, due.Start, limit); ok {
			seen.Holds = append(seen.Holds, hold)
		}
		return
	}
	if due, ok = t.NextOf(v1alpha1.DirectionTeardown, seen.Now, seen.Pace); ok {
		hold, _ := Snoozed(plan, due.Start, limit)
		seen.Ahead = hold.Until
	}
}

// blackout returns the blackout for an operation at a given time; nil when there is none.
func blackout(all []v1alpha1.Blackout, of v1alpha1.Direction, at time.Time) *v1alpha1.Blackout {
	for i := range all {
		b := &all[i]
		if !at.Before(b.From.Time) && at.Before(b.Until.Time) && (len(b.Skips) == 0 || slices.Contains(b.Skips, of)) {
			return b
		}
	}
	return nil
}

// shown is the format of times in messages.
const shown = "2006-01-02 15:04 MST"

func sayBlackout(b *v1alpha1.Blackout, zone *time.Location) string {
	return fmt.Sprintf("blackout until %s: %s", b.Until.In(zone).Format(shown), b.Reason)
}
