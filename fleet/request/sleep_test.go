package request

import (
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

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
		for _, err := range []error{slept, woke} {
			if _, refused := errors.AsType[RefusedError](err); !refused {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}
