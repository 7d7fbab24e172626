package status

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/states"
	"github.com/refloat-dev/refloat/schedules"
)

// Change is a scheduled teardown or rebuild.
type Change struct {
	Operation v1beta1.Direction `json:"operation"`
	Schedule  string            `json:"schedule"`
	// At is when the run starts or, with ReadyBy, when the cluster must be ready.
	At      time.Time `json:"at"`
	ReadyBy bool      `json:"readyBy,omitempty"`
}

// schedule is a compiled schedule.
type schedule struct {
	object  *v1beta1.RecoverySchedule
	table   *schedules.Timetable
	selects func(*v1beta1.RecoveryPlan) bool
}

func compile(object *v1beta1.RecoverySchedule, calendar schedules.Exceptions) (*schedule, error) {
	table, err := schedules.Compile(&object.Spec, calendar)
	if err != nil {
		return nil, err
	}
	selects, err := schedules.Selector(&object.Spec)
	if err != nil {
		return nil, err
	}
	return &schedule{object: object, table: table, selects: selects}, nil
}

// observe returns what the schedule knows about a cluster. Until it has measured a rebuild, it takes the last one of the plan.
func (s *schedule) observe(c *Cluster, now time.Time) schedules.Observed {
	entry := c.scheduled.Schedule(s.object.Name, c.plan.UID)
	seen := s.table.Recall(s.object, c.plan, entry, now)
	seen.Holds, seen.State = c.holds, schedules.Up
	if c.Gone {
		seen.State = schedules.Down
	}
	measured := entry != nil && len(entry.RecoveryTimes) > 0
	if took := c.RecoveryTime(); !measured && took > 0 {
		seen.Pace.Expected = took
	}
	return seen
}

// next returns the first scheduled run that ends the state of the cluster.
func (c *Cluster) next(now time.Time) *Change {
	if c.State == states.Starting || c.State == states.Stopping || c.State == states.Unknown {
		return nil
	}
	var first *Change
	for _, s := range c.schedules {
		seen := s.observe(c, now)
		var changes []*Change
		if !c.Gone {
			changes = append(changes, s.teardown(seen))
		}
		// Only a failback brings a replaced cluster back. A schedule with rebuild.replace also recreates
		// a cluster that is up.
		if c.ActivePlan == "" && (c.Gone || !s.table.Wakes()) {
			changes = append(changes, s.rebuild(seen))
		}
		for _, change := range changes {
			if change != nil && (first == nil || change.At.Before(first.At)) {
				first = change
			}
		}
	}
	return first
}

func (s *schedule) teardown(seen schedules.Observed) *Change {
	at, ok := s.table.NextTeardown(seen)
	if !ok {
		return nil
	}
	return &Change{Operation: v1beta1.DirectionTeardown, Schedule: s.object.Name, At: at.UTC()}
}

func (s *schedule) rebuild(seen schedules.Observed) *Change {
	const rebuild = v1beta1.DirectionRebuild
	at := func(t time.Time, readyBy bool) *Change {
		return &Change{Operation: rebuild, Schedule: s.object.Name, At: t.UTC(), ReadyBy: readyBy}
	}
	readyBy := s.table.ReadyBy() && seen.State == schedules.Down
	if readyBy {
		seen.Pace = schedules.Pace{} // the start does not matter, and an estimate of it could be in the past
	}
	due, ok := s.table.NextOf(rebuild, seen.Now, seen.Pace)
	if ok && seen.Rebuild != nil && seen.Rebuild.Nominal == due.Nominal.String() { // it ran early, and failed
		due, ok = s.table.NextOf(rebuild, due.Start, seen.Pace)
	}
	start := due.Start
	if p := seen.Postponed; !ok || p != nil && p.Operation == rebuild {
		start = seen.Now
	}
	if hold := seen.HoldAt(rebuild, seen.Now); hold != nil && hold.Sleep { // it may end before that rebuild
		start = seen.Now
	}
	if hold := seen.HoldAt(rebuild, start); hold != nil {
		free := hold.Until
		if free.Equal(schedules.Forever) {
			return nil
		}
		if wanted, _ := s.table.Holding(free, seen.Since, seen.Pace); wanted == rebuild {
			return at(free, false)
		}
		due, ok = s.table.NextOf(rebuild, free, seen.Pace)
	}
	switch {
	case !ok:
		return nil
	case readyBy:
		return at(due.ReadyBy, true)
	}
	return at(due.Start, false)
}
