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

// IsSleep reports whether a run is a teardown that a user requested ahead of a schedule. The name tells, because it cannot
// be changed. The policy refloat-run-requester gives developers no other name for a teardown.
func IsSleep(run *v1beta1.RecoveryRun) bool {
	return run.IsTeardown() && strings.HasPrefix(run.Name, run.Spec.PlanRef.Name+"-sleep-")
}

// TearsDown reports whether a schedule deletes the cluster of a plan at its times.
func TearsDown(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan) bool {
	selects, err := Selector(&s.Spec)
	ready := meta.FindStatusCondition(s.Status.Conditions, v1beta1.ConditionReady)
	invalid := ready != nil && ready.Reason == v1beta1.ReasonInvalid
	active := !s.Spec.Suspend && s.DeletionTimestamp == nil && !invalid
	return err == nil && active && s.Spec.Teardown != nil && selects(plan)
}

// wakeEnds returns the additional teardowns of a woken cluster: one for each wake that ends while the timetable wants
// the cluster down.
func (t *Timetable) wakeEnds(o Observed) (ends []Due) {
	down := t.directions[v1beta1.DirectionTeardown]
	for _, h := range o.Holds {
		if down == nil || !h.Wake || h.Until.Equal(Forever) {
			continue
		}
		due := t.due(down, cron.Tick{At: h.Until, Nominal: cron.NominalOf(h.Until.In(t.zone))}, o.Pace)
		due.WokenBy = h.Author
		if wanted, _ := t.Holding(due.Start, time.Time{}, o.Pace); wanted == v1beta1.DirectionTeardown && due.Skipped == "" {
			ends = append(ends, due)
		}
	}
	return ends
}

// lastDue returns the latest time of an operation that has come. The end of a wake counts as a time for a teardown.
func (t *Timetable) lastDue(name v1beta1.Direction, o Observed) (Due, bool) {
	last, ok := t.LastOf(name, o.Since, o.Now, o.Pace)
	for _, end := range t.wakeEnds(o) {
		passed := end.Start.After(o.Since) && !end.Start.After(o.Now)
		if end.Operation == name && passed && end.Start.After(last.Start) {
			last, ok = end, true
		}
	}
	return last, ok
}

// TeardownAfter returns the first teardown that is due after a time, whether or not a hold delays it. The end of a wake counts.
func (t *Timetable) TeardownAfter(after time.Time, o Observed) (Due, bool) {
	next, ok := t.NextOf(v1beta1.DirectionTeardown, after, o.Pace)
	for _, end := range t.wakeEnds(o) {
		if end.Start.After(after) && (!ok || end.Start.Before(next.Start)) {
			next, ok = end, true
		}
	}
	return next, ok
}
