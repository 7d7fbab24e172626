package schedules

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// stops reports whether a hold stops an operation. Most holds only prevent the deletion of a
// cluster that exists.
func (o Observed) stops(h Hold, operation v1beta1.Direction) bool {
	if h.Sleep {
		return operation == v1beta1.DirectionRebuild && o.State == Down && o.sleeps(h)
	}
	if h.Automatic || operation == v1beta1.DirectionTeardown {
		return true
	}
	return operation == v1beta1.DirectionRebuild && o.State != Down && !h.Wake
}

// HoldAt returns the hold that stops an operation at a time; nil if none does. Of holds that overlap or follow
// each other without a gap, it returns the one that ends last.
func (o Observed) HoldAt(operation v1beta1.Direction, at time.Time) *Hold {
	var last *Hold
	for {
		i := slices.IndexFunc(o.Holds, func(h Hold) bool { return !h.From.After(at) && h.Until.After(at) && o.stops(h, operation) })
		if i < 0 {
			return last
		}
		last, at = &o.Holds[i], o.Holds[i].Until
	}
}

// Limited returns what is observed, as it counts for one time: snoozes and wakes end at most maxSnooze after a teardown of
// the timetable. The end of a wake has no such limit, or one user's wake could cut the snooze of another short.
func (t *Timetable) Limited(o Observed, due Due) Observed {
	if due.Operation != v1beta1.DirectionTeardown || due.Asked {
		return o
	}
	latest := due.Start.Add(t.maxSnooze)
	o.Holds = slices.Clone(o.Holds)
	for i, h := range o.Holds {
		if h.Delays() && h.Until.After(latest) {
			o.Holds[i].Until = latest
		}
	}
	return o
}

// CanWait reports whether a run is still started after a wait until a given time. Otherwise its time is skipped.
func (t *Timetable) CanWait(o Observed, due Due, until time.Time) bool {
	if due.Operation == v1beta1.DirectionDrill {
		return until.Sub(due.Start) <= drillDeadline
	}
	if t.replaces(o, due) { // a nightly rebuild must not move to noon, when a freeze ends
		return until.Sub(due.Start) <= t.deadline
	}
	if next, ok := t.turnsAfter(due, o.Pace); ok {
		return until.Before(next)
	}
	return !until.Equal(Forever)
}

// held postpones a time because of a hold, or skips it if it cannot wait until the hold ends.
func (d *decider) held(due Due) bool {
	o := d.table.Limited(d.seen, due)
	hold := o.HoldAt(due.Operation, o.Now)
	if hold == nil {
		return false
	}
	reason := v1beta1.ReasonHeld
	if hold.Delays() {
		reason = v1beta1.ReasonSnoozed
	}
	switch {
	case hold.Until.Equal(Forever) && !d.table.replaces(d.seen, due):
		d.postpone(due, d.nextHoldCheck(due), hold.String())
		d.Postponed.Reason = reason
	case d.table.CanWait(d.seen, due, hold.Until):
		d.postpone(due, hold.Until, hold.String())
		d.Postponed.Reason = reason
		d.Postponed.Until, d.Again = Micro(hold.Until), hold.Until // the end may have changed since it was recorded
		if due.Operation == v1beta1.DirectionTeardown {
			d.goes = hold.Until
		}
	default:
		skipped := due.result(v1beta1.OutcomeSkipped, hold.String())
		skipped.Reason = reason
		d.Handled[due.Operation] = skipped
	}
	return true
}

// nextHoldCheck returns when to check a hold without an end again: when the opposite operation is due.
// The deletion of the hold triggers an earlier check.
func (d *decider) nextHoldCheck(due Due) time.Time {
	if next, ok := d.table.turnsAfter(due, d.seen.Pace); ok && next.After(d.seen.Now) {
		return next
	}
	return d.seen.Now.Add(24 * time.Hour)
}

// wayPause is the wait after a run gave way, because the cause may not be in the cache yet.
const wayPause = time.Minute

// paused postpones a time whose last run has just ended.
func (d *decider) paused(due Due) bool {
	o := &d.seen
	last := o.handled(due.Operation)
	if !o.gaveWay(due, last) {
		return false
	}
	until := o.GaveWay[last.Run].Add(wayPause)
	if due.Operation == v1beta1.DirectionRebuild && !o.Failed.IsZero() && !o.Fixed {
		until = o.Failed.Add(retryPause)
	}
	if !o.Now.Before(until) {
		return false
	}
	d.postpone(due, until, "run "+last.Run+" has ended and is repeated")
	if due.Operation == v1beta1.DirectionTeardown && last.Reason == v1beta1.ReasonWouldLose {
		d.goes = until
	}
	return true
}

// startBy returns how long a run may wait in the queue: until the opposite operation is due. If it never is, the deadline
// keeps the run from deleting a cluster on the next day. The result is zero if the schedule sets no limit.
func (d *decider) startBy(due Due) time.Time {
	if due.Operation == v1beta1.DirectionDrill {
		return time.Time{}
	}
	if next, ok := d.table.turnsAfter(due, d.seen.Pace); ok {
		return next
	}
	if !d.deletes(due) {
		return time.Time{}
	}
	from := d.waited(due)
	if from.After(d.seen.Now) { // a hold ended early
		from = d.seen.Now
	}
	return from.Add(d.table.deadline)
}

// deletes reports whether a run would delete a cluster that may be in use.
func (d *decider) deletes(due Due) bool {
	return due.Operation == v1beta1.DirectionTeardown || d.table.replaces(d.seen, due)
}

// replaces reports whether a rebuild is for a cluster that the schedule never takes down. Such a cluster may be in use
// even if its last rebuild failed, for example because one object did not match.
func (t *Timetable) replaces(o Observed, due Due) bool {
	return due.Operation == v1beta1.DirectionRebuild && !t.Has(v1beta1.DirectionTeardown) && o.State != Down
}

// late reports whether the deadline for a deletion has passed. Time that the run had to wait does not count
// if the wait began before the deadline. So a hold on the next morning does not revive a teardown that was
// missed in the evening.
func (d *decider) late(due Due) bool {
	return d.deletes(due) && d.seen.Now.Sub(d.waited(due)) > d.table.deadline
}

// waited returns until when a time had to wait, according to the record and to consecutive holds.
func (d *decider) waited(due Due) time.Time {
	o := d.table.Limited(d.seen, due)
	base := due.Start
	if p := o.Postponed; p != nil && p.Operation == due.Operation && p.Nominal == due.Nominal.String() && p.Until.After(base) {
		base = p.Until.Time
	}
	if last := o.handled(due.Operation); o.gaveWay(due, last) && o.GaveWay[last.Run].After(base) {
		base = o.GaveWay[last.Run]
	}
	for range o.Holds {
		for _, h := range o.Holds {
			deadline := base.Add(d.table.deadline)
			beganInTime := !h.Created.After(deadline) && !h.From.After(deadline)
			if beganInTime && h.Until.After(base) && o.stops(h, due.Operation) {
				base = h.Until
			}
		}
	}
	return base
}

// elsewhere reports whether a rebuild must wait or is skipped, because another plan's cluster is or
// may be active. Only a failback brings a fenced cluster back, never a schedule.
func (d *decider) elsewhere(due Due) bool {
	if due.Operation != v1beta1.DirectionRebuild {
		return false
	}
	switch {
	case d.seen.Unlocated:
		d.Action, d.Due = Locate, due
	case d.seen.Elsewhere == "":
		return false
	default:
		d.Handled[due.Operation] = due.result(v1beta1.OutcomeSkipped, d.seen.Elsewhere)
	}
	return true
}

// used reports whether a teardown must wait, because the cluster is in use or because this is not
// known yet.
func (d *decider) used(due Due) bool {
	o := &d.seen
	if d.table.inUse == nil || due.Operation != v1beta1.DirectionTeardown {
		return false
	}
	end := due.Start.Add(orDefault(d.table.inUse.AtMost, defaultAtMost))
	if !o.Now.Before(end) {
		return false
	}
	if p := o.Postponed; o.Use == nil && p != nil && p.Nominal == due.Nominal.String() && p.Until.After(o.Now) {
		d.postpone(due, p.Until.Time, p.Message)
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
	until := o.Now.Add(orDefault(d.table.inUse.Postpone, defaultPostpone))
	if until.After(end) {
		until = end
	}
	d.postpone(due, until, "in use: "+o.Use.Reason)
	return true
}

// postpone postpones a time. It keeps the recorded postponement if the message is the same.
func (d *decider) postpone(due Due, until time.Time, message string) {
	d.Action, d.Due = Postpone, due
	d.Postponed = due.result(v1beta1.OutcomePostponed, message).Record()
	d.Postponed.Until = Micro(until)
	if p := d.seen.Postponed; p != nil && p.Until.After(d.seen.Now) {
		sameTime := p.Nominal == d.Postponed.Nominal && p.Operation == due.Operation
		if sameTime && p.Message == d.Postponed.Message {
			d.Postponed = p.DeepCopy()
		}
	}
	d.Again = d.Postponed.Until.Time
}

// Excused reports whether there is a known reason why a cluster is not as the schedule wants it: a
// hold, an unfinished teardown or a postponement.
func (o Observed) Excused() bool {
	if o.Postponed != nil || o.Busy != nil && o.Busy.Ours && o.Busy.Operation == v1beta1.DirectionTeardown {
		return true
	}
	switch o.State {
	case Up:
		return o.HoldAt(v1beta1.DirectionTeardown, o.Now) != nil
	case Down:
		return o.HoldAt(v1beta1.DirectionRebuild, o.Now) != nil
	}
	return false
}
