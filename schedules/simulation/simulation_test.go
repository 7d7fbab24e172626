package simulation

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// compiled returns a schedule of the plan dev.
func compiled(t *testing.T, spec *v1beta1.RecoveryScheduleSpec) Schedule {
	t.Helper()
	spec.PlanRef = &v1beta1.PlanReference{Name: "dev"}
	in := Input{Schedules: []v1beta1.RecoverySchedule{{Spec: *spec}}}
	all, err := in.Compile(t.Errorf)
	if err != nil {
		t.Fatal(err)
	}
	return all[0]
}

func run(t *testing.T, span Span, all ...Schedule) *Result {
	t.Helper()
	r, err := Run(all, span)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func days(zone *time.Location, year int, month time.Month, day, n int) Span {
	from := time.Date(year, month, day, 0, 0, 0, 0, zone)
	return Span{From: from, Until: from.AddDate(0, 0, n)}
}

func office(zone string) *v1beta1.RecoveryScheduleSpec {
	return &v1beta1.RecoveryScheduleSpec{
		TimeZone: zone, Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * 1-5"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * 1-5"},
	}
}

// listed returns one line for each transition. Skipped ones are in parentheses.
func listed(r *Result) string {
	var lines []string
	for _, t := range r.Transitions {
		line := fmt.Sprintf("%s %s %s", t.Time.Format("02T15:04"), t.Plan, t.Operation)
		if t.Skipped != "" {
			line = "(" + line + ")"
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// TestOneRunForEachDay simulates a year of daily teardowns in zones with unusual clock changes.
// Each nominal day must have one run, and both instants and local times must increase.
func TestOneRunForEachDay(t *testing.T) {
	for zone, year := range map[string]int{
		"Europe/Rome": 2026, "America/New_York": 2026, "Africa/Cairo": 2026, "Asia/Beirut": 2026, "Australia/Lord_Howe": 2026,
		"America/Sao_Paulo": 2018, "Pacific/Apia": 2011,
	} {
		for _, expression := range []v1beta1.CronExpression{"30 0 * * *", "30 1 * * *", "15 2 * * *", "0 12 * * *", "30 23 * * *"} {
			s := compiled(t, &v1beta1.RecoveryScheduleSpec{TimeZone: zone, Teardown: &v1beta1.TeardownTimes{Cron: expression}})
			r := run(t, days(s.Timetable.Zone(), year, 1, 1, 365), s)
			if len(r.Transitions) != 365 {
				t.Errorf("%s in %s: %d transitions in a year", expression, zone, len(r.Transitions))
			}
			seen := map[string]bool{}
			for i, now := range r.Transitions {
				day := now.Nominal[:len("2026-01-01")]
				if now.Skipped != "" || seen[day] {
					t.Errorf("%s in %s: %s runs twice or not at all: %+v", expression, zone, day, now)
				}
				seen[day] = true
				if i > 0 && (!now.Time.After(r.Transitions[i-1].Time) || now.Nominal <= r.Transitions[i-1].Nominal) {
					t.Errorf("%s in %s: %s follows on %s", expression, zone, now.Nominal, r.Transitions[i-1].Nominal)
				}
			}
		}
	}
}

func TestReasonsOfClockChanges(t *testing.T) {
	s := compiled(t, &v1beta1.RecoveryScheduleSpec{TimeZone: "Europe/Rome", Rebuild: &v1beta1.RebuildTimes{Cron: "30 2 * * *"}})
	for day, says := range map[time.Time]string{
		time.Date(2026, 3, 29, 0, 0, 0, 0, s.Timetable.Zone()):  "does not exist in Europe/Rome",
		time.Date(2026, 10, 25, 0, 0, 0, 0, s.Timetable.Zone()): "exists twice in Europe/Rome",
	} {
		r := run(t, Span{From: day, Until: day.AddDate(0, 0, 1)}, s)
		if len(r.Transitions) != 1 || !strings.Contains(r.Transitions[0].Reason, says) {
			t.Errorf("%s: %+v, want it to say %q", day.Format(time.DateOnly), r.Transitions, says)
		}
	}
}

// TestNoTimeToBeDown checks that a teardown is skipped when the cluster could not be back in time.
func TestNoTimeToBeDown(t *testing.T) {
	spec := office("UTC")
	spec.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 8 * * 1-5"}
	s := compiled(t, spec)
	s.Plans[0].Pace.Expected = 13 * time.Hour
	got := run(t, days(time.UTC, 2026, 12, 3, 2), s) // Thursday and Friday
	if want := "03T18:55 dev Rebuild\n(03T20:00 dev Teardown)\n04T20:00 dev Teardown"; listed(got) != want {
		t.Errorf("%s\nwant\n%s", listed(got), want)
	}
	if says := got.Transitions[1].Skipped; !strings.Contains(says, "takes about 13h5m with") || !strings.Contains(says, "2026-12-04 08:00") {
		t.Error(says)
	}
}

// TestRunRefuses checks that a simulation that would be incomplete is an error.
func TestRunRefuses(t *testing.T) {
	s := compiled(t, &v1beta1.RecoveryScheduleSpec{Teardown: &v1beta1.TeardownTimes{Cron: "* * * * *"}})
	if _, err := Run([]Schedule{s}, days(time.UTC, 2026, 1, 1, 3660)); err == nil || !strings.Contains(err.Error(), "simulate fewer days") {
		t.Errorf("got %v", err)
	}
}

// TestDelays checks that a teardown waits for the end of a hold or a postponement, or is skipped when the rebuild is due by then.
func TestDelays(t *testing.T) {
	at := func(day, hour int) time.Time { return time.Date(2026, 12, day, hour, 0, 0, 0, time.UTC) }
	postponed := func(nominal string, until time.Time) *v1beta1.Transition {
		return &v1beta1.Transition{Operation: "Teardown", Nominal: nominal, Until: metav1.NewMicroTime(until), Message: "in use"}
	}
	const morning, evening = "02T08:00 dev Rebuild\n", "02T20:00 dev Teardown"
	for name, test := range map[string]struct {
		hold      schedules.Hold
		postponed *v1beta1.Transition
		want      string
	}{
		"a snooze":                 {hold: schedules.Hold{Until: at(2, 22)}, want: morning + "02T22:00 dev Teardown"},
		"held for the night":       {hold: schedules.Hold{Until: at(3, 8)}, want: morning + "(" + evening + ")"},
		"held without an end":      {hold: schedules.Hold{Until: schedules.Forever}, want: morning + "(" + evening + ")"},
		"automatic runs are held":  {hold: schedules.Hold{Until: at(2, 12), Automatic: true}, want: "02T12:00 dev Rebuild\n" + evening},
		"in use":                   {postponed: postponed("2026-12-01T20:00", at(1, 22)), want: "01T22:00 dev Teardown\n" + morning + evening},
		"in use until the morning": {postponed: postponed("2026-12-01T20:00", at(2, 8)), want: "(01T20:00 dev Teardown)\n" + morning + evening},
		"in use on another day":    {postponed: postponed("2026-11-30T20:00", at(1, 22)), want: morning + evening},
		"no longer in use":         {postponed: postponed("2026-12-01T20:00", at(1, 20)), want: morning + evening},
	} {
		s := compiled(t, office("UTC"))
		s.Plans[0].Holds, s.Plans[0].Postponed = []schedules.Hold{test.hold}, test.postponed
		if got := listed(run(t, Span{From: at(1, 21), Until: at(3, 0)}, s)); got != test.want {
			t.Errorf("%s:\n%s\nwant\n%s", name, got, test.want)
		}
	}
}
