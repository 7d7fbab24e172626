package schedules

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// notify announces a teardown shortly before it starts. A teardown that a hold prevents is
// announced before the hold ends, so that the user can extend the hold.
func (d *decider) notify() {
	o := &d.seen
	d.Retract = o.Notified != "" && o.Notified > d.table.minute(o.Now) // unless it is confirmed below
	if d.table.notice == 0 || o.State == Down {
		return
	}
	due, ok := d.nextTeardown()
	if !ok || !due.Start.After(o.Now) {
		return
	}
	if at := due.Start.Add(-d.table.notice); at.After(o.Now) {
		d.sooner(at)
		return
	}
	if o.Notified == d.table.minute(due.Start) {
		d.Retract = false
		return
	}
	d.Action, d.Due = Notify, due
	d.Message = fmt.Sprintf("the cluster will be deleted at %s (in %s)",
		due.Start.In(d.table.zone).Format("15:04 MST"), model.Duration(due.Start.Sub(o.Now).Round(time.Second)))
}

// nextTeardown returns the next teardown with its actual start.
func (d *decider) nextTeardown() (Due, bool) {
	if d.Action == Postpone {
		due := d.Due
		due.Start = d.goes
		return due, !d.goes.IsZero()
	}
	due, ok := d.table.NextDue(v1beta1.DirectionTeardown, d.seen.Now, d.seen)
	return due, ok && d.table.Limited(d.seen, due).HoldAt(due.Operation, due.Start) == nil
}

func (t *Timetable) minute(at time.Time) string { return cron.NominalOf(at.In(t.zone)).String() }

// NoticeOf returns the value under which the ClusterRecord says that a teardown was announced.
func (t *Timetable) NoticeOf(d Decision) string { return t.minute(d.Due.Start) }

// Announces reports whether the next teardown after now has its notice before a time. It ignores holds.
func (t *Timetable) Announces(now, before time.Time) bool {
	due, ok := t.NextOf(v1beta1.DirectionTeardown, now, Pace{})
	return ok && t.notice > 0 && due.Start.Add(-t.notice).Before(before)
}
