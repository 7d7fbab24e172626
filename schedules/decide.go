package schedules

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
)

// State is the state of a plan's cluster.
type State = v1beta1.ClusterState

// The states of a cluster that a schedule distinguishes.
const (
	Up State = "Up"
	// Down means that the cluster does not exist.
	Down State = "Down"
	// Broken means that the cluster exists, but its last rebuild failed.
	Broken State = "Broken"
)

// Observed is what is known about one plan at one moment.
type Observed struct {
	Now time.Time
	// ClusterUID is the UID of the Cluster; empty if there is none.
	ClusterUID types.UID
	// Since is when the timetable began to apply to the plan. Earlier times do not count.
	Since time.Time
	// Teardown and Rebuild are the last scheduled times that were handled.
	Teardown, Rebuild *v1beta1.Transition
	// Drill is the last time of a drill that was handled, and Drilling an unfinished drill of the
	// plan.
	Drill     *v1beta1.Transition
	Drilling  *Busy
	Notified  string
	Postponed *v1beta1.Transition
	Pace      Pace
	State     State
	// Busy is an unfinished rebuild or teardown of the plan.
	Busy *Busy
	// Queued are other runs of the schedule that have not started.
	Queued []Busy
	Holds  []Hold
	// Unlocated is true while it is unknown whether another plan's cluster is active instead.
	// Elsewhere is the reason when one is, and otherwise empty.
	Unlocated bool
	Elsewhere string
	// Use is nil before the cluster was checked for use.
	Use *Use
	// GaveWay are runs of the schedule that ended before they changed anything, because of a hold,
	// or that left the work to a recovery point, and when they ended. Their times are made up for.
	GaveWay map[string]time.Time
	// Failed is when the run of Rebuild failed, if no other run has changed the cluster since; otherwise zero.
	// Fixed is true if the plan has become recoverable after that.
	Failed time.Time
	Fixed  bool
}

// Busy is an unfinished run.
type Busy struct {
	Run string
	// Ours is true when this schedule started the run.
	Ours      bool
	Operation v1beta1.Direction
	Nominal   string
	Started   bool
	// Cancelled is true when the run was cancelled but has not ended.
	Cancelled bool
}

// Hold protects a cluster from deletion.
type Hold struct {
	Name, Reason, Author string
	Created              time.Time
	// From is zero if the hold applies at once. Until is Forever if it applies until it is deleted.
	From, Until time.Time
	// Automatic is true if the hold stops all runs of schedules, even if they delete nothing.
	Automatic bool
	// Snooze is true for a hold of refloat snooze.
	Snooze bool
	// Wake is true for a hold of refloat wake --for. It only stops teardowns, and its end is a time for one.
	Wake bool
	// Sleep is true for a hold of refloat sleep --for. It protects nothing: it only delays the schedule's rebuild of a
	// cluster that is down, and its end is a time for one.
	Sleep bool
}

// String names the hold and its reason.
func (h Hold) String() string { return "hold " + h.Name + ": " + h.Reason }

// Forever is the end of a hold that has none.
var Forever = time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC)

// Use is how a cluster is used; Reason is empty when it is not.
type Use struct{ Reason string }

// Action is what a schedule does about one plan.
type Action string

// The actions of a schedule.
const (
	// Rest does nothing, because nothing is due.
	Rest Action = "Rest"
	// Request creates the run for a scheduled time.
	Request Action = "Request"
	// Withdraw cancels a queued run whose time has passed.
	Withdraw Action = "Withdraw"
	// Locate finds out whether another plan's cluster is active instead.
	Locate Action = "Locate"
	// Look finds out whether the cluster is in use.
	Look Action = "Look"
	// Notify announces a teardown.
	Notify Action = "Notify"
	// Postpone waits although a time is due.
	Postpone Action = "Postpone"
	// Record stores the result of times that need no run.
	Record Action = "Record"
)

// Decision is one action about one plan.
type Decision struct {
	Action Action
	// Due is the scheduled time of the action.
	Due Due
	// Attempt is the number of the attempt, from 1.
	Attempt int32
	// StartBy is when the run of a Request is given up if it has not started; zero for never.
	StartBy time.Time
	// Run is the run to withdraw.
	Run string
	// Handled are the results of scheduled times, by operation.
	Handled map[v1beta1.Direction]Handled
	// Postponed is the time that waits; nil when none does.
	Postponed *v1beta1.Transition
	// Retract is true when the announced teardown no longer starts at that time, as after a snooze.
	Retract bool
	// Message explains the action to the user.
	Message string
	// Again is when to decide again at the latest; zero for never.
	Again time.Time
	// goes is when a cluster that is kept for now will be torn down.
	goes time.Time
}

const (
	// busyPause is when an active run is checked again, in case its end was not reported.
	busyPause = 30 * time.Minute
	// lookBack is how far Holding looks back for the time that applies.
	lookBack = 366 * 24 * time.Hour
)

// Decide returns what to do about a plan. If several times are due, only the latest counts.
func (t *Timetable) Decide(o Observed) Decision {
	d := newDecider(t, o)
	d.allowRetry()
	if due, ok := d.latest(); ok {
		d.act(due)
	}
	if d.Action == Rest && len(d.Handled) > 0 {
		d.Action = Record
	}
	if d.Action == Rest || d.Action == Record || d.Action == Postpone {
		d.notify()
		d.again()
	}
	return d.Decision
}

// decider makes one decision about one plan. The timetable only knows when something is due.
type decider struct {
	Decision
	table *Timetable
	seen  Observed
}

func newDecider(t *Timetable, o Observed) *decider {
	return &decider{table: t, seen: o, Action: Rest, Handled: map[v1beta1.Direction]Handled{}}
}

// latest returns the latest of the due times, and records the results of the others.
func (d *decider) latest() (Due, bool) {
	o := &d.seen
	var chosen *Due
	for _, name := range []v1beta1.Direction{v1beta1.DirectionRebuild, v1beta1.DirectionTeardown} {
		last := o.handled(name)
		due, ok := d.table.lastDue(name, *o)
		if ok && o.open(due, last) && d.overtaken(due) {
			d.Handled[name] = due.result(v1beta1.OutcomeSuperseded, fmt.Sprintf("a later %s replaces it", opposite(name)))
			continue
		}
		if !ok || !o.open(due, last) {
			d.recordSkipped(name)
			continue
		}
		if chosen != nil && !due.Start.After(chosen.Start) {
			d.supersede(due, *chosen)
			continue
		}
		if chosen != nil {
			d.supersede(*chosen, due)
		}
		chosen = &due
	}
	if chosen == nil {
		return Due{}, false
	}
	return *chosen, true
}

// recordSkipped records the latest time of an operation if the timetable skips it.
func (d *decider) recordSkipped(name v1beta1.Direction) {
	due, ok := d.table.lastAny(name, d.seen.Since, d.seen.Now, d.seen.Pace)
	if ok && due.Skipped != "" && d.seen.newer(due, d.seen.handled(name)) {
		d.Handled[name] = due.result(v1beta1.OutcomeSkipped, due.Skipped)
	}
}

// holding returns the latest teardown or rebuild time, whether it was handled or not.
func (t *Timetable) holding(o Observed) (Due, bool) {
	rebuild, up := t.LastOf(v1beta1.DirectionRebuild, o.Since, o.Now, o.Pace)
	teardown, down := t.LastOf(v1beta1.DirectionTeardown, o.Since, o.Now, o.Pace)
	if down && (!up || teardown.Start.After(rebuild.Start)) {
		return teardown, true
	}
	return rebuild, up
}

// overtaken reports whether a later time of the opposite operation was already handled.
func (d *decider) overtaken(due Due) bool {
	other := d.table.directions[opposite(due.Operation)]
	last := d.seen.handled(opposite(due.Operation))
	return other != nil && last != nil && last.At.After(d.seen.Since) && !due.Start.After(last.At.Add(d.table.offset(other, d.seen.Pace)))
}

// Holding returns whether the timetable wants the cluster up (Rebuild) or down (Teardown). It
// returns false before the first time.
func (t *Timetable) Holding(now, since time.Time, p Pace) (v1beta1.Direction, bool) {
	if early := now.Add(-lookBack); since.Before(early) {
		since = early
	}
	due, ok := t.holding(Observed{Now: now, Since: since, Pace: p})
	return due.Operation, ok
}

func (d *Decision) supersede(old, by Due) {
	d.Handled[old.Operation] = old.result(v1beta1.OutcomeSuperseded, fmt.Sprintf("the %s of %s replaces it", by.Operation, by.Nominal))
}

func (d *decider) act(due Due) {
	switch {
	case d.withdrawOutdated(due):
	case d.seen.Busy != nil && (d.requested(due) || !d.late(due)):
		d.decideWhileBusy(due)
	case d.satisfied(due):
		d.Handled[due.Operation] = due.result(v1beta1.OutcomeUnchanged, "the cluster was already "+strings.ToLower(string(d.seen.State)))
	case d.mustKeep(due):
		d.Handled[due.Operation] = due.result(v1beta1.OutcomeSkipped, "the cluster exists, and rebuild.replace is not set")
	case d.late(due):
		d.Handled[due.Operation] = due.missed(d.table.deadline, "spec.startingDeadline")
	case d.blocked(due):
	default:
		d.requestRun(due)
	}
}

// mustKeep reports whether a rebuild would delete a cluster although the schedule has neither a teardown nor rebuild.replace.
// Users may have repaired it. Only another attempt for the same time replaces what the first one left.
func (d *decider) mustKeep(due Due) bool {
	return d.table.wakes && d.table.replaces(d.seen, due) && !d.seen.gaveWay(due, d.seen.Rebuild)
}

func (d *decider) requestRun(due Due) {
	d.Action, d.Due, d.Attempt, d.StartBy = Request, due, d.seen.attempts(due)+1, d.startBy(due)
}

func (o Observed) attempts(due Due) int32 {
	if last := o.handled(due.Operation); last != nil && last.Nominal == due.Nominal.String() {
		return last.Attempts
	}
	return 0
}

// blocked reports whether the run must wait or is skipped: because of a hold, another active cluster,
// use of the cluster, or a run for the same time that has just ended.
func (d *decider) blocked(due Due) bool {
	return d.held(due) || d.elsewhere(due) || d.used(due) || d.paused(due)
}

func (d *decider) requested(due Due) bool {
	b := d.seen.Busy
	return b != nil && b.Ours && b.Operation == due.Operation && b.Nominal == due.Nominal.String()
}

// decideWhileBusy decides when there is an unfinished run. It may be the run for this time, an outdated one
// that is cancelled, or one that must end first.
func (d *decider) decideWhileBusy(due Due) {
	o := &d.seen
	busy := o.Busy
	switch {
	case d.requested(due):
		if last := o.handled(due.Operation); last == nil || last.Nominal != busy.Nominal || last.Run != busy.Run {
			h := due.result(v1beta1.OutcomeRequested, "")
			h.Run, h.Attempt = busy.Run, o.attempts(due)+1
			d.Handled[due.Operation] = h
		}
	case busy.Ours && !busy.Started && !busy.Cancelled:
		d.withdraw(busy.Run, due)
	default:
		d.postpone(due, o.Now.Add(busyPause), "run "+busy.Run+" is active")
	}
}

func (d *Decision) withdraw(run string, due Due) {
	d.Action, d.Due, d.Run = Withdraw, due, run
	d.Message = fmt.Sprintf("too late: the %s of %s is due", due.Operation, due.Nominal)
}

// withdrawOutdated cancels a queued run whose time has passed, even if another run is active. Otherwise it
// would start unexpectedly later.
func (d *decider) withdrawOutdated(due Due) bool {
	for _, q := range d.seen.Queued {
		if q.Operation != due.Operation || q.Nominal != due.Nominal.String() {
			d.withdraw(q.Run, due)
			return true
		}
	}
	return false
}

func (d *decider) satisfied(due Due) bool {
	o := &d.seen
	switch {
	case due.Operation == v1beta1.DirectionTeardown:
		return o.State == Down
	case due.Asked && !o.gaveWay(due, o.Rebuild): // the end of a sleep replaces only what its own attempt has left
		return o.State != Down
	}
	return o.State == Up && d.table.wakes
}

// again sets when the decision can change without an event.
func (d *decider) again() {
	o := &d.seen
	if next, ok := d.table.NextDue(v1beta1.DirectionRebuild, o.Now, *o); ok {
		d.sooner(next.Start)
	}
	if next, ok := d.table.NextDue(v1beta1.DirectionTeardown, o.Now, *o); ok {
		d.sooner(next.Start)
	}
	if d.table.notice == 0 {
		return
	}
	after := o.Now
	if d.Action == Notify {
		after = d.Due.Start
	}
	if next, ok := d.table.NextOf(v1beta1.DirectionTeardown, after, o.Pace); ok {
		if at := next.Start.Add(-d.table.notice); at.After(o.Now) {
			d.sooner(at)
		} else if next, ok := d.table.NextOf(v1beta1.DirectionTeardown, next.Start, o.Pace); ok {
			d.sooner(next.Start.Add(-d.table.notice))
		}
	}
}

func (d *Decision) sooner(at time.Time) { d.Again = deadline.Earlier(d.Again, at) }

func opposite(d v1beta1.Direction) v1beta1.Direction {
	if d == v1beta1.DirectionTeardown {
		return v1beta1.DirectionRebuild
	}
	return v1beta1.DirectionTeardown
}
