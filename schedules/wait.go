package schedules

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
)

// stops reports whether a hold stops an operation. Most holds only prevent the deletion of a
// cluster that exists.
func (o Observed) stops(h Hold, operation v1alpha1.Direction) bool {
	return h.Automatic || operation == v1alpha1.DirectionTeardown || operation == v1alpha1.DirectionRebuild && o.State != Down
}

// HoldAt returns the hold that stops an operation at a time for longest; nil if none does.
func (o Observed) HoldAt(operation v1alpha1.Direction, at time.Time) *Hold {
	var longest *Hold
	for i := range o.Holds {
		if h := &o.Holds[i]; h.Until.After(at) && o.stops(*h, operation) {
			longest, at = h, h.Until
		}
	}
	return longest
}

// CanWait reports whether a run is still started after a wait until a given time. Otherwise its time is skipped.
func (t *Timetable) CanWait(due Due, until time.Time, p Pace) bool {
	if due.Operation == v1alpha1.DirectionDrill {
		return until.Sub(due.Start) <= t.directions[due.Operation].deadline
	}
	if next, ok := t.turnsAfter(due, p); ok {
		return until.Before(next)
	}
	return !until.Equal(Forever)
}

// held postpones a time because of a hold.
func (t *Timetable) held(o Observed, due Due, d *Decision) bool {
	longest := o.HoldAt(due.Operation, o.Now)
	if longest == nil {
		return false
	}
	reason, message := v1alpha1.ReasonHeld, "snoozed: "+longest.Reason
	if longest.Snooze {
		reason = v1alpha1.ReasonSnoozed
	}
	if longest.Name != "" {
		message = "hold " + longest.Name + ": " + longest.Reason
	}
	if longest.Until.Equal(Forever) {
		d.postpone(due, t.lookAgain(o, due), message, o)
		d.Postponed.Reason = reason
		return true
	}
	t.putOff(o, due, longest.Until, reason, message, d)
	return true
}

// lookAgain returns when to check a hold without an end again: when the opposite operation is due.
// The deletion of the hold triggers an earlier check.
func (t *Timetable) lookAgain(o Observed, due Due) time.Time {
	if next, ok := t.turnsAfter(due, o.Pace); ok && next.After(o.Now) {
		return next
	}
	return o.Now.Add(24 * time.Hour)
}

// barred postpones a time because of a blackout that began after it was due.
func (t *Timetable) barred(o Observed, due Due, d *Decision) bool {
	b := blackout(t.blackouts, due.Operation, o.Now)
	if b == nil {
		return false
	}
	t.putOff(o, due, b.Until.Time, "", sayBlackout(b, t.zone), d)
	return true
}

// wayPause is the wait after a run gave way, because the cause may not be in the cache yet.
const wayPause = time.Minute

func paused(o Observed, due Due, d *Decision) bool {
	last := o.handled(due.Operation)
	if !o.gaveWay(due, last) || !o.Now.Before(o.GaveWay[last.Run].Add(wayPause)) {
		return false
	}
	d.postpone(due, o.GaveWay[last.Run].Add(wayPause), "run "+last.Run+" has just ended and is repeated", o)
	return true
}

// putOff postpones a time, or skips it when the opposite operation is due by then.
func (t *Timetable) putOff(o Observed, due Due, until time.Time, reason, message string, d *Decision) {
	if next, ok := t.turnsAfter(due, o.Pace); ok && !until.Before(next) && t.mode != v1alpha1.ModeLevel {
		skipped := due.result(v1alpha1.OutcomeSkipped, message)
		skipped.Reason = reason
		d.Handled[due.Operation] = skipped
		return
	}
	d.postpone(due, until, message, o)
	d.Postponed.Reason = reason
	d.Postponed.Until, d.Again = micro(until), until // until may have changed since it was recorded
	if due.Operation == v1alpha1.DirectionTeardown {
		d.goes = until
	}
}

// startBy returns the latest start of a run: the deadline of the schedule, or when the opposite
// operation is due. Without a deadline, a run may wait in the queue until then.
func (t *Timetable) startBy(o Observed, due Due) time.Time {
	var by time.Time
	if due.Operation != v1alpha1.DirectionDrill {
		by, _ = t.turnsAfter(due, o.Pace)
	}
	d := t.directions[due.Operation]
	if !d.bounded || t.mode == v1alpha1.ModeLevel {
		return by
	}
	if end := waited(o, due, d.deadline).Add(d.deadline); by.IsZero() || end.Before(by) {
		return end
	}
	return by
}

// late reports whether the deadline has passed. Time that the run had to wait does not count if the
// wait began before the deadline. So a hold on the next morning does not revive a teardown that was
// missed in the evening.
func (t *Timetable) late(o Observed, due Due) bool {
	limit := t.directions[due.Operation].deadline
	if limit == 0 || t.mode == v1alpha1.ModeLevel {
		return false
	}
	return o.Now.Sub(waited(o, due, limit)) > limit
}

// waited returns until when a time had to wait, according to the status and to consecutive holds.
func waited(o Observed, due Due, limit time.Duration) time.Time {
	base := due.Start
	if p := o.Postponed; p != nil && p.Operation == due.Operation && p.Nominal == due.Nominal.String() && p.Until.After(base) {
		base = p.Until.Time
	}
	if last := o.handled(due.Operation); o.gaveWay(due, last) && o.GaveWay[last.Run].After(base) {
		base = o.GaveWay[last.Run]
	}
	for range o.Holds {
		for _, h := range o.Holds {
			if o.stops(h, due.Operation) && h.Until.After(base) && !h.Since.After(base.Add(limit)) {
				base = h.Until
			}
		}
	}
	return base
}

// elsewherePause is when mode Level checks again whether a plan's cluster is active.
const elsewherePause = 10 * time.Minute

// elsewhere reports whether a rebuild must wait or is skipped, because another plan's cluster is or
// may be active. Only a failback brings a fenced cluster back, never a schedule.
func (t *Timetable) elsewhere(o Observed, due Due, d *Decision) bool {
	if due.Operation != v1alpha1.DirectionRebuild {
		return false
	}
	switch {
	case o.Unlocated:
		d.Action, d.Due = Locate, due
	case o.Elsewhere == "":
		return false
	case t.mode == v1alpha1.ModeLevel:
		d.postpone(due, o.Now.Add(elsewherePause), o.Elsewhere, o)
	default:
		d.Handled[due.Operation] = due.result(v1alpha1.OutcomeSkipped, o.Elsewhere)
	}
	return true
}

// used reports whether a teardown must wait, because the cluster is in use or because this is not
// known yet.
func (t *Timetable) used(o Observed, due Due, d *Decision) bool {
	if t.inUse == nil || due.Operation != v1alpha1.DirectionTeardown {
		return false
	}
	end := due.Start.Add(orDefault(t.inUse.AtMost, defaultAtMost))
	if !o.Now.Before(end) {
		return false
	}
	if p := o.Postponed; o.Use == nil && p != nil && p.Nominal == due.Nominal.String() && p.Until.After(o.Now) {
		d.postpone(due, p.Until.Time, p.Message, o)
		return true
	}
	if o.Use == nil {
		d.Action, d.Due = Look, due
		d.Postponed = o.Postponed // the wait so far must not make it late
		return true
	}
	if o.Use.Reason == "" {
		return false
	}
	until := o.Now.Add(orDefault(t.inUse.Postpone, defaultPostpone))
	if until.After(end) {
		until = end
	}
	d.postpone(due, until, "in use: "+o.Use.Reason, o)
	return true
}

// postpone postpones a time. It keeps the recorded postponement if the message is the same.
func (d *Decision) postpone(due Due, until time.Time, message string, o Observed) {
	message = text.Shorten(message, maxMessage)
	d.Action, d.Due = Postpone, due
	d.Postponed = &v1alpha1.Postponement{Operation: due.Operation, Nominal: due.Nominal.String(), Message: message, Until: micro(until)}
	if p := o.Postponed; p != nil && p.Nominal == d.Postponed.Nominal && p.Operation == due.Operation && (p.Message == message || p.Message == text.Shorten(message, briefly)) && p.Until.After(o.Now) {
		d.Postponed = p.DeepCopy()
	}
	d.Again = d.Postponed.Until.Time
}

// Excused reports whether there is a known reason why a cluster is not as the schedule wants it: a
// hold, an unfinished teardown or a postponement.
func (o Observed) Excused() bool {
	if o.Postponed != nil || o.Busy != nil && o.Busy.Ours && o.Busy.Operation == v1alpha1.DirectionTeardown {
		return true
	}
	switch o.State {
	case Up:
		return o.HoldAt(v1alpha1.DirectionTeardown, o.Now) != nil
	case Down:
		return o.HoldAt(v1alpha1.DirectionRebuild, o.Now) != nil
	}
	return false
}
