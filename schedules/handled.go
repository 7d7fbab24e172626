package schedules

import (
	"maps"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/cron"
)

func (o Observed) handled(name v1beta1.Direction) *v1beta1.Transition {
	switch name {
	case v1beta1.DirectionTeardown:
		return o.Teardown
	case v1beta1.DirectionDrill:
		return o.Drill
	}
	return o.Rebuild
}

// newer reports whether a time is later than the last one that was handled. It also compares local
// times, so that a repeated hour or a clock that was set back repeats nothing. Times from before a
// change of the timetable do not count: they may be in another time zone.
func (o Observed) newer(due Due, last *v1beta1.Transition) bool {
	if last != nil && last.At.Time.Equal(due.Tick) {
		return false // with jitter, it can be from before the change and start after it
	}
	if last == nil || !last.At.After(o.Since) || o.mistaken(last.At.Time, due) {
		return true
	}
	nominal, err := cron.ParseNominal(last.Nominal)
	return due.Tick.After(last.At.Time) && (err != nil || due.Nominal.Compare(nominal) > 0)
}

// open reports whether a time must be handled: it was not yet, or its run gave way.
func (o Observed) open(due Due, last *v1beta1.Transition) bool {
	return o.newer(due, last) || o.gaveWay(due, last)
}

func (o Observed) gaveWay(due Due, last *v1beta1.Transition) bool {
	return last != nil && last.Nominal == due.Nominal.String() && !o.GaveWay[last.Run].IsZero()
}

const (
	// maxAttempts limits the runs for a rebuild that fails, and retryPause is the wait between them.
	maxAttempts = 3
	retryPause  = 5 * time.Minute
	// maxFixedAttempts is the limit if the plan has become recoverable again, however often that happens.
	maxFixedAttempts = 6
)

// allowRetry treats a rebuild that failed like one that gave way, so that it is started again. It does so only
// until the next teardown is due. Without teardowns, it replaces an existing cluster only within the deadline.
func (d *decider) allowRetry() {
	o := d.seen
	if o.Failed.IsZero() || o.Rebuild == nil || o.State == Up {
		return
	}
	limit := int32(maxAttempts)
	if o.Fixed {
		limit = maxFixedAttempts
	}
	due, ok := d.table.holding(o)
	if !ok || due.Operation != v1beta1.DirectionRebuild || o.Rebuild.Attempts >= limit {
		return
	}
	d.seen.GaveWay = map[string]time.Time{o.Rebuild.Run: o.Failed}
	maps.Copy(d.seen.GaveWay, o.GaveWay)
	if d.late(due) {
		d.seen = o
	}
}

// clockSlack is how far in the future a recorded time may be. If it is later, the clock was wrong
// when the time was recorded.
const clockSlack = 24 * time.Hour

// mistaken reports whether a time was recorded while the clock was far ahead. If it counted,
// nothing would run until then. A ready-by time may be recorded before it is reached.
func (o Observed) mistaken(at time.Time, due Due) bool {
	return at.After(o.Now.Add(max(due.Tick.Sub(due.Start), 0) + clockSlack))
}

// Mistaken reports whether the start of a timetable was recorded while the clock was far ahead.
func Mistaken(since, now time.Time) bool { return since.After(now.Add(clockSlack)) }

// Record stores the result of a scheduled time.
func (o *Observed) Record(h *v1beta1.Transition) {
	switch {
	case h.Outcome == v1beta1.OutcomePostponed:
		o.Postponed = h
	case h.Operation == v1beta1.DirectionTeardown:
		o.Teardown = h
	case h.Operation == v1beta1.DirectionDrill:
		o.Drill = h
	default:
		o.Rebuild = h
	}
}
