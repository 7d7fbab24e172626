package schedules

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// maxMoved is how far new time zone data is expected to move a time.
const maxMoved = 3 * time.Hour

// known returns when a time became due. New time zone data can move a time into the past before it
// was handled; then it is due from that moment.
func (o Observed) known(due Due) time.Time {
	if o.Rezoned.After(due.Start) && o.Rezoned.Sub(due.Start) <= maxMoved {
		return o.Rezoned
	}
	return due.Start
}

// unannounced postpones a teardown right after new time zone data, which may have moved it past its
// notice. A long notice does not count in full, because most new data moves nothing.
func (t *Timetable) unannounced(o Observed, due Due, d *Decision) bool {
	until := o.Rezoned.Add(min(t.notice, defaultNotice))
	if due.Operation != v1alpha1.DirectionTeardown || !o.Now.Before(until) || o.Now.Before(o.Rezoned) {
		return false
	}
	t.putOff(o, due, until, "", "the time zone data changed", d)
	return true
}

// clockWentBack reports whether new time zone data set the clock back to before a later time that was
// already handled. Mode Level would otherwise delete a cluster that it has just rebuilt.
func (t *Timetable) clockWentBack(o Observed, due Due) bool {
	return o.Now.Sub(o.Rezoned) <= maxMoved && t.overtaken(o, due)
}
