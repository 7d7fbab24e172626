package status

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// TestTeardownAfterAWakeThatHasEnded looks between the end of a wake and its teardown, which the jitter delays.
func TestTeardownAfterAWakeThatHasEnded(t *testing.T) {
	end := time.Date(2026, 12, 1, 22, 0, 0, 0, time.UTC)
	now, dev := end.Add(time.Second), &v1beta1.PlanReference{Name: "dev"}
	plan := v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev"
	night := v1beta1.RecoverySchedule{Namespace: "fleet", Name: "night", Spec: v1beta1.RecoveryScheduleSpec{
		PlanRef: dev, Jitter: &v1beta1.Duration{Duration: time.Hour},
		Teardown: &v1beta1.TeardownTimes{Cron: "20:00"}, Rebuild: &v1beta1.RebuildTimes{Cron: "8:00"},
	}}
	woken := v1beta1.Hold{Namespace: "fleet", GenerateName: "dev-wake-", Spec: v1beta1.HoldSpec{PlanRef: dev, Until: new(metav1.NewTime(end))}}
	in := &Objects{Plans: []v1beta1.RecoveryPlan{plan}, Schedules: []v1beta1.RecoverySchedule{night}, Holds: []v1beta1.Hold{woken}}
	c := indexOf(in, now).cluster(&plan, now)
	s := c.schedules[0]
	next, want := s.teardown(s.observe(&c, now)), end.Add(schedules.Jitter("", "dev", time.Hour))
	if !next.At.Equal(want) || len(c.Holds) > 0 {
		t.Errorf("the teardown is at %s, want %s; holds: %v", next.At, want, c.Holds)
	}
}
