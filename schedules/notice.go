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
func (t *Timetable) notify(o Observed, d *Decision) {
	d.Retract = o.Notified != "" && o.Notified > t.minute(o.Now) // unless it is confirmed below
	if t.notice == 0 || o.State == Down {
		return
	}
	due, ok := t.nextTeardown(o, d)
	if !ok || !due.Start.After(o.Now) {
		return
	}
	if at := due.Start.Add(-t.notice); at.After(o.Now) {
		d.sooner(at)
		return
	}
	if o.Notified == t.minute(due.Start) {
		d.Retract = false
		return
	}
	d.Action, d.Due = Notify, due
	d.Message = fmt.Sprintf("the cluster will be deleted at %s (in %s)",
		due.Start.In(t.zone).Format("15:04 MST"), model.Duration(due.Start.Sub(o.Now).Round(time.Second)))
}

// nextTeardown returns the next teardown with its actual start.
func (t *Timetable) nextTeardown(o Observed, d *Decision) (Due, bool) {
	if d.Action == Postpone {
		due := d.Due
		due.Start = d.goes
		return due, !d.goes.IsZero()
	}
	due, ok := t.NextOf(v1beta1.DirectionTeardown, o.Now, o.Pace)
	return due, ok && o.HoldAt(due.Operation, due.Start) == nil
}

func (t *Timetable) minute(at time.Time) string { return cron.NominalOf(at.In(t.zone)).String() }

// NoticeOf returns the value under which the status records that a teardown was announced.
func (t *Timetable) NoticeOf(d Decision) string { return t.minute(d.Due.Start) }
