package request

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

func weekdays() (*v1beta1.RecoveryPlan, *v1beta1.RecoverySchedule) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev"
	return plan, &v1beta1.RecoverySchedule{Namespace: "fleet", Name: "night", Spec: v1beta1.RecoveryScheduleSpec{
		PlanSelector: &metav1.LabelSelector{},
		Teardown:     &v1beta1.TeardownTimes{Cron: "Mon-Fri 20:00"}, Rebuild: &v1beta1.RebuildTimes{ReadyBy: "Mon-Fri 8:00"},
	}}
}

func TestKeepAwake(t *testing.T) {
	plan, schedule := weekdays()
	for now, want := range map[time.Time]string{
		time.Date(2026, 12, 5, 10, 0, 0, 0, time.UTC): "cluster dev stays up until Dec 5 12:00 UTC", // a Saturday
		time.Date(2026, 12, 7, 7, 0, 0, 0, time.UTC):  "cluster dev stays up until Dec 7 20:00 UTC",
		time.Date(2026, 12, 7, 19, 0, 0, 0, time.UTC): "cluster dev stays up until Dec 7 21:00 UTC",
	} {
		if got, err := KeepAwake(t.Context(), management(t, schedule.DeepCopy()), now, now.Add(2*time.Hour), "woken", plan); got != want || err != nil {
			t.Errorf("at %s: %q, %v; want %q", now, got, err, want)
		}
	}
}

func TestKeepAwakeDoesNotShortenTheLifeOfARunningCluster(t *testing.T) {
	plan, schedule := weekdays()
	c := management(t, schedule, &clusterv1.Cluster{Namespace: "fleet", Name: "dev"})
	saturday := time.Date(2026, 12, 5, 10, 0, 0, 0, time.UTC)
	got, err := KeepAwake(t.Context(), c, saturday, saturday.Add(2*time.Hour), "woken", plan)
	if got != "cluster dev stays up until Dec 7 20:00 UTC" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
}

func TestKeepAwakeDoesNotShortenTheLifeOfAnUnknownCluster(t *testing.T) {
	plan, schedule := weekdays()
	plan.Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{Name: "elsewhere"}
	saturday := time.Date(2026, 12, 5, 10, 0, 0, 0, time.UTC)
	got, err := KeepAwake(t.Context(), management(t, schedule), saturday, saturday.Add(2*time.Hour), "woken", plan)
	if got != "cluster dev stays up until Dec 7 20:00 UTC" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
}

func TestSleep(t *testing.T) {
	plan, schedule := weekdays()
	friday := time.Date(2026, 12, 4, 15, 0, 0, 0, time.UTC)
	run, message, err := Sleep(t.Context(), management(t, schedule), friday, "", plan)
	if err != nil || !schedules.IsSleep(run) || message != "cluster dev sleeps until Dec 7 08:00 UTC. To start it: refloat wake dev -n fleet" {
		t.Errorf("%+v, %q, %v", run, message, err)
	}
}

func TestSleepAndTimedWakeNeedATeardown(t *testing.T) {
	for name, change := range map[string]func(*v1beta1.RecoveryScheduleSpec){
		"no teardown":  func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown = nil },
		"suspended":    func(s *v1beta1.RecoveryScheduleSpec) { s.Suspend = true },
		"another plan": func(s *v1beta1.RecoveryScheduleSpec) { s.PlanSelector.MatchLabels = map[string]string{"tier": "qa"} },
	} {
		plan, schedule := weekdays()
		change(&schedule.Spec)
		c := management(t, schedule)
		_, _, slept := Sleep(t.Context(), c, evening, "", plan)
		_, woke := KeepAwake(t.Context(), c, evening, evening.Add(time.Hour), "woken", plan)
		_, kept := KeepAsleep(t.Context(), c, evening, evening.Add(time.Hour), "asleep", plan)
		for _, err := range []error{slept, woke, kept} {
			if _, refused := errors.AsType[RefusedError](err); !refused {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

// asDana is a client whose user is dana.
type asDana struct{ client.Client }

func (c asDana) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	if review, ok := o.(*unstructured.Unstructured); ok {
		return unstructured.SetNestedField(review.Object, "dana", "status", "userInfo", "username")
	}
	return c.Client.Create(ctx, o, options...)
}

func holdBy(user, prefix string, until time.Time) *v1beta1.Hold {
	hold := timedHold(planNamed("dev"), prefix, until, "busy")
	hold.Name, hold.Annotations = prefix+user, map[string]string{keys.AnnotationChangedBy: user}
	return hold
}

func TestSleepForReplacesTheEarlierTime(t *testing.T) {
	plan, schedule := weekdays()
	c, thursday := asDana{management(t, schedule)}, time.Date(2026, 12, 3, 15, 0, 0, 0, time.UTC)
	for _, test := range []struct {
		length time.Duration
		until  string
	}{{24 * time.Hour, "Dec 4 15:00"}, {7 * time.Hour, "Dec 4 08:00"}, {2 * time.Hour, "Dec 3 17:00"}} {
		got, err := KeepAsleep(t.Context(), c, thursday, thursday.Add(test.length), "asleep", plan)
		if holds := countHolds(t, c); err != nil || !strings.Contains(got, "sleeps until "+test.until) || holds != 1 {
			t.Errorf("%q, %v, %d holds; want %s", got, err, holds, test.until)
		}
	}
}

func TestSleepAfterAnEarlyRebuild(t *testing.T) {
	plan, schedule := weekdays()
	ready := time.Date(2026, 12, 3, 8, 0, 0, 0, time.UTC)
	record := &v1beta1.ClusterRecord{Namespace: "fleet", Name: "dev"}
	record.Status.Schedules = []v1beta1.ScheduleRecord{{Name: "night", Transitions: []v1beta1.Transition{{
		Operation: v1beta1.DirectionRebuild, Nominal: "2026-12-03T08:00", At: metav1.NewMicroTime(ready), Outcome: v1beta1.OutcomeRequested,
	}}}}
	c, now := management(t, schedule, record), ready.Add(-time.Hour)
	if _, got, err := Sleep(t.Context(), c, now, "", plan); err != nil || !strings.Contains(got, "until Dec 4 08:00") {
		t.Errorf("without --for: %q, %v", got, err)
	}
	if got, err := KeepAsleep(t.Context(), c, now, now.Add(20*time.Minute), "asleep", plan); err != nil || !strings.Contains(got, "until Dec 3 08:01") {
		t.Errorf("with --for: %q, %v", got, err)
	}
}

func TestHoldsEndWithTheResultOfASleep(t *testing.T) {
	ended := new(metav1.NewMicroTime(evening))
	late := v1beta1.RecoveryRunStatus{FinishedAt: ended, Failure: &v1beta1.Failure{}}
	late.Previous, late.Deletion.RequestedAt = &v1beta1.Incarnation{}, ended
	for name, test := range map[string]struct {
		status  v1beta1.RecoveryRunStatus
		deleted string
	}{
		"unfinished": {},
		"too late":   {status: late},
		"succeeded":  {v1beta1.RecoveryRunStatus{FinishedAt: ended}, "dev-snooze-dana"},
		"refused":    {v1beta1.RecoveryRunStatus{FinishedAt: ended, Failure: &v1beta1.Failure{Reason: v1beta1.ReasonWouldLose}}, "dev-sleep-dana"},
	} {
		t.Run(name, func(t *testing.T) {
			run := &v1beta1.RecoveryRun{Namespace: "fleet", Name: "dev-sleep-1", Status: test.status}
			run.Spec.Operation, run.Spec.PlanRef.Name, run.Spec.RequestedBy = v1beta1.OperationTeardown, "dev", "dana"
			var holds []client.Object
			for _, user := range []string{"dana", "otto"} {
				for _, prefix := range []string{"dev-snooze-", "dev-sleep-", "dev-"} {
					holds = append(holds, holdBy(user, prefix, evening.Add(time.Hour)))
				}
			}
			c := asDana{management(t, append(holds, run)...)}
			if err := EndHolds(t.Context(), c, run); err != nil {
				t.Fatal(err)
			}
			for _, hold := range holds {
				err := c.Get(t.Context(), client.ObjectKeyFromObject(hold), hold)
				if want := hold.GetName() == test.deleted; (err != nil) != want {
					t.Errorf("hold %s: %v; want deleted: %t", hold.GetName(), err, want)
				}
			}
		})
	}
}

func TestSnoozeDeletesOwnOldHolds(t *testing.T) {
	plan, schedule := weekdays()
	old, recent := evening.AddDate(0, 0, -8), evening.AddDate(0, 0, -1)
	c := asDana{management(t, schedule,
		holdBy("dana", "dev-snooze-", old), holdBy("dana", "dev-wake-", recent), holdBy("dana", "dev-", old), holdBy("otto", "dev-snooze-", old))}
	if _, err := Snooze(t.Context(), c, evening, evening.Add(time.Hour), "release", plan); err != nil || countHolds(t, c) != 4 {
		t.Errorf("%d holds: %v", countHolds(t, c), err)
	}
}
