package schedules

import (
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// Due is one scheduled time for one plan.
type Due struct {
	Operation v1beta1.Direction
	// Nominal is the local time, and Tick the corresponding instant.
	Nominal cron.Nominal
	Tick    time.Time
	// Start is when the run must be created. If the cluster must be ready at Tick, it is before
	// Tick. Otherwise it is after Tick by the plan's share of the jitter.
	Start time.Time
	// ReadyBy is when the cluster must be verified; zero without a deadline.
	ReadyBy time.Time
	// Shift is set when the local time does not exist or exists twice.
	Shift cron.Shift
	// Skipped is why the time is skipped; empty when it is not.
	Skipped string
	// Asked is true for the end of a wake or sleep, and false for a time of the timetable.
	Asked bool
	// WokenBy is the user who chose the time as the end of a wake.
	WokenBy string
	// from and until are the start and the end of what skips it.
	from, until time.Time
}

// Pace shifts the start of a plan's runs.
type Pace struct {
	Expected time.Duration
	// Jitter is the plan's share of the schedule's jitter.
	Jitter time.Duration
	// Behind is the time for later rebuilds of the same schedule that must be ready by the same
	// time: those of later rounds, or of plans that wait for this one.
	Behind time.Duration
}

// maxSkipped limits how many skipped times in a row are searched. A holiday counts as
// one, however many times it covers.
const maxSkipped = 1000

// offset returns the difference between the start of a run and its scheduled time.
func (t *Timetable) offset(d *direction, p Pace) time.Duration {
	if d.readyBy {
		return -(p.Expected + t.margin + p.Jitter + p.Behind)
	}
	return p.Jitter
}

// NextOf returns the first time of an operation that starts after the given time and is not
// skipped.
func (t *Timetable) NextOf(name v1beta1.Direction, after time.Time, p Pace) (Due, bool) {
	for range maxSkipped {
		due, ok := t.NextAny(name, after, p)
		if !ok || due.Skipped == "" {
			return due, ok
		}
		after = due.Start
		if due.until.After(after) {
			after = due.until.Add(-1)
		}
	}
	return Due{}, false
}

// turnsAfter returns when the opposite operation is due next.
func (t *Timetable) turnsAfter(due Due, p Pace) (time.Time, bool) {
	next, ok := t.NextOf(opposite(due.Operation), due.Start, p)
	return next.Start, ok
}

// NextAny returns the first time of an operation that starts after the given time, skipped or not.
func (t *Timetable) NextAny(name v1beta1.Direction, after time.Time, p Pace) (Due, bool) {
	d := t.directions[name]
	if d == nil {
		return Due{}, false
	}
	offset := t.offset(d, p)
	after = after.Add(-offset)
	tick, ok := d.cron.Next(t.zone, after)
	if !ok {
		return Due{}, false
	}
	return t.due(d, tick, p), true
}

// LastOf returns the latest time of an operation that is not skipped and starts between after
// (exclusive) and until (inclusive).
func (t *Timetable) LastOf(name v1beta1.Direction, after, until time.Time, p Pace) (Due, bool) {
	for range maxSkipped {
		due, ok := t.lastAny(name, after, until, p)
		if !ok || due.Skipped == "" {
			return due, ok
		}
		until = due.Start.Add(-1)
		if due.from.Before(until) {
			until = due.from.Add(-1)
		}
	}
	return Due{}, false
}

// lastAny is like LastOf, but includes skipped times.
func (t *Timetable) lastAny(name v1beta1.Direction, after, until time.Time, p Pace) (Due, bool) {
	d := t.directions[name]
	if d == nil || !until.After(after) {
		return Due{}, false
	}
	offset := t.offset(d, p)
	after, until = after.Add(-offset), until.Add(-offset)
	tick, ok := d.cron.Last(t.zone, after, until)
	if !ok {
		return Due{}, false
	}
	return t.due(d, tick, p), true
}

func (t *Timetable) due(d *direction, tick cron.Tick, p Pace) Due {
	offset := t.offset(d, p)
	due := Due{Operation: d.name, Nominal: tick.Nominal, Tick: tick.At, Start: tick.At.Add(offset), Shift: tick.Shift}
	if d.readyBy {
		due.ReadyBy = tick.At
	}
	t.skip(&due, offset)
	if due.Skipped == "" && d.name == v1beta1.DirectionTeardown {
		t.skipIfNoTimeToRebuild(&due, p)
	}
	return due
}

// skipIfNoTimeToRebuild skips a teardown when the cluster could not be back in time, because its rebuild would
// have to start before the teardown.
func (t *Timetable) skipIfNoTimeToRebuild(due *Due, p Pace) {
	back := t.directions[v1beta1.DirectionRebuild]
	if back == nil || !back.readyBy {
		return
	}
	next, ok := back.cron.Next(t.zone, due.Tick)
	if lead := -t.offset(back, p); ok && !next.At.Add(-lead).After(due.Start) {
		due.Skipped = fmt.Sprintf("no time to rebuild: it takes about %s with margin, and the cluster must be ready by %s",
			model.Duration(lead.Round(time.Second)), next.At.In(t.zone).Format("2006-01-02 15:04"))
	}
}

// skip marks a time that the calendar skips. It applies to the scheduled time, not to the start of the run.
func (t *Timetable) skip(due *Due, offset time.Duration) {
	if t.exceptions == nil || !slices.Contains(t.excepts, due.Operation) {
		return
	}
	entry, ok, err := t.exceptions.Covering(due.Tick, t.zone)
	switch {
	case err != nil:
		// If the calendar is unknown, the cluster stays up.
		if due.Operation == v1beta1.DirectionTeardown {
			due.Skipped = fmt.Sprintf("cannot read the calendar: %v", err)
		}
	case ok:
		due.Skipped = "calendar: " + entry.Summary
		due.from, due.until = entry.Start.Add(offset), entry.End.Add(offset)
	}
}
