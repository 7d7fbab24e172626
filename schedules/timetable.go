package schedules

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// Exceptions returns the calendar entry that covers a time. An error means that this is unknown.
// Then rebuilds run, and teardowns that the calendar may skip do not.
type Exceptions interface {
	Covering(at time.Time, zone *time.Location) (calendar.Entry, bool, error)
}

// Timetable is the compiled spec of a schedule.
type Timetable struct {
	zone       *time.Location
	directions map[v1beta1.Direction]*direction
	exceptions Exceptions
	excepts    []v1beta1.Direction
	deadline   time.Duration // for runs that delete a running cluster
	notice     time.Duration
	maxSnooze  time.Duration
	inUse      *v1beta1.InUsePolicy
	expected   time.Duration // of a rebuild if none was measured; 0 if not set
	margin     time.Duration
	// wakes is true when a rebuild keeps a cluster that is up.
	wakes bool
}

// direction has the scheduled times of one operation.
type direction struct {
	name    v1beta1.Direction
	cron    cron.Expression
	readyBy bool
}

// Defaults for schedules that were created without the API server's defaulting.
const (
	defaultNotice   = 15 * time.Minute
	defaultMargin   = 5 * time.Minute
	defaultDeadline = time.Hour
	defaultPostpone = 15 * time.Minute
	defaultAtMost   = 3 * time.Hour
	// defaultExpected is the expected duration of a rebuild when nothing else is known.
	defaultExpected = 30 * time.Minute
)

// Compile checks and compiles a spec. exceptions is its calendar; nil for none. Errors name the
// invalid field.
func Compile(spec *v1beta1.RecoveryScheduleSpec, exceptions Exceptions) (*Timetable, error) {
	if err := check(spec); err != nil {
		return nil, err
	}
	zone, err := cron.LoadZone(cmp.Or(spec.TimeZone, "UTC"))
	if err != nil {
		return nil, fmt.Errorf("spec.timeZone: %w", err)
	}
	t := &Timetable{
		zone: zone, directions: map[v1beta1.Direction]*direction{}, exceptions: exceptions,
		maxSnooze: MaxSnooze(spec),
		deadline:  orDefault(spec.StartingDeadline, defaultDeadline), wakes: spec.Rebuild == nil || !spec.Rebuild.Replace,
	}
	if spec.Calendar != nil {
		t.excepts = spec.Calendar.Skips
		if len(t.excepts) == 0 {
			t.excepts = []v1beta1.Direction{v1beta1.DirectionRebuild}
		}
	}
	if err := t.addTeardown(spec.Teardown); err != nil {
		return nil, err
	}
	if err := t.addRebuild(spec.Rebuild); err != nil {
		return nil, err
	}
	if err := t.addDrill(spec.Drill); err != nil {
		return nil, err
	}
	if err := t.sameMinutes(spec); err != nil {
		return nil, err
	}
	return t, nil
}

// compared is how many times must be equal for two expressions to count as equal.
const compared = 50

// sameMinutes refuses rebuilds that are always at the same minute as teardowns. It compares times,
// because expressions can be written differently.
func (t *Timetable) sameMinutes(spec *v1beta1.RecoveryScheduleSpec) error {
	down, up := t.directions[v1beta1.DirectionTeardown], t.directions[v1beta1.DirectionRebuild]
	if down == nil || up == nil {
		return nil
	}
	at := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for range compared {
		one, ok := down.cron.Next(t.zone, at)
		other, also := up.cron.Next(t.zone, at)
		if ok != also || !one.At.Equal(other.At) {
			return nil
		}
		if !ok {
			break
		}
		at = one.At
	}
	if up.readyBy {
		return fmt.Errorf("spec: teardown.cron and rebuild.readyBy are at the same time, %q", spec.Teardown.Cron)
	}
	return fmt.Errorf("spec: teardown and rebuild are at the same time, %q", spec.Teardown.Cron)
}

// Clash returns a warning when a teardown and a rebuild are at the same minute on some days, which
// is probably a mistake. It is empty when that never happens.
func (t *Timetable) Clash(from time.Time) string {
	down, up := t.directions[v1beta1.DirectionTeardown], t.directions[v1beta1.DirectionRebuild]
	if down == nil || up == nil {
		return ""
	}
	at, ok := cron.Both(down.cron, up.cron, t.zone, from)
	switch {
	case !ok:
		return ""
	case up.readyBy:
		return fmt.Sprintf("the clusters must be ready at %s and are deleted at the same time", at)
	}
	return fmt.Sprintf("teardown and rebuild are both due at %s; the rebuild wins", at)
}

// check repeats checks of the API server, for schedules that are only read from a file.
func check(spec *v1beta1.RecoveryScheduleSpec) error {
	if (spec.PlanRef == nil) == (spec.PlanSelector == nil) {
		return errors.New("spec: set either planRef or planSelector")
	}
	if spec.Teardown == nil && spec.Rebuild == nil && spec.Drill == nil {
		return errors.New("spec: set at least one of teardown, rebuild and drill")
	}
	if c := spec.Calendar; c != nil && (c.ExceptConfigMapRef == nil) == (c.URL == "") {
		return errors.New("spec.calendar: set either exceptConfigMapRef or url")
	}
	return nil
}

func (t *Timetable) addTeardown(spec *v1beta1.TeardownTimes) error {
	if spec == nil {
		return nil
	}
	t.inUse, t.notice = spec.InUse, orDefault(spec.Notice, defaultNotice)
	return t.add(&direction{name: v1beta1.DirectionTeardown}, "spec.teardown.cron", spec.Cron)
}

func (t *Timetable) addRebuild(spec *v1beta1.RebuildTimes) error {
	if spec == nil {
		return nil
	}
	t.expected, t.margin = orDefault(spec.Expected, 0), orDefault(spec.Margin, defaultMargin)
	if spec.ReadyBy == "" {
		return t.add(&direction{name: v1beta1.DirectionRebuild}, "spec.rebuild.cron", spec.Cron)
	}
	if spec.Cron != "" {
		return errors.New("spec.rebuild: set either cron (when to start) or readyBy (when to be ready)")
	}
	return t.add(&direction{name: v1beta1.DirectionRebuild, readyBy: true}, "spec.rebuild.readyBy", spec.ReadyBy)
}

func (t *Timetable) add(d *direction, field string, times v1beta1.CronExpression) (err error) {
	if d.cron, err = cron.Parse(string(times)); err != nil {
		return fmt.Errorf("%s: %w", field, err)
	}
	t.directions[d.name] = d
	return nil
}

// Zone returns the time zone of the schedule.
func (t *Timetable) Zone() *time.Location { return t.zone }

// Has reports whether the schedule has an operation.
func (t *Timetable) Has(d v1beta1.Direction) bool { return t.directions[d] != nil }

// ReadyBy reports whether clusters must be ready by the scheduled times, instead of starting then.
func (t *Timetable) ReadyBy() bool {
	d := t.directions[v1beta1.DirectionRebuild]
	return d != nil && d.readyBy
}

// Wakes reports whether a rebuild keeps a cluster that is up.
func (t *Timetable) Wakes() bool { return t.wakes }
