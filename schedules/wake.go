package schedules

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// WakePrefix returns the generateName of the holds that keep a woken cluster up for a while.
func WakePrefix(plan string) string { return plan + "-wake-" }

// SleepPrefix returns the generateName of the holds that keep a cluster down for a while.
func SleepPrefix(plan string) string { return plan + "-sleep-" }

// IsSleep reports whether a run is a teardown that a user requested ahead of a schedule. The name tells, because it cannot
// be changed. The policy refloat-run-requester gives developers no other name for a teardown.
func IsSleep(run *v1beta1.RecoveryRun) bool {
	return run.IsTeardown() && strings.HasPrefix(run.Name, SleepPrefix(run.Spec.PlanRef.Name))
}

// TearsDown reports whether a schedule deletes the cluster of a plan at its times.
func TearsDown(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan) bool {
	selects, err := Selector(&s.Spec)
	ready := meta.FindStatusCondition(s.Status.Conditions, v1beta1.ConditionReady)
	invalid := ready != nil && ready.Reason == v1beta1.ReasonInvalid
	active := !s.Spec.Suspend && s.DeletionTimestamp == nil && !invalid
	return err == nil && active && s.Spec.Teardown != nil && selects(plan)
}

// Delays reports whether a hold is a snooze or a wake, for which maxSnooze is the limit.
func (h Hold) Delays() bool { return h.Snooze || h.Wake }

// Stops reports whether a hold that is in force, and is not one for automatic runs, protects a cluster from a run.
func (h Hold) Stops(run *v1beta1.RecoveryRun) bool {
	switch {
	case h.Sleep:
		return false
	case h.Delays() && IsSleep(run): // a user who asks for sleep no longer wants their earlier snoozes
		own := h.Author != "" && h.Author == run.Spec.RequestedBy
		return !own || h.Created.After(run.CreationTimestamp.Time)
	}
	return !h.Wake || run.IsTeardown() // a wake that fails must be able to fall back
}

// sleeps reports whether a hold is that of a sleep that still counts. If the schedule has had to delete the cluster since,
// the sleep was refused or a wake has ended it, and users expect the cluster in the morning.
func (o Observed) sleeps(h Hold) bool {
	last := o.Teardown
	wasUp := last != nil && last.Outcome == v1beta1.OutcomeRequested && last.At.Add(o.Pace.Jitter).After(h.Created)
	return h.Sleep && !wasUp
}

// ends returns the additional times of an operation: a teardown at the end of a wake, and a rebuild at the end of a
// sleep. Each counts only if the timetable wants that state then.
func (t *Timetable) ends(name v1beta1.Direction, o Observed) (ends []Due) {
	down := t.directions[v1beta1.DirectionTeardown]
	for _, h := range o.Holds {
		if down == nil || !h.Wake && !o.sleeps(h) {
			continue
		}
		tick := cron.Tick{At: h.Until, Nominal: cron.NominalOf(h.Until.In(t.zone))}
		due := Due{Operation: v1beta1.DirectionRebuild, Nominal: tick.Nominal, Tick: tick.At, Start: tick.At}
		if h.Wake {
			due = t.due(down, tick, o.Pace)
			due.WokenBy = h.Author
		}
		due.Asked = true
		if wanted, _ := t.Holding(due.Start, time.Time{}, o.Pace); wanted == name && due.Operation == name && due.Skipped == "" {
			ends = append(ends, due)
		}
	}
	return ends
}

// lastDue returns the latest time of an operation that has come. The end of a wake or sleep counts if the last time of
// the timetable was over by then. Otherwise, a chain of wakes would put off a teardown without a limit.
func (t *Timetable) lastDue(name v1beta1.Direction, o Observed) (Due, bool) {
	last, ok := t.LastOf(name, o.Since, o.Now, o.Pace)
	after := o.Since
	if ok {
		after = o.over(last)
	}
	for _, end := range t.ends(name, o) {
		if end.Start.After(after) && !end.Start.After(o.Now) {
			last, after, ok = end, end.Start, true
		}
	}
	return last, ok
}

// over returns when the run for a time of the timetable ended, or that time if it had no run. It is Forever while the
// run is still to come or to end.
func (o Observed) over(due Due) time.Time {
	last := o.handled(due.Operation)
	switch {
	case o.open(due, last):
		return Forever
	case last.Nominal != due.Nominal.String() || last.Outcome != v1beta1.OutcomeRequested:
		return due.Start
	case last.Result == "":
		return Forever
	}
	return last.FinishedAt.Time
}

// NextDue is like NextOf, but the end of a wake or sleep counts too. It ignores whether a hold delays the time.
func (t *Timetable) NextDue(name v1beta1.Direction, after time.Time, o Observed) (Due, bool) {
	next, ok := t.NextOf(name, after, o.Pace)
	for _, end := range t.ends(name, o) {
		if end.Start.After(after) && (!ok || end.Start.Before(next.Start)) {
			next, ok = end, true
		}
	}
	return next, ok
}
