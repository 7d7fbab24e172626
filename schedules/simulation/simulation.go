// Package simulation lists the times at which schedules will start runs, and those that they will skip.
// It assumes that every run starts when it is due, and needs no cluster.
package simulation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// Schedule is a schedule to simulate.
type Schedule struct {
	*v1beta1.RecoverySchedule
	Timetable *schedules.Timetable
	Plans     []Plan
}

// Plan is a plan that a schedule selects.
type Plan struct {
	*v1beta1.RecoveryPlan
	Pace  schedules.Pace
	Holds []schedules.Hold
	// Postponed is a time that is already due and waits; nil when none does.
	Postponed *v1beta1.Transition
}

// Span is a time span. Until is exclusive.
type Span struct{ From, Until time.Time }

// Transition is one scheduled time and its result.
type Transition struct {
	// Time is when the run starts, or would have started if it is skipped.
	Time      time.Time         `json:"time"`
	Plan      string            `json:"plan"`
	Operation v1beta1.Direction `json:"operation"`
	// Reason names the scheduled time and anything special about it.
	Reason   string `json:"reason"`
	Schedule string `json:"schedule"`
	// Nominal is the local time in the schedule, without an offset.
	Nominal string `json:"nominal"`
	// ReadyBy is when the cluster must be verified.
	ReadyBy *time.Time `json:"readyBy,omitempty"`
	// Skipped is why there is no run.
	Skipped string `json:"skipped,omitempty"`
}

// Result is the result of a simulation.
type Result struct {
	Span
	// Transitions are sorted by time, including skipped ones.
	Transitions []Transition
	// Warnings are about likely mistakes.
	Warnings []string
}

// maxTransitions limits the memory of a simulation.
const maxTransitions = 200_000

// Run simulates schedules.
func Run(all []Schedule, span Span) (*Result, error) {
	r := &Result{Span: span, Warnings: warnings(all, span.From)}
	for _, s := range all {
		for _, plan := range s.Plans {
			r.Transitions = append(r.Transitions, s.Transitions(plan, span, maxTransitions)...)
			if len(r.Transitions) >= maxTransitions {
				return nil, fmt.Errorf("%d operations or more; simulate fewer days or plans", maxTransitions)
			}
		}
	}
	slices.SortStableFunc(r.Transitions, func(a, b Transition) int {
		return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Plan, b.Plan), cmp.Compare(a.Schedule, b.Schedule))
	})
	return r, nil
}

// Transitions returns the transitions of one plan, unsorted. It stops when it has found limit of them.
func (s Schedule) Transitions(plan Plan, span Span, limit int) []Transition {
	var list []Transition
	if p := plan.Postponed; p != nil && !p.Until.Time.Before(span.From) {
		due, ok := s.Timetable.LastOf(p.Operation, time.Time{}, span.From.Add(-1), plan.Pace)
		if ok && due.Nominal.String() == p.Nominal {
			list = append(list, s.transition(plan, due, p.Until.Time, p.Message))
		}
	}
	for _, operation := range []v1beta1.Direction{v1beta1.DirectionTeardown, v1beta1.DirectionRebuild, v1beta1.DirectionDrill} {
		due, ok := s.Timetable.NextAny(operation, span.From.Add(-1), plan.Pace)
		for ok && due.Start.Before(span.Until) && len(list) < limit {
			list = append(list, s.transition(plan, due, due.Start, ""))
			due, ok = s.Timetable.NextAny(operation, due.Start, plan.Pace)
		}
	}
	return list
}

// transition returns the result of a time whose run can start at earliest. If that is later than it is due, delay says why.
func (s Schedule) transition(plan Plan, due schedules.Due, earliest time.Time, delay string) Transition {
	zone := s.Timetable.Zone()
	t := Transition{
		Time: due.Start.In(zone), Plan: plan.Name, Operation: due.Operation, Reason: s.reason(due), Schedule: s.Name,
		Nominal: due.Nominal.String(),
	}
	if !due.ReadyBy.IsZero() {
		t.ReadyBy = new(due.ReadyBy.In(zone))
	}
	seen := schedules.Observed{Holds: plan.Holds, State: schedules.Up, Pace: plan.Pace}
	if s.Timetable.Wakes() {
		seen.State = schedules.Down // a cluster that is up would not be rebuilt
	}
	if hold := s.Timetable.Limited(seen, due).HoldAt(due.Operation, earliest); hold != nil {
		earliest, delay = hold.Until, hold.String()
	}
	switch {
	case due.Skipped != "":
		t.Skipped = due.Skipped
	case s.Spec.Suspend:
		t.Skipped = "the schedule is suspended"
	case delay == "":
	case s.Timetable.CanWait(seen, due, earliest):
		t.Time = earliest.In(zone)
		t.Reason += "; delayed (" + delay + ")"
	default:
		t.Skipped = delay
	}
	return t
}

func (s Schedule) reason(due schedules.Due) string {
	var text string
	zone := s.Timetable.Zone()
	switch {
	case due.Operation == v1beta1.DirectionDrill:
		text = fmt.Sprintf("drill at %q", s.Spec.Drill.Cron)
	case due.Operation == v1beta1.DirectionTeardown:
		text = fmt.Sprintf("teardown at %q", s.Spec.Teardown.Cron)
	case due.ReadyBy.IsZero():
		text = fmt.Sprintf("rebuild at %q", s.Spec.Rebuild.Cron)
	default:
		early := model.Duration(due.ReadyBy.Sub(due.Start).Round(time.Second))
		text = fmt.Sprintf("ready by %s (starts %s early)", due.ReadyBy.In(zone).Format("15:04"), early)
	}
	if due.Operation == v1beta1.DirectionRebuild && s.Spec.Rebuild.Replace {
		text += "; deletes a running cluster first"
	}
	switch due.Shift {
	case cron.ShiftGap:
		text += fmt.Sprintf("; %s does not exist in %s, so it runs when the clock jumps forward", due.Nominal, zone)
	case cron.ShiftFold:
		text += fmt.Sprintf("; %s exists twice in %s, so it runs the first time", due.Nominal, zone)
	}
	return text
}

func warnings(all []Schedule, from time.Time) []string {
	var found []string
	warn := func(format string, args ...any) {
		if text := fmt.Sprintf(format, args...); !slices.Contains(found, text) {
			found = append(found, text)
		}
	}
	scheduleOf := map[string]string{}
	for _, s := range all {
		if s.Spec.Teardown != nil && s.Spec.Rebuild == nil {
			warn("schedule %s deletes clusters and never rebuilds them. Is spec.rebuild missing?", s.Name)
		}
		if clash := s.Timetable.Clash(from); clash != "" {
			warn("schedule %s: %s", s.Name, clash)
		}
		if s.Spec.Suspend {
			warn("schedule %s is suspended: it does nothing until spec.suspend is false", s.Name)
		}
		if schedules.OnlyDrills(&s.Spec) {
			continue
		}
		for _, plan := range s.Plans {
			key := s.Namespace + "/" + plan.Name
			if other, ok := scheduleOf[key]; ok {
				warn("plan %s is in two schedules, %s and %s", plan.Name, other, s.Name)
			}
			scheduleOf[key] = s.Name
			if plan.Status.Check == nil {
				continue
			}
			for _, b := range plan.Status.Check.Findings {
				if b.Check == schedules.Check {
					warn("plan %s: %s", plan.Name, b.Message)
				}
			}
		}
	}
	return found
}
