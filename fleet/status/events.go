package status

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

const (
	// maxNamed limits the clusters that an event names.
	maxNamed = 4
	// maxPredicted limits the events of all groups together, and so the time and memory of Events.
	maxPredicted = 100_000
)

// ErrTooManyEvents is the error of Events if the schedules start too many runs.
var ErrTooManyEvents = errors.New("the schedules have too many events to show; select fewer clusters")

// Event is an operation that schedules start for some clusters at the same time.
type Event struct {
	// At is when the runs start, without jitter, or with ReadyBy when the clusters must be ready.
	At        time.Time
	ReadyBy   bool
	Operation v1beta1.Direction
	// Skipped is why no run starts; empty if runs start.
	Skipped string
	// Named has the first few clusters, and Others is the number of the rest.
	Named  []*Cluster
	Others int
}

func (e *Event) add(clusters []*Cluster) {
	named := min(len(clusters), maxNamed-len(e.Named))
	e.Named = append(e.Named, clusters[:named]...)
	e.Others += len(clusters) - named
}

// Events returns what the schedules will do with some clusters of the overview, from now until a
// time. It uses the simulation of `refloat schedule simulate`.
func (o *Overview) Events(clusters []*Cluster, until time.Time) ([]Event, error) {
	type same struct {
		at        int64
		readyBy   bool
		operation v1beta1.Direction
		skipped   string
	}
	var events []Event
	position, total := map[same]int{}, 0
	for _, g := range groupsOf(clusters, o.now) {
		predicted := g.simulate(o.now, until)
		if total += len(predicted); total >= maxPredicted {
			return nil, ErrTooManyEvents
		}
		for _, e := range predicted {
			id := same{e.At.Unix(), e.ReadyBy, e.Operation, e.Skipped}
			if _, ok := position[id]; !ok {
				position[id], events = len(events), append(events, e)
			}
			events[position[id]].add(g.clusters)
		}
	}
	slices.SortStableFunc(events, func(a, b Event) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Skipped, b.Skipped)) })
	return events, nil
}

// group has clusters that a schedule treats alike, so that one simulation covers them all.
type group struct {
	schedule *schedule
	clusters []*Cluster
}

func groupsOf(clusters []*Cluster, now time.Time) []*group {
	type alike struct {
		schedule *schedule
		delays   string
		replaced bool
	}
	var groups []*group
	known := map[alike]*group{}
	for _, c := range clusters {
		for _, s := range c.schedules {
			id := alike{schedule: s, replaced: c.ActivePlan != ""}
			if seen := s.observe(c, now); len(seen.Holds) > 0 || seen.Postponed != nil {
				id.delays = fmt.Sprintf("%#v %v", seen.Holds, seen.Postponed)
			}
			if known[id] == nil {
				known[id] = &group{schedule: s}
				groups = append(groups, known[id])
			}
			known[id].clusters = append(known[id].clusters, c)
		}
	}
	return groups
}

// simulate returns the events of the group, without their clusters.
func (g *group) simulate(now, until time.Time) []Event {
	c, s := g.clusters[0], g.schedule
	seen := s.observe(c, now)
	plan := simulation.Plan{RecoveryPlan: c.plan, Holds: seen.Holds, Postponed: seen.Postponed}
	plan.Pace.Expected = seen.Pace.Expected
	one := simulation.Schedule{RecoverySchedule: s.object, Timetable: s.table}
	var events []Event
	for _, t := range one.Transitions(plan, simulation.Span{From: now, Until: until}, maxPredicted) {
		e := Event{At: t.Time, Operation: t.Operation, Skipped: t.Skipped}
		if t.ReadyBy != nil && t.ReadyBy.After(t.Time) {
			e.At, e.ReadyBy = *t.ReadyBy, true
		}
		if c.ActivePlan != "" && e.Operation == v1beta1.DirectionRebuild {
			e.Skipped = "another cluster is active"
		}
		if e.At.Before(until) {
			events = append(events, e)
		}
	}
	return events
}
