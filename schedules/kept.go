package schedules

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// maxKept limits how many teardowns that a hold prevents are searched.
const maxKept = 400

// OpenTeardown returns the teardown whose time has come, if it is neither handled nor too late.
func (t *Timetable) OpenTeardown(o Observed) (Due, bool) {
	d := newDecider(t, o)
	due, ok := d.latest()
	return due, ok && due.Operation == v1beta1.DirectionTeardown && !d.late(due)
}

// NextTeardown returns when the cluster will be torn down. It takes holds and postponed teardowns
// into account, and returns false if a hold has no end.
func (t *Timetable) NextTeardown(o Observed) (time.Time, bool) {
	const teardown = v1beta1.DirectionTeardown
	if p := o.Postponed; p != nil && p.Operation == teardown && p.Until.After(o.Now) {
		at := p.Until.Time
		due, _ := t.lastDue(teardown, o)
		if h := t.Limited(o, due).HoldAt(teardown, at); h != nil {
			at = h.Until
		}
		return at, !at.Equal(Forever)
	}
	after := o.Now
	for range maxKept {
		due, ok := t.NextDue(teardown, after, o)
		if !ok {
			break
		}
		h := t.Limited(o, due).HoldAt(teardown, due.Start)
		switch {
		case h == nil:
			return due.Start, true
		case h.Until.Equal(Forever):
			return time.Time{}, false
		case t.CanWait(o, due, h.Until):
			return h.Until, true
		}
		after = due.Start // this teardown is skipped, because the rebuild is due before the hold ends
	}
	return time.Time{}, false
}
