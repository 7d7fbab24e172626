//go:build real

package stories

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// jump is a change of a time zone's offset from UTC.
type jump struct {
	at     time.Time
	offset time.Duration
}

// writeZone writes a time zone file (RFC 8536, version 1) for $ZONEINFO. Before the jumps, its offset is 0.
func writeZone(t *testing.T, name string, jumps ...jump) {
	t.Helper()
	var b bytes.Buffer
	b.WriteString("TZif\x00" + strings.Repeat("\x00", 15))
	put := func(v any) {
		if err := binary.Write(&b, binary.BigEndian, v); err != nil {
			t.Fatal(err)
		}
	}
	names := "CRF\x00"
	for _, count := range []int{0, 0, 0, len(jumps), len(jumps) + 1, len(names)} {
		put(uint32(count))
	}
	for _, j := range jumps {
		put(int32(j.at.Unix()))
	}
	for i := range jumps {
		put(uint8(i + 1))
	}
	for _, j := range append([]jump{{}}, jumps...) {
		put(int32(j.offset / time.Second))
		put([2]uint8{0, 0}) // no daylight saving time, the first name
	}
	b.WriteString(names)
	file := filepath.Join(os.Getenv("ZONEINFO"), name)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
}

// TestScheduleThroughDST lets schedules delete and rebuild a cluster. Their time zones jump forward by half a day, over
// the time of the run, which must start at the jump. The jump back must not start a run.
func TestScheduleThroughDST(t *testing.T) {
	mostlyWaits(t)
	s := newStory(t, "nightly", map[string]string{"state/a.yaml": oneConfigMap}, "")
	calendar := &v1beta1.ExceptionCalendar{ExceptConfigMapRef: holidays(t)}
	const inTheGap, afterTheGap = 6 * time.Hour, 18 * time.Hour
	through := func(t *testing.T, zone string, want v1beta1.Operation, teardown, rebuild time.Duration) (*v1beta1.RecoverySchedule, *v1beta1.RecoveryRun) {
		c := managementClient(t)
		var forward, back time.Time
		schedule := createSchedule(t, c, s.name, func(schedule *v1beta1.RecoverySchedule, next time.Time) {
			forward, back = next, next.Add(10*time.Second)
			schedule.Spec = timetable(s.name, next.Add(teardown), next.Add(rebuild))
			schedule.Spec.Calendar, schedule.Spec.TimeZone = calendar, zone
			writeZone(t, schedule.Spec.TimeZone, jump{forward, 12 * time.Hour}, jump{back, 0})
		})
		run := await(t, nextOf(t, c, schedule, nil).Name, "its end", finished)
		if run.Spec.Operation != want || !succeeded(run) || !run.Spec.Schedule.Due.Time.Equal(forward) {
			t.Fatalf("the run is %+v, with the failure %+v; want a %s that is due at %s", run.Spec, run.Status.Failure, want, forward)
		}
		await(t, run.Name, "the schedule to record its result", func(r *v1beta1.RecoveryRun) bool { return len(r.Finalizers) == 0 })
		noMore(t, c, schedule, back.Add(10*time.Second), 1)
		return schedule, run
	}

	// The API server refuses an invented time zone, so the test overwrites the rules of two real ones.
	s.step(t, "the evening", func(t *testing.T, _ *story) {
		through(t, "Antarctica/Troll", v1beta1.OperationTeardown, inTheGap, afterTheGap)
	})
	s.step(t, "the morning", func(t *testing.T, s *story) {
		schedule, run := through(t, "Antarctica/Vostok", v1beta1.OperationRebuild, afterTheGap, inTheGap)
		if run.Status.Verification == nil {
			t.Errorf("run %s is not verified", run.Name)
		}
		checkSchedules(t, schedule.Name, s.name)
	})
	box.must(t, "teardown", s.name, "--confirm", s.name, "--override=holds", "--reason", "the test is over")
}

// createSchedule creates a schedule that fill makes for the next full minute, and deletes it at the end of the test.
// A schedule ignores the times before its creation, so a creation that was too slow is repeated for the minute after.
func createSchedule(t *testing.T, c client.Client, name string, fill func(schedule *v1beta1.RecoverySchedule, next time.Time)) *v1beta1.RecoverySchedule {
	t.Helper()
	for {
		next := time.Now().UTC().Truncate(time.Minute).Add(time.Minute)
		schedule := &v1beta1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: name + "-"}}
		fill(schedule, next)
		check(t, c.Create(t.Context(), schedule))
		if schedule.CreationTimestamp.Time.Before(next) {
			t.Cleanup(func() { check(t, client.IgnoreNotFound(c.Delete(context.WithoutCancel(t.Context()), schedule))) })
			return schedule
		}
		check(t, c.Delete(t.Context(), schedule))
	}
}

// timetable returns daily times for a plan, in UTC and without a notice.
func timetable(plan string, teardown, rebuild time.Time) v1beta1.RecoveryScheduleSpec {
	return v1beta1.RecoveryScheduleSpec{
		PlanRef:  &v1beta1.PlanReference{Name: plan},
		TimeZone: "UTC",
		Teardown: &v1beta1.TeardownTimes{Cron: daily(teardown), Notice: &v1beta1.Duration{}},
		Rebuild:  &v1beta1.RebuildTimes{Cron: daily(rebuild)},
	}
}

// evening lets a schedule delete the cluster of a plan, and returns the run when it has finished.
func evening(t *testing.T, plan string) *v1beta1.RecoveryRun {
	t.Helper()
	return scheduled(t, plan, 0, 6*time.Hour, 1)[0]
}

// morning lets a schedule want the cluster of a plan up, and returns its first runs when they have finished.
func morning(t *testing.T, plan string, count int) []*v1beta1.RecoveryRun {
	t.Helper()
	return scheduled(t, plan, 6*time.Hour, 0, count)
}

// scheduled returns the first runs of a daily schedule, whose times are relative to the next full minute, when they have finished.
func scheduled(t *testing.T, plan string, teardown, rebuild time.Duration, count int) (runs []*v1beta1.RecoveryRun) {
	t.Helper()
	c := managementClient(t)
	schedule := createSchedule(t, c, plan, func(schedule *v1beta1.RecoverySchedule, next time.Time) {
		schedule.Spec = timetable(plan, next.Add(teardown), next.Add(rebuild))
	})
	for range count { // nextOf waits for less time than a schedule does after an ordinary failure
		runs = append(runs, await(t, nextOf(t, c, schedule, runs).Name, "its end", finished))
	}
	if err := c.Delete(t.Context(), schedule); err != nil {
		t.Fatal(err)
	}
	return runs
}

// daily returns a cron expression for a time of day.
func daily(at time.Time) v1beta1.CronExpression {
	return v1beta1.CronExpression(fmt.Sprintf("%d %d * * *", at.Minute(), at.Hour()))
}

// holidays creates a calendar with a holiday that is not today.
func holidays(t *testing.T) *v1beta1.ConfigMapKeyReference {
	t.Helper()
	held := &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: "holidays"},
		Data: map[string]string{"test.ics": "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Example//EN\r\nBEGIN:VEVENT\r\nUID:1\r\nDTSTAMP:20200101T000000Z\r\n" +
			"DTSTART;VALUE=DATE:20200101\r\nSUMMARY:New Year\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"},
	}
	_, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().ConfigMaps("default").Create(t.Context(), held, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return &v1beta1.ConfigMapKeyReference{Name: held.Name, Key: "test.ics"}
}

// nextOf waits for a run of the schedule that is not in known.
func nextOf(t *testing.T, c client.WithWatch, schedule *v1beta1.RecoverySchedule, known []*v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	events, err := c.Watch(ctx, &v1beta1.RecoveryRunList{}, client.InNamespace(schedule.Namespace))
	if err != nil {
		t.Fatal(err)
	}
	defer events.Stop()
	for e := range events.ResultChan() {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		if ok && run.Spec.Schedule != nil && run.Spec.Schedule.UID == schedule.UID &&
			!slices.ContainsFunc(known, func(k *v1beta1.RecoveryRun) bool { return k.Name == run.Name }) {
			return run
		}
	}
	now := &v1beta1.RecoverySchedule{}
	_ = c.Get(t.Context(), client.ObjectKeyFromObject(schedule), now)
	t.Fatalf("the schedule requested no run after %d; status: %+v", len(known), now.Status)
	return nil
}

// noMore checks that the schedule starts no further runs until a given time.
func noMore(t *testing.T, c client.WithWatch, schedule *v1beta1.RecoverySchedule, until time.Time, want int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), max(time.Until(until), 10*time.Second)) // the last run may have ended late
	defer cancel()
	events, err := c.Watch(ctx, &v1beta1.RecoveryRunList{}, client.InNamespace(schedule.Namespace))
	if err != nil {
		t.Fatal(err)
	}
	defer events.Stop()
	seen := map[string]bool{}
	for e := range events.ResultChan() {
		if run, ok := e.Object.(*v1beta1.RecoveryRun); ok && run.Spec.Schedule != nil && run.Spec.Schedule.UID == schedule.UID {
			seen[run.Name] = true
		}
	}
	if len(seen) != want {
		t.Errorf("%d runs of the schedule, want %d: %v", len(seen), want, seen)
	}
}

// checkSchedules checks the commands for a schedule, and for its plan.
func checkSchedules(t *testing.T, schedule, name string) {
	t.Helper()
	var listed v1beta1.RecoverySchedule
	if err := json.Unmarshal([]byte(box.must(t, "get", "schedules", schedule, "-o", "json").stdout), &listed); err != nil {
		t.Fatal(err)
	}
	s := listed.Status
	if s.NextTeardown == nil || s.NextRebuild == nil || s.PlanCount != 1 {
		t.Errorf("status %+v", s)
	}
	var record v1beta1.ClusterRecord
	if err := managementClient(t).Get(t.Context(), client.ObjectKey{Namespace: listed.Namespace, Name: name}, &record); err != nil {
		t.Fatal(err)
	}
	rebuilt := func(t v1beta1.Transition) bool {
		return t.Operation == v1beta1.DirectionRebuild && t.Outcome == v1beta1.OutcomeRequested
	}
	remembers := func(e v1beta1.ScheduleRecord) bool {
		return e.Name == schedule && slices.ContainsFunc(e.Transitions, rebuilt)
	}
	if !slices.ContainsFunc(record.Status.Schedules, remembers) {
		t.Errorf("the record has %+v", record.Status)
	}
	out := box.must(t, "schedule", "simulate", schedule, "--days", "2").stdout
	if !strings.Contains(out, "Teardown") || !strings.Contains(out, "Rebuild") {
		t.Errorf("simulated: %s", out)
	}
	box.must(t, "snooze", name, "--for", "1h", "--reason", "a demo")
	if r := box.run(t, "snooze", name, "--for", "400h", "--reason", "a demo"); r.code != 2 || !strings.Contains(r.stderr, "12h") {
		t.Errorf("a snooze beyond the limit: %d %s", r.code, r.stderr)
	}
	box.run(t, "snooze", "--cancel", name).says(t, 0, "is no longer snoozed", "hold/"+name+"-snooze-")
	if r := box.run(t, "wake", name); r.code != 0 || !strings.Contains(r.stderr, "is already running") {
		t.Errorf("wake of a cluster that is up: %d %s", r.code, r.stderr)
	}
}
