// Package simulation predicts what schedules will do. It uses the same decisions as the controller
// with a simulated clock, and needs no cluster.
package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
	"github.com/refloat-dev/refloat/schedules/tzdb"
)

// Schedule is a schedule to simulate.
type Schedule struct {
	Name string
	// Spec is the original spec, which is quoted in the reasons.
	Spec      *v1alpha1.RecoveryScheduleSpec
	Timetable *schedules.Timetable
	Plans     []Plan
	// shared is true when another schedule also selects some of the plans.
	shared bool
}

// Span is a time span. Until is exclusive.
type Span struct{ From, Until time.Time }

// Options configures a simulation.
type Options struct {
	Span
	// Limits are the controller's limits for concurrent runs.
	Limits schedules.Limits
}

// Transition is one scheduled time and its result.
type Transition struct {
	// Time is when the run starts, or would have started if it is skipped.
	Time      time.Time          `json:"time"`
	Plan      string             `json:"plan"`
	Operation v1alpha1.Direction `json:"operation"`
	// Reason names the scheduled time and anything special about it.
	Reason   string `json:"reason"`
	Schedule string `json:"schedule"`
	// Nominal is the local time in the schedule, without an offset.
	Nominal string `json:"nominal"`
	// ReadyBy is when the cluster must be verified.
	ReadyBy *time.Time `json:"readyBy,omitempty"`
	// Skipped is why there is no run.
	Skipped string `json:"skipped,omitempty"`
	// Wait is the time in the queue, in seconds.
	Wait float64 `json:"waitSeconds,omitempty"`
	// Late is how much too late the cluster will be ready, in seconds.
	Late float64 `json:"lateSeconds,omitempty"`
	// startBy is when the run is given up if it has not started.
	startBy time.Time
	// idle is true when the cluster will already be in the wanted state, unless a user changes it.
	idle bool
}

// Overlap is a plan that two schedules select.
type Overlap struct {
	Plan    string
	Between [2]string
}

// Result is the result of a simulation.
type Result struct {
	Span
	// Transitions are sorted by time, including skipped ones.
	Transitions []Transition
	// Peak is the largest number of concurrent runs, and PeakAt when it is first reached.
	Peak   int
	PeakAt time.Time
	// Longest is the longest wait in a queue.
	Longest  time.Duration
	Overlaps []Overlap
	// Clashes describe teardowns that are scheduled for the same minute as a rebuild.
	Clashes []string
	// Foreseen are the warnings of refloat check about the manifests of the plans under their schedules.
	Foreseen []string
	// OneWay are the schedules that tear clusters down and never rebuild them.
	OneWay []string
	// Suspended are the suspended schedules.
	Suspended []string
	// ZoneData are the versions of the time zone data, and ZoneWarnings the warnings about it at the
	// start of the simulation.
	ZoneData, ZoneWarnings []string
}

// maxRounds limits the decisions at one moment. At most two are needed.
const maxRounds = 8

// MaxTransitions limits a simulation. A result has fewer transitions.
const MaxTransitions = 1_000_000

// Run runs a simulation.
func Run(all []Schedule, o Options) (*Result, error) {
	if !o.Until.After(o.From) {
		return nil, fmt.Errorf("nothing to simulate: the end (%s) must be after the start (%s)", o.Until, o.From)
	}
	r := &Result{Span: o.Span, Overlaps: overlaps(all)}
	in := newLines(o.Limits)
	var runs []work
	for _, s := range all {
		r.remark(s)
		s.shared = slices.ContainsFunc(r.Overlaps, func(o Overlap) bool { return slices.Contains(o.Between[:], s.Name) })
		of, err := r.add(s, o, in)
		if err != nil {
			return nil, err
		}
		runs = append(runs, of...)
	}
	queued(runs)
	r.Peak, r.PeakAt = peak(r.begun(runs))
	slices.SortStableFunc(r.Transitions, func(a, b Transition) int {
		return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Plan, b.Plan), cmp.Compare(a.Schedule, b.Schedule), cmp.Compare(a.Nominal, b.Nominal))
	})
	return r, nil
}

func (r *Result) remark(s Schedule) {
	if s.Timetable.Has(v1alpha1.DirectionTeardown) && !s.Timetable.Has(v1alpha1.DirectionRebuild) {
		r.OneWay = append(r.OneWay, s.Name)
	}
	if clash := s.Timetable.Clash(r.From); clash != "" {
		r.Clashes = append(r.Clashes, "schedule "+s.Name+": "+clash)
	}
	for _, p := range s.Plans {
		for _, warning := range p.foreseen() {
			r.Foreseen = appendNew(r.Foreseen, "plan "+p.Name+": "+warning)
		}
	}
	if s.Spec.Suspend {
		r.Suspended = append(r.Suspended, s.Name)
	}
	zones, name := tzdb.Current(), s.Timetable.Zone().String()
	r.ZoneData = appendNew(r.ZoneData, zones.OriginOf(name).String())
	for _, w := range zones.WarningsOf(name, r.From) {
		r.ZoneWarnings = appendNew(r.ZoneWarnings, w.Message)
	}
}

func appendNew(all []string, one string) []string {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// add adds the transitions of a schedule, and returns the runs that they create.
func (r *Result) add(s Schedule, o Options, in *lines) ([]work, error) {
	var runs []work
	own := &line{limit: int(schedules.Concurrency(s.Spec))}
	for _, g := range groupsOf(inRounds(s, o.Limits)) {
		list := s.simulate(g.Plan, o)
		// A list of MaxTransitions may be incomplete.
		if len(r.Transitions)+len(list)*len(g.names) >= MaxTransitions {
			return nil, fmt.Errorf("%d operations or more; simulate fewer days or plans", MaxTransitions)
		}
		queues := []*line{own, in.provider(g.infrastructure()), in.controller}
		for _, name := range g.names {
			for _, t := range list {
				t.Plan = name
				r.Transitions = append(r.Transitions, t)
				if t.Skipped == "" && !t.idle {
					runs = append(runs, s.work(t, len(r.Transitions)-1, g.Pace, queues))
				}
			}
		}
	}
	return runs, nil
}

func (s Schedule) simulate(plan Plan, o Options) []Transition {
	list := s.timetable(plan, o)
	s.markIdle(list)
	for i := range list {
		if t := &list[i]; s.Spec.Suspend && t.Skipped == "" {
			t.Skipped = "the schedule is suspended"
		}
	}
	return list
}

// timetable ignores whether the schedule is suspended.
func (s Schedule) timetable(plan Plan, o Options) []Transition {
	var list []Transition
	table, pace := s.Timetable.Alone(), plan.Pace
	for _, direction := range []v1alpha1.Direction{v1alpha1.DirectionTeardown, v1alpha1.DirectionRebuild, v1alpha1.DirectionDrill} {
		list = append(list, s.skipped(direction, pace, o.Span)...)
	}
	list = append(list, s.drills(table, plan, o)...)
	seen := schedules.Observed{Since: o.From.Add(-1), Pace: pace, Holds: plan.Holds, State: plan.State}
	now, postponed := o.From.Add(-1), plan.waits(table, o.From, &seen)
	for len(list) < MaxTransitions {
		next, ok := table.Next(now, pace)
		at := next.Start
		if !postponed.IsZero() && (!ok || postponed.Before(at)) {
			at, ok = postponed, true
		}
		if !ok || !at.Before(o.Until) {
			return list
		}
		now, seen.Now = at, at
		var made []Transition
		made, postponed = s.at(table, plan.Object, &seen)
		list = append(list, made...)
	}
	return list
}

func (s Schedule) drills(table *schedules.Timetable, plan Plan, o Options) []Transition {
	var list []Transition
	seen := schedules.Observed{Since: o.From.Add(-1), Pace: plan.Pace, Holds: plan.Holds}
	next, _ := table.NextOf(v1alpha1.DirectionDrill, o.From.Add(-1), plan.Pace)
	for at := next.Start; len(list) < MaxTransitions; {
		if at.IsZero() || !at.Before(o.Until) {
			return list
		}
		seen.Now = at
		d := table.DecideDrill(seen)
		if handledTime, ok := d.Handled[v1alpha1.DirectionDrill]; ok && handledTime.Outcome != v1alpha1.OutcomeSkipped {
			seen.Record(v1alpha1.DirectionDrill, handledTime.Record())
			list = append(list, s.transition(handledTime.Due, handledTime.Due.Start, strings.ToLower(string(handledTime.Outcome))+": "+handledTime.Message))
		}
		if d.Action == schedules.Request {
			seen.Record(v1alpha1.DirectionDrill, d.Requested("", at).Record())
			requested := s.transition(d.Due, at, "")
			requested.startBy = d.StartBy
			list = append(list, requested)
			next, _ = table.NextOf(v1alpha1.DirectionDrill, at, plan.Pace)
			at = next.Start
			continue
		}
		at = d.Again
	}
	return list
}

// at does what a controller would do at one moment. It returns the transitions, and when a
// postponed time is checked again.
func (s Schedule) at(table *schedules.Timetable, object *v1alpha1.RecoveryPlan, seen *schedules.Observed) (list []Transition, again time.Time) {
	for range maxRounds {
		d := table.Decide(snoozed(table, s.Spec, object, *seen))
		for _, direction := range []v1alpha1.Direction{v1alpha1.DirectionTeardown, v1alpha1.DirectionRebuild} {
			handledTime, ok := d.Handled[direction]
			if !ok {
				continue
			}
			seen.Record(direction, handledTime.Record())
			if handledTime.Due.Skipped != "" { // skipped times are already listed
				continue
			}
			why := strings.ToLower(string(handledTime.Outcome)) + ": " + handledTime.Message
			switch handledTime.Outcome {
			case v1alpha1.OutcomeUnchanged:
				why = handledTime.Message
			case v1alpha1.OutcomeSkipped:
				why = handledTime.Message
				if direction == v1alpha1.DirectionTeardown {
					seen.State = schedules.Up // a cluster that is kept exists
				}
			}
			list = append(list, s.transition(handledTime.Due, handledTime.Due.Start, why))
		}
		switch d.Action {
		case schedules.Postpone:
			seen.Postponed = d.Postponed
			return list, d.Postponed.Until.Time
		case schedules.Request:
		default:
			return list, time.Time{}
		}
		seen.Record(d.Due.Operation, d.Requested("", seen.Now).Record())
		seen.Finished = seen.Now // simulated runs succeed, so no retry is needed
		requested := s.requested(d.Due, seen)
		requested.startBy = d.StartBy
		list = append(list, requested)
		// Without a hold, each operation is assumed to find the cluster in the opposite state.
		seen.Postponed, seen.State = nil, schedules.Unknown
	}
	return list, time.Time{}
}

// requested returns the transition of a run, which may have waited for a hold.
func (s Schedule) requested(due schedules.Due, seen *schedules.Observed) Transition {
	p := seen.Postponed
	if p == nil || p.Operation != due.Operation || p.Nominal != due.Nominal.String() {
		return s.transition(due, seen.Now, "")
	}
	t := s.transition(due, due.Start, "")
	t.Time = seen.Now.In(s.Timetable.Zone())
	t.Reason += fmt.Sprintf("; delayed until %s (%s)", t.Time.Format("15:04"), p.Message)
	return t
}

func (s Schedule) skipped(direction v1alpha1.Direction, pace schedules.Pace, o Span) []Transition {
	var list []Transition
	after := o.From.Add(-1)
	for len(list) < MaxTransitions {
		due, ok := s.Timetable.NextAny(direction, after, pace)
		if !ok || !due.Start.Before(o.Until) {
			return list
		}
		if after = due.Start; due.Skipped != "" {
			list = append(list, s.transition(due, due.Start, due.Skipped))
		}
	}
	return list
}

func (s Schedule) transition(due schedules.Due, at time.Time, skipped string) Transition {
	t := Transition{
		Time: at.In(s.Timetable.Zone()), Operation: due.Operation, Reason: s.reason(due, at), Schedule: s.Name,
		Nominal: due.Nominal.String(), Skipped: skipped,
	}
	if !due.ReadyBy.IsZero() {
		by := due.ReadyBy.In(s.Timetable.Zone())
		t.ReadyBy = &by
	}
	return t
}

func (s Schedule) reason(due schedules.Due, at time.Time) string {
	text := s.expression(due)
	switch due.Shift {
	case cron.ShiftGap:
		text += fmt.Sprintf("; %s does not exist in %s, so it runs when the clock jumps forward", due.Nominal, s.Timetable.Zone())
	case cron.ShiftFold:
		text += fmt.Sprintf("; %s exists twice in %s, so it runs the first time", due.Nominal, s.Timetable.Zone())
	}
	if late := at.Sub(due.Start); late > 0 {
		text += fmt.Sprintf("; %s late", model.Duration(late.Round(time.Second)))
	}
	return text
}

func (s Schedule) expression(due schedules.Due) string {
	early := model.Duration(due.Tick.Sub(due.Start).Round(time.Second))
	switch spec := s.Spec; {
	case due.Once && !due.ReadyBy.IsZero():
		return fmt.Sprintf("once, ready by %s (starts %s early)", due.Nominal, early)
	case due.Once:
		return "once"
	case due.Operation == v1alpha1.DirectionDrill && spec.Drill != nil:
		return fmt.Sprintf("drill at %q", spec.Drill.Cron)
	case due.Operation == v1alpha1.DirectionTeardown && spec.Teardown != nil:
		return fmt.Sprintf("teardown at %q", spec.Teardown.Cron)
	case spec.Rebuild != nil && spec.Rebuild.ReadyBy != "":
		return fmt.Sprintf("ready by %s (starts %s early)", due.Tick.In(s.Timetable.Zone()).Format("15:04"), early)
	case spec.Rebuild != nil:
		return fmt.Sprintf("rebuild at %q", spec.Rebuild.Cron)
	}
	return "once"
}

func overlaps(all []Schedule) []Overlap {
	var found []Overlap
	first := map[string]string{}
	for _, s := range all {
		if schedules.OnlyDrills(s.Spec) {
			continue
		}
		for _, p := range s.Plans {
			if other, ok := first[p.Name]; ok && other != s.Name {
				found = append(found, Overlap{Plan: p.Name, Between: [2]string{other, s.Name}})
				continue
			}
			first[p.Name] = s.Name
		}
	}
	return found
}
