package observe

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/schedules"
)

// TestStaleScheduleDecidesNothing checks that the cache can only leave a run in the queue. It neither starts nor withdraws one.
func TestStaleScheduleDecidesNothing(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	type change func(*v1beta1.RecoverySchedule)
	holding := func(edit change) client.Client {
		s := &v1beta1.RecoverySchedule{Name: "nightly", UID: "first", Generation: 1}
		s.Spec.PlanRef = &v1beta1.PlanReference{Name: "dev"}
		edit(s)
		return fake.NewClientBuilder().WithScheme(scheme).WithObjects(s).Build()
	}
	same := func(*v1beta1.RecoverySchedule) {}
	suspended := func(s *v1beta1.RecoverySchedule) { s.Spec.Suspend, s.Generation = true, 2 }
	deleting := func(s *v1beta1.RecoverySchedule) {
		s.DeletionTimestamp, s.Finalizers = new(metav1.Now()), []string{metav1.FinalizerDeleteDependents}
	}
	for name, test := range map[string]struct {
		cached, live change
		behind, want string
	}{
		"unchanged":                   {cached: same, live: same},
		"suspended":                   {cached: same, live: suspended, want: "is suspended"},
		"resumed":                     {cached: suspended, live: same},
		"resumed, far in the queue":   {cached: suspended, live: same, behind: "another run"},
		"suspended, far in the queue": {cached: same, live: suspended, behind: "another run"},
		"being deleted":               {cached: same, live: deleting, want: "was deleted"},
		"deleted":                     {cached: same, live: func(s *v1beta1.RecoverySchedule) { s.Name = "other" }, want: "was deleted"},
		"created again":               {cached: same, live: func(s *v1beta1.RecoverySchedule) { s.UID = "second" }, want: "was deleted"},
	} {
		r := &Observer{Access: &access.Access{Client: holding(test.cached), Reader: holding(test.live)}}
		o := &recovery.Observation{Run: &v1beta1.RecoveryRun{}, Plan: &v1beta1.RecoveryPlan{Name: "dev"}, Behind: test.behind}
		o.Run.Spec.Schedule = &v1beta1.ScheduledTime{Name: "nightly", UID: "first"}
		schedule, err := r.scheduleOf(t.Context(), o)
		if got := schedules.Unwanted(o.Run.Spec.Schedule, schedule, o.Plan); err != nil || got != test.want {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, test.want)
		}
	}
}

// TestSleepNeedsASchedule checks what keeps a developer with kubectl from deleting a cluster that is always up.
func TestSleepNeedsASchedule(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	night := &v1beta1.RecoverySchedule{Name: "nightly"}
	night.Spec.PlanRef, night.Spec.Teardown = &v1beta1.PlanReference{Name: "dev"}, &v1beta1.TeardownTimes{Cron: "20:00"}
	invalid := night.DeepCopy()
	invalid.Name, invalid.Spec.PlanRef.Name = "invalid", "qa"
	invalid.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionReady, Reason: v1beta1.ReasonInvalid}}
	r := &Observer{Access: &access.Access{Reader: fake.NewClientBuilder().WithScheme(scheme).WithObjects(night, invalid).Build()}}
	for _, test := range []struct {
		plan, verb string
		refused    bool
	}{{"dev", "sleep", false}, {"prod", "sleep", true}, {"qa", "sleep", true}, {"prod", "teardown", false}} {
		run := &v1beta1.RecoveryRun{Name: test.plan + "-" + test.verb + "-x7k2p"}
		run.Spec.PlanRef.Name, run.Spec.Operation = test.plan, v1beta1.OperationTeardown
		o := &recovery.Observation{Run: run, Plan: &v1beta1.RecoveryPlan{Name: test.plan}}
		if err := r.schedule(t.Context(), o); err != nil || (o.Unwanted != "") != test.refused {
			t.Errorf("%s: %q, %v", run.Name, o.Unwanted, err)
		}
	}
}

func TestSnoozeStopsAScheduledTeardownUpToItsLimit(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	due := time.Date(2026, 12, 4, 20, 0, 0, 0, time.UTC)
	night := &v1beta1.RecoverySchedule{Name: "nightly"}
	night.Spec.Teardown = &v1beta1.TeardownTimes{Cron: "20:00"}
	hold := func(name, plan, prefix string) *v1beta1.Hold {
		until := metav1.NewTime(due.AddDate(0, 0, 7))
		return &v1beta1.Hold{Name: name, GenerateName: prefix, Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: plan}, Until: &until}}
	}
	holds := []v1beta1.Hold{*hold("snooze", "dev", "dev-snooze-"), *hold("audit", "dev", "dev-"), *hold("other", "qa", "qa-snooze-")}
	r := &Observer{Access: &access.Access{Reader: fake.NewClientBuilder().WithScheme(scheme).WithObjects(night).Build()}}
	for _, test := range []struct {
		schedule string
		late     time.Duration
		left     int
	}{{"nightly", 12*time.Hour - time.Second, 3}, {"nightly", 12 * time.Hour, 2}, {"deleted", 13 * time.Hour, 3}} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationTeardown,
			Schedule: &v1beta1.ScheduledTime{Name: test.schedule, Due: metav1.NewMicroTime(due)},
		}}
		o := &recovery.Observation{Now: due.Add(test.late), Run: run, Holds: slices.Clone(holds)}
		if err := r.holds(t.Context(), o, "dev", nil); err != nil || len(o.Holds) != test.left {
			t.Errorf("%+v: %d holds, %v", test, len(o.Holds), err)
		}
	}
}
