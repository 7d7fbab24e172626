package simulation

import (
	"cmp"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules"
)

// Plan is a plan that a schedule selects.
type Plan struct {
	Name string
	Pace schedules.Pace
	// Holds are the holds on the plan. State is only needed when there are any.
	Holds []schedules.Hold
	State schedules.State
	// Postponed is a due time that waits; nil when none does.
	Postponed *v1alpha1.Postponement
	// Object is the plan's manifest, which may have a snooze annotation; nil if unknown.
	Object *v1alpha1.RecoveryPlan
}

// kept reports whether a hold or a snooze affects the plan.
func (p *Plan) kept() bool {
	return p.Postponed != nil || len(p.Holds) > 0 || p.Object != nil && p.Object.Annotations[schedules.AnnotationSnooze] != ""
}

func (p *Plan) foreseen() (warnings []string) {
	if p.Object == nil || p.Object.Status.Recoverability == nil {
		return nil
	}
	for _, b := range p.Object.Status.Recoverability.Blockers {
		if b.Check == schedules.Check {
			warnings = append(warnings, b.Message)
		}
	}
	return warnings
}

func (p *Plan) infrastructure() string {
	if p.Object == nil {
		return ""
	}
	return p.Object.Status.Infrastructure
}

// inRounds returns the plans of a schedule sorted by name. Each starts early enough for the rounds
// and the plans that come after it.
func inRounds(s Schedule, l schedules.Limits) []Plan {
	plans := slices.SortedStableFunc(slices.Values(s.Plans), func(a, b Plan) int { return cmp.Compare(a.Name, b.Name) })
	infrastructures, objects := make([]string, len(plans)), make([]*v1alpha1.RecoveryPlan, len(plans))
	for i := range plans {
		infrastructures[i], objects[i] = plans[i].infrastructure(), cmp.Or(plans[i].Object, &v1alpha1.RecoveryPlan{})
	}
	rounds, chains := schedules.Rounds(infrastructures, schedules.Concurrency(s.Spec), l), schedules.Chains{}
	for _, i := range schedules.DependentsFirst(objects) {
		plans[i].Pace.Behind = max(schedules.Behind(rounds[i], plans[i].Pace.Expected), chains[plans[i].Name])
		chains.Add(objects[i], plans[i].Pace)
	}
	return plans
}

// group is a group of plans with the same operations at the same times.
type group struct {
	Plan
	names []string
}

// groupsOf groups plans. A plan with a hold or a snooze has its own group.
func groupsOf(plans []Plan) []group {
	var groups []group
	type alike struct {
		schedules.Pace
		infrastructure string
	}
	at := map[alike]int{}
	for _, p := range plans {
		key := alike{p.Pace, p.infrastructure()}
		i, known := at[key]
		if p.kept() || !known {
			i = len(groups)
			groups = append(groups, group{Plan: p})
		}
		if !p.kept() {
			at[key] = i
		}
		groups[i].names = append(groups[i].names, p.Name)
	}
	return groups
}

func snoozed(table *schedules.Timetable, spec *v1alpha1.RecoveryScheduleSpec, plan *v1alpha1.RecoveryPlan, seen schedules.Observed) schedules.Observed {
	if plan != nil {
		seen.Holds = slices.Clone(seen.Holds)
		table.Snooze(plan, schedules.MaxSnooze(spec), &seen)
	}
	return seen
}

// waits adds a postponed time from before the start of the simulation to seen. It returns when this
// time is checked again; zero when there is none.
func (p *Plan) waits(table *schedules.Timetable, from time.Time, seen *schedules.Observed) time.Time {
	if p.Postponed == nil || p.Postponed.Until.Time.Before(from) {
		return time.Time{}
	}
	due, ok := table.LastOf(p.Postponed.Operation, from.Add(-longestWait), from.Add(-1), p.Pace)
	if !ok || due.Nominal.String() != p.Postponed.Nominal {
		return time.Time{}
	}
	seen.Since, seen.Postponed = due.Start.Add(-1), p.Postponed
	return p.Postponed.Until.Time
}

// longestWait limits how long ago a postponed time may have been due.
const longestWait = 31 * 24 * time.Hour
