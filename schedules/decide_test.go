package schedules

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/calendar"
)

// office returns a schedule for office hours in Rome. Monday is 2026-11-30, when Rome is one hour
// ahead of UTC.
func office() *v1beta1.RecoveryScheduleSpec {
	return &v1beta1.RecoveryScheduleSpec{
		PlanRef: &v1beta1.PlanReference{Name: "dev"}, TimeZone: "Europe/Rome",
		Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * 1-5", Notice: &v1beta1.Duration{}},
		Rebuild:  &v1beta1.RebuildTimes{Cron: "0 8 * * 1-5"},
	}
}

func compiled(t testing.TB, spec *v1beta1.RecoveryScheduleSpec, exceptions Exceptions) *Timetable {
	t.Helper()
	table, err := Compile(spec, exceptions)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func at(t testing.TB, text string) time.Time {
	t.Helper()
	rome, err := time.LoadLocation("Europe/Rome")
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := time.ParseInLocation("2006-01-02 15:04", text, rome)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}

func done(t testing.TB, when string, outcome v1beta1.TransitionOutcome) *v1beta1.Transition {
	t.Helper()
	return &v1beta1.Transition{Nominal: strings.Replace(when, " ", "T", 1), At: Micro(at(t, when)), Outcome: outcome, Attempts: 1}
}

func within(d time.Duration) *v1beta1.Duration { return &v1beta1.Duration{Duration: d} }

type decideCase struct {
	now  string
	spec func(*v1beta1.RecoveryScheduleSpec)
	seen func(*Observed)
	want Action
	// due is the operation and the nominal time of the action.
	due string
	// results are the results by operation: "Teardown Missed".
	results []string
	again   string
	says    string
}

func decideCases(t *testing.T) map[string]decideCase {
	hold := func(until string) func(*Observed) {
		return func(o *Observed) { o.Holds = []Hold{{Name: "demo", Reason: "a demo", Until: at(t, until)}} }
	}
	forever := func(automatic bool) func(*Observed) {
		return func(o *Observed) {
			o.Holds = []Hold{{Name: "demo", Reason: "a demo", Until: Forever, Automatic: automatic}}
		}
	}
	state := func(s State) func(*Observed) { return func(o *Observed) { o.State = s } }
	failedAt := func(when string) func(*Observed) {
		return func(o *Observed) {
			o.Rebuild = done(t, "2026-11-30 08:00", "Requested")
			o.Rebuild.Run = "morning"
			o.State, o.Failed, o.Fixed = Broken, at(t, when), true
		}
	}
	inUse := func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown.InUse = &v1beta1.InUsePolicy{Jobs: true} }
	waited := func(o *Observed) {
		o.Postponed = &v1beta1.Transition{Operation: "Teardown", Nominal: "2026-11-30T20:00", Message: "in use", Until: Micro(at(t, "2026-11-30 21:30"))}
	}
	return map[string]decideCase{
		"nothing is due":    {now: "2026-11-30 12:00", want: Rest, again: "2026-11-30 20:00", seen: func(o *Observed) { o.Since = at(t, "2026-11-30 09:00") }},
		"a teardown is due": {now: "2026-11-30 20:00", want: Request, due: "Teardown 2026-11-30T20:00", results: []string{"Rebuild Superseded"}},
		"once":              {now: "2026-11-30 20:01", want: Record, results: []string{"Rebuild Superseded"}, seen: func(o *Observed) { o.Teardown = done(t, "2026-11-30 20:00", "Requested") }, again: "2026-12-01 08:00"},
		"a clock that was set back": {now: "2026-11-30 20:30", want: Rest, again: "2026-12-01 08:00", seen: func(o *Observed) {
			o.Teardown = done(t, "2026-12-01 20:00", "Requested")
			o.Rebuild = done(t, "2026-12-01 08:00", "Requested")
		}},
		"late, within the deadline":         {now: "2026-11-30 20:59", want: Request, due: "Teardown 2026-11-30T20:00"},
		"late, beyond the deadline":         {now: "2026-11-30 21:01", want: Record, results: []string{"Teardown Missed"}, again: "2026-12-01 08:00"},
		"off for a weekend":                 {now: "2026-12-07 06:00", want: Record, results: []string{"Teardown Missed", "Rebuild Superseded"}, seen: func(o *Observed) { o.Since = at(t, "2026-12-04 07:00") }},
		"a rebuild until the next teardown": {now: "2026-12-07 19:59", want: Request, due: "Rebuild 2026-12-07T08:00", results: []string{"Teardown Superseded"}, seen: func(o *Observed) { o.Since = at(t, "2026-12-04 12:00") }},
		"a longer deadline":                 {now: "2026-11-30 22:59", want: Request, spec: startingDeadline(3 * time.Hour)},
		"no deadline for what is down":      {now: "2026-11-30 19:59", want: Request, spec: startingDeadline(time.Minute), seen: state(Down)},
		"teardown left out": {
			now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Unchanged"}, seen: state(Up),
			spec: func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown = nil },
		},
		"teardown left out, and a rebuild failed earlier": {
			now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Skipped"}, seen: state(Broken),
			spec: func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown = nil },
		},
		"teardown left out, and the first attempt failed": {
			now: "2026-11-30 08:35", want: Request, seen: failedAt("2026-11-30 08:30"),
			spec: func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown = nil },
		},
		"too late to recreate": {
			now: "2026-11-30 09:01", want: Record, results: []string{"Rebuild Missed"}, spec: recreates, seen: state(Up),
		},
		"too late to replace what may serve": {
			now: "2026-11-30 15:00", want: Record, results: []string{"Rebuild Missed"}, spec: recreates, seen: state(Broken),
		},
		"never too late to create":         {now: "2026-11-30 15:00", want: Request, spec: recreates, seen: state(Down)},
		"a failed recreation is retried":   {now: "2026-11-30 08:35", want: Request, spec: recreates, seen: failedAt("2026-11-30 08:30")},
		"but not after a fix hours later":  {now: "2026-11-30 15:00", want: Rest, spec: recreates, seen: failedAt("2026-11-30 08:30")},
		"a short hold delays a recreation": {now: "2026-11-30 08:00", want: Postpone, spec: recreates, seen: hold("2026-11-30 08:45")},
		"a freeze skips a recreation": {
			now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Skipped"}, spec: recreates, seen: hold("2026-11-30 12:00"),
		},
		"and so does a hold without an end": {
			now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Skipped"}, spec: recreates, seen: forever(false),
		},
		"once, with jitter across the creation": {now: "2026-11-30 20:30", want: Rest, seen: func(o *Observed) {
			o.Since, o.Pace.Jitter = at(t, "2026-11-30 20:05"), 10*time.Minute
			o.State, o.Teardown = Up, done(t, "2026-11-30 20:00", "Requested")
		}},
		"a hold that begins later": {now: "2026-11-30 20:00", want: Request, seen: func(o *Observed) {
			o.Holds = []Hold{{From: at(t, "2026-11-30 20:01"), Until: Forever}}
		}},
		"held, and a later hold follows": {now: "2026-11-30 20:00", want: Postpone, again: "2026-11-30 23:00", seen: func(o *Observed) {
			o.Holds = []Hold{{From: at(t, "2026-11-30 22:00"), Until: at(t, "2026-11-30 23:00")}, {Until: at(t, "2026-11-30 22:00")}}
		}},
		"missed, then a planned hold": {now: "2026-12-01 07:50", want: Record, results: []string{"Teardown Missed"}, seen: func(o *Observed) {
			o.Holds = []Hold{{From: at(t, "2026-12-01 07:20"), Until: at(t, "2026-12-01 07:45")}}
		}},
		"before the plan came":   {now: "2026-11-30 20:30", want: Rest, again: "2026-12-01 08:00", seen: func(o *Observed) { o.Since = at(t, "2026-11-30 20:10") }},
		"both at once":           {now: "2026-11-30 20:00", want: Request, due: "Rebuild 2026-11-30T20:00", results: []string{"Teardown Superseded"}, spec: func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "0 20 * * 1" }},
		"held":                   {now: "2026-11-30 20:00", want: Postpone, due: "Teardown 2026-11-30T20:00", seen: hold("2026-11-30 22:00"), again: "2026-11-30 22:00", says: "hold demo: a demo"},
		"held into the next day": {now: "2026-11-30 20:00", want: Record, results: []string{"Teardown Skipped", "Rebuild Superseded"}, seen: hold("2026-12-01 09:00"), again: "2026-12-01 08:00"},
		"after a hold":           {now: "2026-11-30 22:30", want: Request, due: "Teardown 2026-11-30T20:00", seen: hold("2026-11-30 22:00")},
		"after a hold that was deleted": {now: "2026-11-30 21:30", want: Request, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) {
			o.Postponed = &v1beta1.Transition{Operation: "Teardown", Nominal: "2026-11-30T20:00", Until: Micro(at(t, "2026-11-30 23:00"))}
		}},
		"a hold in the past":                     {now: "2026-11-30 20:00", want: Request, due: "Teardown 2026-11-30T20:00", seen: hold("2026-11-30 19:00")},
		"held without an end":                    {now: "2026-11-30 20:00", want: Postpone, due: "Teardown 2026-11-30T20:00", again: "2026-12-01 08:00", says: "hold demo: a demo", seen: forever(false)},
		"held without an end, until the rebuild": {now: "2026-12-01 08:00", want: Record, results: []string{"Rebuild Unchanged", "Teardown Superseded"}, seen: func(o *Observed) { forever(false)(o); o.State = Up }},
		"held without an end, and down":          {now: "2026-12-01 08:00", want: Request, due: "Rebuild 2026-12-01T08:00", seen: func(o *Observed) { forever(false)(o); o.State = Down }},
		"all automatic runs held, and down":      {now: "2026-12-01 08:00", want: Postpone, due: "Rebuild 2026-12-01T08:00", again: "2026-12-01 20:00", says: "hold demo: a demo", seen: func(o *Observed) { forever(true)(o); o.State = Down }},
		"a hold of what is down":                 {now: "2026-12-01 08:00", want: Request, due: "Rebuild 2026-12-01T08:00", seen: func(o *Observed) { hold("2026-12-01 12:00")(o); o.State = Down }},
		"behind another run":                     {now: "2026-11-30 20:00", want: Postpone, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) { o.Busy = &Busy{Run: "by-hand", Started: true} }, says: "run by-hand is active"},
		"after another run": {now: "2026-11-30 23:00", want: Request, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) {
			o.Postponed = &v1beta1.Transition{Operation: "Teardown", Nominal: "2026-11-30T20:00", Until: Micro(at(t, "2026-11-30 23:10"))}
		}},
		"missed, then a run by hand":   {now: "2026-12-01 07:30", want: Record, results: []string{"Teardown Missed"}, seen: func(o *Observed) { o.Busy = &Busy{Run: "by-hand"} }},
		"missed, and no run is active": {now: "2026-12-01 07:50", want: Record, results: []string{"Teardown Missed"}},
		"missed, then held": {now: "2026-12-01 07:30", want: Record, results: []string{"Teardown Missed"}, seen: func(o *Observed) {
			o.Holds = []Hold{{Name: "demo", Created: at(t, "2026-12-01 07:20"), Until: at(t, "2026-12-01 07:45")}}
		}},
		"missed, then held and let go": {now: "2026-12-01 07:50", want: Record, results: []string{"Teardown Missed"}, seen: func(o *Observed) {
			o.Holds = []Hold{{Name: "demo", Created: at(t, "2026-12-01 07:20"), Until: at(t, "2026-12-01 07:45")}}
		}},
		"held by two, one after the other": {now: "2026-11-30 23:50", want: Request, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) {
			o.Holds = []Hold{
				{Name: "b", Created: at(t, "2026-11-30 21:50"), Until: at(t, "2026-11-30 23:30")},
				{Name: "a", Created: at(t, "2026-11-30 19:00"), Until: at(t, "2026-11-30 22:00")},
			}
		}},
		"its own run, after a crash": {now: "2026-11-30 20:01", want: Record, results: []string{"Teardown Requested", "Rebuild Superseded"}, seen: func(o *Observed) {
			o.Busy = &Busy{Run: "x", Ours: true, Operation: "Teardown", Nominal: "2026-11-30T20:00"}
		}},
		"a run whose time is over": {now: "2026-12-01 08:00", want: Withdraw, due: "Rebuild 2026-12-01T08:00", seen: func(o *Observed) {
			o.Busy = &Busy{Run: "x", Ours: true, Operation: "Teardown", Nominal: "2026-11-30T20:00"}
			o.Teardown = done(t, "2026-11-30 20:00", "Requested")
		}},
		"down already":               {now: "2026-11-30 20:00", want: Record, results: []string{"Teardown Unchanged", "Rebuild Superseded"}, seen: state(Down)},
		"up already":                 {now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Unchanged"}, seen: state(Up)},
		"broken":                     {now: "2026-11-30 08:00", want: Request, due: "Rebuild 2026-11-30T08:00", seen: state(Broken)},
		"the clock was a year ahead": {now: "2026-11-30 20:00", want: Request, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) { o.Teardown = done(t, "2027-11-30 20:00", "Requested") }},
		"the clock was an hour ahead": {now: "2026-11-30 20:00", want: Rest, again: "2026-12-01 08:00", seen: func(o *Observed) {
			o.Teardown, o.Rebuild = done(t, "2026-11-30 20:30", "Requested"), done(t, "2026-11-30 08:00", "Requested")
		}},
		"perhaps elsewhere":    {now: "2026-11-30 08:00", want: Locate, due: "Rebuild 2026-11-30T08:00", seen: func(o *Observed) { o.State, o.Unlocated = Down, true }},
		"elsewhere":            {now: "2026-11-30 08:00", want: Record, results: []string{"Rebuild Skipped"}, seen: func(o *Observed) { o.State, o.Elsewhere = Down, "plan b serves" }},
		"elsewhere, torn down": {now: "2026-11-30 20:00", want: Request, due: "Teardown 2026-11-30T20:00", seen: func(o *Observed) { o.Unlocated = true }},
		"rebuilt every night":  {now: "2026-11-30 08:00", want: Request, due: "Rebuild 2026-11-30T08:00", seen: state(Up), spec: recreates},
		"perhaps in use":       {now: "2026-11-30 20:00", want: Look, due: "Teardown 2026-11-30T20:00", spec: inUse},
		"in use":               {now: "2026-11-30 20:00", want: Postpone, due: "Teardown 2026-11-30T20:00", spec: inUse, seen: func(o *Observed) { o.Use = &Use{"Job ci/build runs"} }, again: "2026-11-30 20:15", says: "in use: Job ci/build runs"},
		"not in use":           {now: "2026-11-30 20:00", want: Request, due: "Teardown 2026-11-30T20:00", spec: inUse, seen: func(o *Observed) { o.Use = &Use{} }},
		"in use for too long": {now: "2026-11-30 23:00", want: Request, due: "Teardown 2026-11-30T20:00", spec: inUse, seen: func(o *Observed) {
			o.Use = &Use{"Job ci/build runs"}
			o.Postponed = &v1beta1.Transition{Operation: "Teardown", Nominal: "2026-11-30T20:00", Until: Micro(at(t, "2026-11-30 23:00"))}
		}},
		"in use, looked at once more": {now: "2026-11-30 21:30", want: Look, due: "Teardown 2026-11-30T20:00", spec: inUse, says: "in use", seen: waited},
		"in use, and late by that": {now: "2026-11-30 21:30", want: Postpone, due: "Teardown 2026-11-30T20:00", spec: inUse, again: "2026-11-30 21:45", seen: func(o *Observed) {
			waited(o)
			o.Use = &Use{"Job ci/build runs"}
		}},
		"not in use any more": {now: "2026-11-30 21:30", want: Request, due: "Teardown 2026-11-30T20:00", spec: inUse, seen: func(o *Observed) {
			waited(o)
			o.Use = &Use{}
		}},
		"in use, near the end": {now: "2026-11-30 22:50", want: Postpone, due: "Teardown 2026-11-30T20:00", spec: inUse, again: "2026-11-30 23:00", seen: func(o *Observed) {
			waited(o)
			o.Postponed.Until = Micro(at(t, "2026-11-30 22:50"))
			o.Use = &Use{"Job ci/build runs"}
		}},
		"notice":          {now: "2026-11-30 19:50", want: Notify, due: "Teardown 2026-11-30T20:00", again: "2026-11-30 20:00", says: "(in 10m)", spec: noticed, seen: func(o *Observed) { o.Since = at(t, "2026-11-30 09:00") }},
		"notice, given":   {now: "2026-11-30 19:50", want: Rest, again: "2026-11-30 20:00", spec: noticed, seen: func(o *Observed) { o.Notified, o.Since = "2026-11-30T20:00", at(t, "2026-11-30 09:00") }},
		"notice, not yet": {now: "2026-11-30 12:00", want: Rest, again: "2026-11-30 19:45", spec: noticed, seen: func(o *Observed) { o.Since = at(t, "2026-11-30 09:00") }},
		"ready by": {now: "2026-11-30 07:25", want: Request, due: "Rebuild 2026-11-30T08:00", spec: func(s *v1beta1.RecoveryScheduleSpec) {
			s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 8 * * 1-5", Margin: within(5 * time.Minute)}
		}, seen: func(o *Observed) { o.Pace.Expected, o.State = 30*time.Minute, Down }},
		"ready by, once": {now: "2026-11-30 07:40", want: Rest, again: "2026-11-30 20:00", spec: func(s *v1beta1.RecoveryScheduleSpec) {
			s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 8 * * 1-5"}
		}, seen: func(o *Observed) {
			o.Pace.Expected, o.Rebuild = 15*time.Minute, done(t, "2026-11-30 08:00", "Requested")
			o.Teardown = done(t, "2026-11-27 20:00", "Requested")
		}},
	}
}

func startingDeadline(d time.Duration) func(*v1beta1.RecoveryScheduleSpec) {
	return func(s *v1beta1.RecoveryScheduleSpec) { s.StartingDeadline = within(d) }
}

// recreates lets each rebuild delete the cluster first.
func recreates(s *v1beta1.RecoveryScheduleSpec) { s.Teardown, s.Rebuild.Replace = nil, true }

func noticed(s *v1beta1.RecoveryScheduleSpec) { s.Teardown.Notice = within(15 * time.Minute) }

func TestDecide(t *testing.T) {
	for name, test := range decideCases(t) {
		t.Run(name, func(t *testing.T) {
			spec := office()
			if test.spec != nil {
				test.spec(spec)
			}
			seen := Observed{Now: at(t, test.now), Since: at(t, test.now).Add(-13 * time.Hour)}
			if test.seen != nil {
				test.seen(&seen)
			}
			d := compiled(t, spec, nil).Decide(seen)
			if d.Action != test.want {
				t.Errorf("%s, want %s", d.Action, test.want)
			}
			if got := string(d.Due.Operation) + " " + d.Due.Nominal.String(); test.due != "" && got != test.due {
				t.Errorf("due %s, want %s", got, test.due)
			}
			if test.results != nil {
				sameResults(t, d.Handled, test.results)
			}
			if test.again != "" && !d.Again.Equal(at(t, test.again)) {
				t.Errorf("again at %s, want %s", d.Again, test.again)
			}
			message := d.Message
			if d.Postponed != nil {
				message += d.Postponed.Message
			}
			if !strings.Contains(message, test.says) {
				t.Errorf("says %q, want %q", message, test.says)
			}
		})
	}
}

func sameResults(t *testing.T, got map[v1beta1.Direction]Handled, want []string) {
	t.Helper()
	left := map[string]bool{}
	for _, w := range want {
		left[w] = true
	}
	for direction, results := range got {
		key := string(direction) + " " + string(results.Outcome)
		if !left[key] {
			t.Errorf("%s: %s (%s)", direction, results.Outcome, results.Message)
		}
		delete(left, key)
	}
	for w := range left {
		t.Errorf("not: %s", w)
	}
}

// TestHolidays checks that a holiday skips a rebuild, and that a teardown is skipped while the
// calendar is unknown.
func TestHolidays(t *testing.T) {
	holidays, err := calendar.Parse([]byte(strings.Join([]string{
		"BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Example//EN", "BEGIN:VEVENT", "UID:1", "DTSTAMP:20200101T000000Z",
		"DTSTART;VALUE=DATE:20201208", "RRULE:FREQ=YEARLY", "SUMMARY:Immacolata", "END:VEVENT", "END:VCALENDAR", "",
	}, "\r\n")))
	if err != nil {
		t.Fatal(err)
	}
	spec := office()
	spec.Calendar = &v1beta1.ExceptionCalendar{ExceptConfigMapRef: &v1beta1.ConfigMapKeyReference{Name: "x", Key: "y"}}
	table := compiled(t, spec, holidays)
	d := table.Decide(Observed{Now: at(t, "2026-12-08 08:00"), Since: at(t, "2026-12-08 07:00")})
	if d.Action != Record || d.Handled["Rebuild"].Outcome != v1beta1.OutcomeSkipped || d.Handled["Rebuild"].Message != "calendar: Immacolata" {
		t.Errorf("%s %+v", d.Action, d.Handled)
	}
	if d = table.Decide(Observed{Now: at(t, "2026-12-08 20:00"), Since: at(t, "2026-12-08 19:00")}); d.Action != Request {
		t.Errorf("the teardown on a holiday: %s", d.Action)
	}
	spec.Calendar.Skips = []v1beta1.Direction{"Teardown"}
	table = compiled(t, spec, silent{})
	if d = table.Decide(Observed{Now: at(t, "2026-12-08 20:00"), Since: at(t, "2026-12-08 19:00")}); d.Action != Record || d.Handled["Teardown"].Outcome != v1beta1.OutcomeSkipped {
		t.Errorf("a teardown with a calendar that cannot be read: %s", d.Action)
	}
	if d = table.Decide(Observed{Now: at(t, "2026-12-08 08:00"), Since: at(t, "2026-12-08 07:00")}); d.Action != Request {
		t.Errorf("a rebuild with a calendar that cannot be read: %s", d.Action)
	}
}

// silent is a calendar that cannot be read.
type silent struct{}

func (silent) Covering(time.Time, *time.Location) (calendar.Entry, bool, error) {
	return calendar.Entry{}, false, errUnreadable
}
