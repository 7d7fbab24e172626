package schedules

import (
	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Unwanted returns why a run of a schedule that has not started is no longer wanted; empty when it
// is. schedule is nil when it was deleted. This finds changes that were made while the controller
// was not running.
func Unwanted(by *v1beta1.ScheduledTime, schedule *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan) string {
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

// HoldOf returns a hold as schedules see it.
func HoldOf(h *v1beta1.Hold) Hold {
	hold := Hold{
		Name: h.Name, Reason: h.Spec.Reason, Created: h.CreationTimestamp.Time, Until: Forever,
		Automatic: h.Spec.Runs == v1beta1.HoldAutomatic, Author: h.Annotations[keys.AnnotationChangedBy],
	}
	if h.Spec.PlanRef == nil { // it may be in the controller's namespace
		hold.Name = h.Namespace + "/" + h.Name
	} else if !hold.Automatic && h.Spec.Until != nil { // a hold that an operator has widened is an ordinary one
		hold.Snooze = h.GenerateName == SnoozePrefix(h.Spec.PlanRef.Name)
		hold.Wake = h.GenerateName == WakePrefix(h.Spec.PlanRef.Name)
		hold.Sleep = h.GenerateName == SleepPrefix(h.Spec.PlanRef.Name)
	}
	if h.Spec.From != nil {
		hold.From = h.Spec.From.Time
	}
	if h.Spec.Until != nil {
		hold.Until = h.Spec.Until.Time
	}
	return hold
}
