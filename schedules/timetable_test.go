package schedules

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var errUnreadable = errors.New("it cannot be read")

// TestBadSchedules checks the error for each kind of invalid schedule.
func TestBadSchedules(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryScheduleSpec)
		says   string
	}{
		"zone":                 {func(s *v1beta1.RecoveryScheduleSpec) { s.TimeZone = "Europe/Roma" }, `spec.timeZone: time zone "Europe/Roma" is unknown; use an IANA name such as Europe/Rome, or UTC`},
		"zone in cron":         {func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown.Cron = "TZ=UTC 0 8 * * *" }, `spec.teardown.cron: cron "TZ=UTC 0 8 * * *" contains a time zone; set spec.timeZone instead`},
		"six fields":           {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "0 0 8 * * *" }, `spec.rebuild.cron: cron "0 0 8 * * *" has six fields; want five: minute hour day-of-month month day-of-week`},
		"30 February":          {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "0 8 30 2 *" }, `never fires`},
		"same minute":          {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "0  20 * * 1-5" }, `teardown and rebuild are at the same time`},
		"same minutes":         {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "00 20 * * mon-fri" }, `teardown and rebuild are at the same time`},
		"ready when torn down": {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: "0 20 * * 1-5"} }, `teardown.cron and rebuild.readyBy are at the same time`},
		"both":                 {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.ReadyBy = "0 8 * * *" }, `spec.rebuild: set either cron (when to start) or readyBy`},
		"no plan":              {func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef = nil }, `set either planRef or planSelector`},
		"nothing":              {func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown, s.Rebuild = nil, nil }, `set at least one of`},
		"drill cron":           {func(s *v1beta1.RecoveryScheduleSpec) { s.Drill = &v1beta1.DrillTimes{Cron: "0 3 30 2 *"} }, `spec.drill.cron: `},
		"empty calendar":       {func(s *v1beta1.RecoveryScheduleSpec) { s.Calendar = &v1beta1.ExceptionCalendar{} }, `spec.calendar: set either exceptConfigMapRef or url`},
	} {
		spec := office()
		test.change(spec)
		if _, err := Compile(spec, nil); err == nil || !strings.Contains(err.Error(), test.says) {
			t.Errorf("%s: %v, want %s", name, err, test.says)
		}
	}
}

func TestExpected(t *testing.T) {
	minutes := func(n ...int) (all []metav1.Duration) {
		for _, m := range n {
			all = append(all, metav1.Duration{Duration: time.Duration(m) * time.Minute})
		}
		return all
	}
	table := compiled(t, office(), nil)
	for _, test := range []struct {
		history   []metav1.Duration
		objective time.Duration
		want      time.Duration
	}{
		{nil, 0, 30 * time.Minute},
		{nil, 10 * time.Minute, 10 * time.Minute},
		{minutes(5), 10 * time.Minute, 5 * time.Minute},
		{minutes(1, 2, 3, 4, 5, 6, 7, 8, 9, 10), 0, 9 * time.Minute},
		{append(minutes(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1), minutes(99, 99, 99)...), 0, time.Minute}, // only the latest 20 count
	} {
		if got := table.Expected(test.history, test.objective); got != test.want {
			t.Errorf("%v: %s, want %s", test.history, got, test.want)
		}
	}
}

// TestRunName checks that each scheduled time has one valid name.
func TestRunName(t *testing.T) {
	table := compiled(t, office(), nil)
	due, ok := table.NextOf(v1beta1.DirectionTeardown, at(t, "2026-11-30 12:00"), Pace{})
	if !ok {
		t.Fatal("nothing is due")
	}
	name := RunName("uid", "dev-eu", due, 1)
	if !strings.HasPrefix(name, "dev-eu-teardown-20261130t2000-") || name != RunName("uid", "dev-eu", due, 1) {
		t.Error(name)
	}
	for other, got := range map[string]string{
		"schedule": RunName("other", "dev-eu", due, 1), "plan": RunName("uid", "dev-us", due, 1), "attempt": RunName("uid", "dev-eu", due, 2),
	} {
		if got == name {
			t.Errorf("another %s has the same name", other)
		}
	}
	if long := RunName("uid", strings.Repeat("a.", 126), due, 1); len(long) > 253-20 {
		t.Errorf("%d characters", len(long))
	}
}

// TestHistory checks that waiting for the user does not count as recovery time, and that failovers
// are left out.
func TestHistory(t *testing.T) {
	begun := at(t, "2026-11-30 08:00")
	after := func(m int) metav1.MicroTime { return metav1.NewMicroTime(begun.Add(time.Duration(m) * time.Minute)) }
	run := func(operation v1beta1.Operation, recovered int, phases ...v1beta1.PhaseRecord) v1beta1.RecoveryRun {
		start, done := after(0), after(recovered)
		return v1beta1.RecoveryRun{
			Spec:   v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: operation},
			Status: v1beta1.RecoveryRunStatus{StartedAt: &start, RecoveredAt: &done, FinishedAt: &done, Phases: phases},
		}
	}
	agreed := after(1210)
	runs := []v1beta1.RecoveryRun{
		run(v1beta1.OperationRebuild, 1230, v1beta1.PhaseRecord{Name: v1beta1.PhaseApproval, StartedAt: after(10), FinishedAt: &agreed}),
		run(v1beta1.OperationRebuild, 100, v1beta1.PhaseRecord{Name: v1beta1.PhaseTeardown, StartedAt: after(10), Paused: &metav1.Duration{Duration: time.Hour}}),
		run(v1beta1.OperationDrill, 20, v1beta1.PhaseRecord{Name: v1beta1.PhaseCleanup, StartedAt: after(21), Paused: &metav1.Duration{Duration: time.Hour}}),
		run(v1beta1.OperationFailover, 10), run(v1beta1.OperationTeardown, 5),
	}
	entry := &v1beta1.ScheduleRecord{}
	for _, left := range [][]v1beta1.RecoveryRun{runs, runs, nil} { // each run counts once, and still when it is gone
		RecordRuns(entry, "dev", left, begun.Add(24*time.Hour), false)
		if want := []metav1.Duration{{Duration: 30 * time.Minute}, {Duration: 40 * time.Minute}, {Duration: 20 * time.Minute}}; !slices.Equal(entry.RecoveryTimes, want) {
			t.Errorf("got %v, want %v", entry.RecoveryTimes, want)
		}
	}
}

// TestDowntime checks that the time without a cluster counts once, also after a run whose clock was a year ahead.
func TestDowntime(t *testing.T) {
	run := func(operation v1beta1.Operation, when string) v1beta1.RecoveryRun {
		done := Micro(at(t, when))
		return v1beta1.RecoveryRun{
			Spec:   v1beta1.RecoveryRunSpec{Operation: operation, Schedule: &v1beta1.ScheduledTime{Name: "office"}},
			Status: v1beta1.RecoveryRunStatus{StartedAt: &done, FinishedAt: &done},
		}
	}
	runs := []v1beta1.RecoveryRun{run("Rebuild", "2027-11-30 08:00"), run("Teardown", "2026-11-30 20:00"), run("Rebuild", "2026-12-01 08:00")}
	entry := &v1beta1.ScheduleRecord{Name: "office"}
	RecordRuns(entry, "dev", runs[:1], at(t, "2027-11-30 08:00"), false)
	RecordRuns(entry, "dev", runs[:1], at(t, "2026-11-30 09:00"), false)
	for _, want := range []time.Duration{12 * time.Hour, 0} {
		if got := RecordRuns(entry, "dev", runs, at(t, "2026-12-01 09:00"), false).Downtime; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}

	// A user puts the cluster to sleep and wakes it. That night counts for one schedule.
	evening, woken := run("Teardown", "2026-12-01 20:00"), run("Rebuild", "2026-12-02 06:00")
	evening.Spec.Schedule, woken.Spec.Schedule = nil, nil
	for entry, want := range map[*v1beta1.ScheduleRecord]time.Duration{entry: 22 * time.Hour, {Name: "drills"}: 0} {
		RecordRuns(entry, "dev", []v1beta1.RecoveryRun{evening, woken}, at(t, "2026-12-02 09:00"), entry.Name == "office")
		if entry.Saved.Duration != want {
			t.Errorf("schedule %s has saved %s, want %s", entry.Name, entry.Saved.Duration, want)
		}
	}
}

// TestFoldRunsOnce covers the night in which an hour repeats.
func TestFoldRunsOnce(t *testing.T) {
	spec := office()
	spec.Teardown.Cron, spec.Rebuild = "30 2 * * *", nil
	table := compiled(t, spec, nil)
	seen := Observed{Since: at(t, "2026-10-24 12:00")}
	var requests []string
	for now := seen.Since; now.Before(at(t, "2026-10-26 12:00")); now = now.Add(time.Minute) {
		seen.Now = now
		for d := table.Decide(seen); d.Action == Request; d = table.Decide(seen) {
			requests = append(requests, d.Due.Nominal.String())
			seen.Record(d.Requested("x", now).Record())
		}
	}
	if got := strings.Join(requests, " "); got != "2026-10-25T02:30 2026-10-26T02:30" {
		t.Error(got)
	}
}

func TestDigestCoversOnlyTimes(t *testing.T) {
	spec := office()
	digest := Digest(spec)
	spec.Priority, spec.Suspend, spec.Jitter = 7, true, &v1beta1.Duration{Duration: time.Minute}
	if Digest(spec) != digest {
		t.Error("fields without times change the digest")
	}
	spec.Teardown.Cron = "0 22 * * *"
	if Digest(spec) == digest {
		t.Error("another teardown does not change the digest")
	}
}
