package request

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSnoozeInTheQueue checks that a snooze applies to a queued teardown, and not to the next
// one.
func TestSnoozeInTheQueue(t *testing.T) {
	due := time.Date(2026, 11, 30, 20, 0, 0, 0, time.UTC)
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	schedule := &v1beta1.RecoverySchedule{Namespace: "fleet", Name: "night", UID: "night"}
	schedule.Spec.PlanRef, schedule.Spec.Teardown = &v1beta1.PlanReference{Name: "dev"}, &v1beta1.TeardownTimes{Cron: "0 20 * * *"}
	queued := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "waits"}
	queued.Spec = v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationTeardown,
		Schedule: &v1beta1.ScheduledTime{Name: "night", UID: "night", Due: metav1.NewMicroTime(due)},
	}
	for name, test := range map[string]struct {
		objects []client.Object
		want    time.Time
	}{
		"in the queue":  {[]client.Object{schedule, queued}, due},
		"not requested": {[]client.Object{schedule}, due.AddDate(0, 0, 1)},
	} {
		done, err := Snooze(t.Context(), management(t, test.objects...), due.Add(time.Hour), due.Add(2*time.Hour), "release", plan)
		if err != nil || !done[0].Teardown.Due.Equal(test.want) {
			t.Errorf("%s: %+v, %v; want %s", name, done, err, test.want)
		}
	}
}

// TestSnoozeBeforeTheControllerHasActed checks that no more is promised than the teardown that has just become due allows.
func TestSnoozeBeforeTheControllerHasActed(t *testing.T) {
	record := &v1beta1.ClusterRecord{Namespace: "fleet", Name: "dev"}
	record.Status.Schedules = []v1beta1.ScheduleRecord{{Name: nightly().Name, Since: metav1.NewMicroTime(evening)}}
	due := evening.Add(3 * time.Hour)
	for late, refused := range map[time.Duration]bool{time.Minute: true, 13 * time.Hour: false} { // the second teardown was missed
		done, err := Snooze(t.Context(), management(t, nightly(), record), due.Add(late), due.Add(26*time.Hour), "release", planNamed("dev"))
		if _, is := errors.AsType[RefusedError](err); is != refused {
			t.Errorf("%s after the time: %+v, %v", late, done, err)
		}
	}
}

// TestSnoozeAfterTheStart snoozes at 20:01, while a teardown is in progress.
func TestSnoozeAfterTheStart(t *testing.T) {
	due := evening.Add(3 * time.Hour)
	started := metav1.NewMicroTime(due)
	deleting := func(r *v1beta1.RecoveryRun) {
		r.Status.Previous = &v1beta1.Incarnation{}
		r.Status.Deletion = v1beta1.DeletionRecord{RequestedAt: &started}
	}
	const late = "too late: run first is already deleting cluster dev. To start it again afterward: refloat wake dev -n fleet"
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryRun)
		says   string
	}{
		"nothing is deleted yet": {func(*v1beta1.RecoveryRun) {}, "cluster dev is protected until Nov 30 23:00 CET"},
		"deleting":               {deleting, late},
		"a user is deleting":     {func(r *v1beta1.RecoveryRun) { deleting(r); r.Spec.Schedule = nil }, late},
		"ended":                  {func(r *v1beta1.RecoveryRun) { deleting(r); r.Status.FinishedAt = &started }, "not deleted before Dec 1 20:00 CET"},
		"draining": {func(r *v1beta1.RecoveryRun) {
			r.Status.Previous = &v1beta1.Incarnation{}
			r.Status.Deletion = v1beta1.DeletionRecord{Drain: &v1beta1.DrainRecord{}}
		}, "already draining"},
		"holds are overridden": {func(r *v1beta1.RecoveryRun) {
			r.Spec.Schedule, r.Spec.Overrides = nil, []v1beta1.Override{v1beta1.OverrideHolds}
		}, "does not stop run first"},
	} {
		run := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "first"}
		run.Spec.PlanRef.Name, run.Spec.Operation, run.Status.StartedAt = "dev", v1beta1.OperationTeardown, &started
		run.Spec.Schedule = &v1beta1.ScheduledTime{Name: "night", Due: started}
		test.change(run)
		done, err := Snooze(t.Context(), management(t, nightly(), run), due.Add(time.Minute), due.Add(3*time.Hour), "release", planNamed("dev"))
		if err != nil || !strings.Contains(done[0].Message, test.says) {
			t.Errorf("%s: %+v, %v; want %q", name, done, err, test.says)
		}
	}
}

// evening is Monday at 17:00 in Rome.
var evening = time.Date(2026, 11, 30, 17, 0, 0, 0, time.FixedZone("CET", 3600))

func planNamed(name string) *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: name}
	plan.Spec.Cluster.Name = name
	return plan
}

// nightly deletes the cluster of plan dev at 20:00 in Rome.
func nightly() *v1beta1.RecoverySchedule {
	return &v1beta1.RecoverySchedule{Namespace: "fleet", Name: "night", Spec: v1beta1.RecoveryScheduleSpec{
		PlanRef: &v1beta1.PlanReference{Name: "dev"}, TimeZone: "Europe/Rome", Teardown: &v1beta1.TeardownTimes{Cron: "20:00"},
	}}
}

func countHolds(t *testing.T, c client.Client) int {
	t.Helper()
	holds := &v1beta1.HoldList{}
	if err := c.List(t.Context(), holds); err != nil {
		t.Fatal(err)
	}
	return len(holds.Items)
}

func TestSnooze(t *testing.T) {
	for text, test := range map[string]struct {
		says  string
		holds int
	}{
		"23:00":                {"cluster dev is protected until Nov 30 23:00 CET", 2},
		"2:30":                 {"cluster dev is protected until Dec 1 02:30 CET", 2},
		"Tue 8:00":             {"cluster dev is protected until Dec 1 08:00 CET", 2},
		"2026-11-30T21:00:00Z": {"cluster dev is protected until Nov 30 22:00 CET", 2},
		"19:00":                {"no effect on the schedule: it ends Nov 30 19:00 CET, and cluster dev is not deleted before Nov 30 20:00 CET", 2},
		"20:00":                {"Choose a longer time: --for counts from now", 2},
		"Tue 8:01":             {"plan dev by at most 12h (until Dec 1 08:00 CET)", 0},
		"2026-11-30T12:00:00Z": {"is in the past", 0},
		"tonight":              {"is not a time such as 23:00", 0},
		"0 23 * * *":           {"is not a time", 0},
		"22:00, 23:00":         {"is not a time", 0},
	} {
		c := management(t, nightly())
		var done []Snoozed
		until, err := ParseUntil(text, evening)
		if err == nil {
			done, err = Snooze(t.Context(), c, evening, until, "release", planNamed("unscheduled"), planNamed("dev"))
		}
		refused, _ := errors.AsType[RefusedError](err)
		message := string(refused)
		if err == nil {
			message = done[1].Message
		}
		if holds := countHolds(t, c); !strings.Contains(message, test.says) || holds != test.holds {
			t.Errorf("until %s: %q, %v, %d holds", text, message, err, holds)
		}
	}
}

func TestUnsnooze(t *testing.T) {
	delayed := &v1beta1.ClusterRecord{Namespace: "fleet", Name: "dev"}
	delayed.Status.Schedules = []v1beta1.ScheduleRecord{{
		Name: nightly().Name, PlanUID: planNamed("dev").UID,
		Transitions: []v1beta1.Transition{{
			Operation: v1beta1.DirectionTeardown, Outcome: v1beta1.OutcomePostponed, At: metav1.NewMicroTime(evening.Add(3 * time.Hour)),
		}},
	}}
	audit := &v1beta1.Hold{
		Namespace: "fleet", Name: "dev-x7k2p", GenerateName: "dev-",
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev"}, Reason: "audit"},
	}
	for says, test := range map[string]struct {
		plan    *v1beta1.RecoveryPlan
		objects []client.Object
		later   time.Duration
		left    int
	}{
		"no longer snoozed; its next teardown is Nov 30 20:00 CET": {planNamed("dev"), []client.Object{nightly()}, 0, 1},
		"its delayed teardown is due now":                          {planNamed("dev"), []client.Object{nightly(), delayed}, 4 * time.Hour, 1},
		"hold dev-x7k2p still applies: audit":                      {planNamed("dev"), []client.Object{nightly(), audit}, 0, 2},
		"cluster other is not snoozed":                             {planNamed("other"), nil, 0, 3},
	} {
		c, now := management(t, test.objects...), evening.Add(test.later)
		if _, err := Snooze(t.Context(), c, now, now.Add(time.Hour), "release", planNamed("dev"), planNamed("dev"), planNamed("qa")); err != nil {
			t.Fatal(err)
		}
		done, err := Unsnooze(t.Context(), c, now, test.plan)
		if left := countHolds(t, c); err != nil || !strings.Contains(done[0].Message, says) || left != test.left {
			t.Errorf("%s: %+v, %v, %d holds left", says, done, err, left)
		}
	}
}

func management(t *testing.T, objects ...client.Object) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := errors.Join(v1beta1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
}
