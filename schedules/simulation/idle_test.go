package simulation

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestNothingToDo checks that a teardown of a cluster that is already down is listed but creates no
// run.
func TestNothingToDo(t *testing.T) {
	spec := office("UTC")
	from := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	spec.Blackouts = []v1alpha1.Blackout{{From: metav1.NewTime(from), Until: metav1.NewTime(from.Add(12 * time.Hour)), Reason: "audit"}}
	r := run(t, Options{Span: days(time.UTC, 2026, 12, 1, 2)}, compiled(t, "office", spec, "dev"))
	if r.Transitions[1].idle {
		t.Errorf("the state at the start is unknown: %+v", r.Transitions[1])
	}
	r = run(t, Options{Span: days(time.UTC, 2026, 11, 30, 3)}, compiled(t, "office", spec, "dev"))
	var idle []string
	for _, now := range r.Transitions {
		if now.idle {
			idle = append(idle, now.Nominal+" "+now.Reason)
		}
	}
	if len(idle) != 1 || !strings.HasPrefix(idle[0], "2026-12-01T20:00 ") || !strings.Contains(idle[0], "; already down") {
		t.Errorf("%q", idle)
	}
	other := compiled(t, "other", office("UTC"), "dev")
	for _, now := range run(t, Options{Span: days(time.UTC, 2026, 11, 30, 3)}, compiled(t, "office", spec, "dev"), other).Transitions {
		if now.idle {
			t.Errorf("the other schedule acts between: %+v", now)
		}
	}
}

// TestOneWayIsNeverIdle uses schedules with only one operation. They never count as idle, because
// the opposite operation may happen elsewhere.
func TestOneWayIsNeverIdle(t *testing.T) {
	for _, spec := range []*v1alpha1.RecoveryScheduleSpec{
		{Teardown: &v1alpha1.TeardownTimes{Cron: "0 20 * * *"}}, {Rebuild: &v1alpha1.RebuildTimes{Cron: "0 8 * * *"}},
	} {
		for _, now := range run(t, Options{Span: days(time.UTC, 2026, 11, 30, 3)}, compiled(t, "s", spec, "dev")).Transitions {
			if now.idle || strings.Contains(now.Reason, "; already ") {
				t.Errorf("%+v", now)
			}
		}
	}
}

// TestOnceReadyBy checks that a one-time rebuild also starts earlier.
func TestOnceReadyBy(t *testing.T) {
	spec := office("UTC")
	spec.Rebuild = &v1alpha1.RebuildTimes{ReadyBy: "0 8 * * 1-5"}
	spec.Once = []v1alpha1.OneOff{{At: metav1.Date(2026, 12, 5, 10, 0, 0, 0, time.UTC), Operation: v1alpha1.DirectionRebuild}}
	r := run(t, Options{Span: days(time.UTC, 2026, 12, 5, 1)}, compiled(t, "office", spec, "dev"))
	if want := "once, ready by 2026-12-05T10:00 (starts 15m early)"; len(r.Transitions) != 1 || r.Transitions[0].Reason != want {
		t.Errorf("%+v, want %q", r.Transitions, want)
	}
}

// TestOnePlanIsOneAtATime checks that runs of one plan never overlap, even if the rebuild is due
// before the teardown has finished.
func TestOnePlanIsOneAtATime(t *testing.T) {
	spec := &v1alpha1.RecoveryScheduleSpec{Teardown: &v1alpha1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1alpha1.RebuildTimes{Cron: "2 20 * * *"}}
	if r := run(t, Options{Span: days(time.UTC, 2026, 12, 1, 1)}, compiled(t, "short", spec, "dev")); r.Peak != 1 {
		t.Errorf("%d runs of one plan at a time", r.Peak)
	}
}

// TestPostponedBeforeTheStart checks that a time that was postponed before the start of the simulation is
// included, unless the rebuild is due by then.
func TestPostponedBeforeTheStart(t *testing.T) {
	at := func(day, hour, minute int) time.Time { return time.Date(2026, 12, day, hour, minute, 0, 0, time.UTC) }
	for name, test := range map[string]struct {
		nominal string
		until   time.Time
		want    string
	}{
		"in use":            {"2026-12-01T20:00", at(1, 21, 15), "01T21:15 dev Teardown\n02T08:00 dev Rebuild"},
		"of another time":   {"2026-11-30T20:00", at(1, 21, 15), "02T08:00 dev Rebuild"},
		"over":              {"2026-12-01T20:00", at(1, 20, 15), "02T08:00 dev Rebuild"},
		"until the morning": {"2026-12-01T20:00", at(2, 8, 0), "(01T20:00 dev Teardown)\n02T08:00 dev Rebuild"},
	} {
		s := compiled(t, "office", office("UTC"), "dev")
		s.Plans[0].Postponed = &v1alpha1.Postponement{
			Operation: v1alpha1.DirectionTeardown, Nominal: test.nominal, Until: metav1.NewMicroTime(test.until), Message: "in use: Job ci/build",
		}
		r := run(t, Options{Span: Span{From: at(1, 21, 0), Until: at(2, 12, 0)}}, s)
		if got := listed(r); got != test.want {
			t.Errorf("%s:\n%s\nwant\n%s", name, got, test.want)
		}
		if why := "delayed until 21:15 (in use: Job ci/build)"; name == "in use" && !strings.Contains(r.Transitions[0].Reason, why) {
			t.Errorf("it does not say why: %s", r.Transitions[0].Reason)
		}
	}
}
