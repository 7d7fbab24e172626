package schedules

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// maxKept limits how many teardowns that a hold prevents are searched.
const maxKept = 400

// NextTeardown returns when the cluster will be torn down. It takes holds and postponed teardowns
// into account, and returns false if a hold has no end.
func (t *Timetable) NextTeardown(o Observed) (time.Time, bool) {
	if h := o.HoldAt(v1alpha1.DirectionTeardown, o.Now); h != nil && h.Until.Equal(Forever) {
		return time.Time{}, false
	}
	if p := o.Postponed; p != nil && p.Operation == v1alpha1.DirectionTeardown && p.Until.After(o.Now) {
		return p.Until.Time, true
	}
	kept := o.Ahead
	for _, h := range o.Holds {
		if h.Until.After(kept) {
			kept = h.Until
		}
	}
	after := o.Now
	for range maxKept {
		due, ok := t.NextOf(v1alpha1.DirectionTeardown, after, o.Pace)
		switch {
		case !ok:
			return time.Time{}, false
		case !kept.After(due.Start):
			return due.Start, true
		}
		back, ok := t.turnsAfter(due, o.Pace)
		if !ok || kept.Before(back) || t.mode == v1alpha1.ModeLevel {
			return kept, true
		}
		after = due.Start // this teardown is skipped, because the rebuild is due before the hold ends
	}
	return kept, true
}
