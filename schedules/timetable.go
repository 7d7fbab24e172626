package schedules

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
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
	directions map[v1alpha1.Direction]*direction
	blackouts  []v1alpha1.Blackout
	exceptions Exceptions
	excepts    []v1alpha1.Direction
	mode       v1alpha1.ScheduleMode
	notice     time.Duration
	inUse      *v1alpha1.InUsePolicy
	expected   time.Duration // of a rebuild if none was measured; 0 if not set
	margin     time.Duration
	// wakes is true when a rebuild only brings back a cluster after a teardown. It then keeps a
	// cluster that is up.
	wakes bool
}

// direction has the scheduled times of one operation.
type direction struct {
	name     v1alpha1.Direction
	cron     cron.Expression
	once     []cron.Tick // sorted
	readyBy  bool
	deadline time.Duration // 0: until the next time of the opposite operation
	// bounded is true when the schedule sets the deadline as a duration. Then it also limits the
	// time in the queue.
	bounded bool
}

// Defaults for schedules that were created without the API server's defaulting.
const (
	defaultNotice   = 15 * time.Minute
	defaultMargin   = 5 * time.Minute
	defaultMissed   = time.Hour
	defaultPostpone = 15 * time.Minute
	defaultAtMost   = 3 * time.Hour
	// defaultExpected is the expected duration of a rebuild when nothing else is known.
	defaultExpected = 30 * time.Minute
)

// Compile checks and compiles a spec. exceptions is its calendar; nil for none. Errors name the
// invalid field.
func Compile(spec *v1alpha1.RecoveryScheduleSpec, exceptions Exceptions) (*Timetable, error) {
	if err := check(spec); err != nil {
		return nil, err
	}
	name := spec.TimeZone
	if name == "" {
		name = "UTC"
	}
	zone, err := cron.LoadZone(name)
	if err != nil {
		return nil, fmt.Errorf("spec.timeZone: %w", err)
	}
	t := &Timetable{
		zone: zone, directions: map[v1alpha1.Direction]*direction{}, blackouts: spec.Blackouts, exceptions: exceptions,
		mode: spec.Mode, wakes: spec.Teardown != nil, margin: defaultMargin,
	}
	if spec.Calendar != nil {
		if t.excepts = spec.Calendar.Skips; len(t.excepts) == 0 {
			t.excepts = []v1alpha1.Direction{v1alpha1.DirectionRebuild}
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
	for _, one := range spec.Once {
		t.addOnce(one)
	}
	return t, nil
}

// compared is how many times must be equal for two expressions to count as equal.
const compared = 50

// sameMinutes refuses rebuilds that are always at the same minute as teardowns. It compares times,
// because expressions can be written differently.
func (t *Timetable) sameMinutes(spec *v1alpha1.RecoveryScheduleSpec) error {
	down, up := t.directions[v1alpha1.DirectionTeardown], t.directions[v1alpha1.DirectionRebuild]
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
	down, up := t.directions[v1alpha1.DirectionTeardown], t.directions[v1alpha1.DirectionRebuild]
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
func check(spec *v1alpha1.RecoveryScheduleSpec) error {
	if (spec.PlanRef == nil) == (spec.PlanSelector == nil) {
		return errors.New("spec: set either planRef or planSelector")
	}
	if spec.Teardown == nil && spec.Rebuild == nil && spec.Drill == nil && len(spec.Once) == 0 {
		return errors.New("spec: set at least one of teardown, rebuild, drill and once")
	}
	if c := spec.Calendar; c != nil && (c.ExceptConfigMapRef == nil) == (c.URL == "") {
		return errors.New("spec.calendar: set either exceptConfigMapRef or url")
	}
	for i, b := range spec.Blackouts {
		if !b.Until.After(b.From.Time) {
			return fmt.Errorf("spec.blackouts[%d]: until (%s) must be after from (%s)", i, b.Until.UTC().Format(time.RFC3339), b.From.UTC().Format(time.RFC3339))
		}
	}
	for i, one := range spec.Once {
		if !slices.Contains([]v1alpha1.Direction{v1alpha1.DirectionRebuild, v1alpha1.DirectionTeardown, v1alpha1.DirectionDrill}, one.Operation) {
			return fmt.Errorf("spec.once[%d].operation: unknown operation %q; use Rebuild, Teardown or Drill", i, one.Operation)
		}
	}
	return nil
}

func (t *Timetable) addTeardown(spec *v1alpha1.TeardownTimes) error {
	if spec == nil {
		return nil
	}
	expression, err := cron.Parse(string(spec.Cron))
	if err != nil {
		return fmt.Errorf("spec.teardown.cron: %w", err)
	}
	d := &direction{name: v1alpha1.DirectionTeardown, cron: expression}
	if d.deadline, err = deadline(spec.Missed, defaultMissed); err != nil {
		return fmt.Errorf("spec.teardown.missed.deadline: %w", err)
	}
	d.bounded = bounded(spec.Missed)
	t.directions[d.name] = d
	t.inUse, t.notice = spec.InUse, defaultNotice
	if spec.Notice.Before != nil {
		t.notice = spec.Notice.Before.Duration
	}
	return nil
}

func (t *Timetable) addRebuild(spec *v1alpha1.RebuildTimes) error {
	if spec == nil {
		return nil
	}
	text, field, readyBy := spec.Cron, "cron", false
	if spec.ReadyBy != "" {
		text, field, readyBy = spec.ReadyBy, "readyBy", true
	}
	if spec.Cron != "" && readyBy {
		return errors.New("spec.rebuild: set either cron (when to start) or readyBy (when to be ready)")
	}
	expression, err := cron.Parse(string(text))
	if err != nil {
		return fmt.Errorf("spec.rebuild.%s: %w", field, err)
	}
	d := &direction{name: v1alpha1.DirectionRebuild, cron: expression, readyBy: readyBy}
	if d.deadline, err = deadline(spec.Missed, 0); err != nil {
		return fmt.Errorf("spec.rebuild.missed.deadline: %w", err)
	}
	d.bounded = bounded(spec.Missed)
	t.directions[d.name] = d
	if spec.Expected != nil {
		t.expected = spec.Expected.Duration
	}
	if spec.Margin != nil {
		t.margin = spec.Margin.Duration
	}
	return nil
}

func (t *Timetable) addOnce(one v1alpha1.OneOff) {
	d := t.directions[one.Operation]
	if d == nil {
		d = &direction{name: one.Operation, deadline: defaultMissed}
		if one.Operation == v1alpha1.DirectionDrill {
			d.deadline = defaultDrillMissed
		}
		t.directions[one.Operation] = d
	}
	// Round up to the full minute. Rounded down, a time in the current minute would already have
	// passed.
	at := one.At.Add(time.Minute - time.Nanosecond).Truncate(time.Minute)
	d.once = append(d.once, cron.Tick{Nominal: cron.NominalOf(at.In(t.zone)), At: at})
	slices.SortFunc(d.once, func(a, b cron.Tick) int { return a.At.Compare(b.At) })
}

// deadline returns how late a missed time may run; 0 until the next opposite operation.
func deadline(policy *v1alpha1.MissedPolicy, otherwise time.Duration) (time.Duration, error) {
	if policy == nil || policy.Deadline == "" {
		return otherwise, nil
	}
	if policy.Deadline == "UntilNextTeardown" || policy.Deadline == "UntilNextRebuild" {
		return 0, nil
	}
	d, err := time.ParseDuration(policy.Deadline)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%q must be a duration such as 2h, UntilNextTeardown or UntilNextRebuild", policy.Deadline)
	}
	return d, nil
}

func bounded(policy *v1alpha1.MissedPolicy) bool {
	return policy != nil && policy.Deadline != "" && !strings.HasPrefix(policy.Deadline, "Until")
}

// Zone returns the time zone of the schedule.
func (t *Timetable) Zone() *time.Location { return t.zone }

// Has reports whether the schedule has an operation.
func (t *Timetable) Has(d v1alpha1.Direction) bool { return t.directions[d] != nil }

// ReadyBy reports whether clusters must be ready by the scheduled times, instead of starting then.
func (t *Timetable) ReadyBy() bool {
	d := t.directions[v1alpha1.DirectionRebuild]
	return d != nil && d.readyBy
}

// Wakes reports whether a rebuild only brings back a cluster after a teardown, and keeps one that
// exists.
func (t *Timetable) Wakes() bool { return t.wakes }
