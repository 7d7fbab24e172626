package repo

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

// TestSimulateLiveSchedule simulates a schedule of the management cluster with its plans and holds, from now on.
func TestSimulateLiveSchedule(t *testing.T) {
	noon := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	schedule := &v1beta1.RecoverySchedule{Namespace: "fleet", Name: "office"}
	schedule.Spec = v1beta1.RecoveryScheduleSpec{
		PlanSelector: &metav1.LabelSelector{},
		Teardown:     &v1beta1.TeardownTimes{Cron: "0 11 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
	}
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	hold := &v1beta1.Hold{Namespace: "fleet", Name: "stop", Spec: v1beta1.HoldSpec{Reason: "audit"}}
	foreign := hold.DeepCopy()
	foreign.Spec.PlanRef = &v1beta1.PlanReference{Name: "qa"}
	waits := &v1beta1.ClusterRecord{ObjectMeta: plan.ObjectMeta}
	waits.Status.Schedules = []v1beta1.ScheduleRecord{{Name: "office", Transitions: []v1beta1.Transition{{
		Operation: v1beta1.DirectionTeardown, Nominal: noon.Format(time.DateOnly) + "T11:00", Outcome: v1beta1.OutcomePostponed,
		Until: metav1.NewMicroTime(noon.Add(time.Hour)), Message: "in use: Job ci/build",
	}}}}
	for says, objects := range map[string][]client.Object{
		"2 operations, ":                       {schedule, plan, foreign},
		"dev   (no teardown)  hold fleet/stop": {schedule, plan, hold},
		"delayed (in use: Job ci/build)":       {schedule, waits, plan},
		"spec.planSelector of schedule office": {schedule},
	} {
		var out strings.Builder
		term, o := cli.Env{Out: &out, Err: &out}, &simulateOptions{days: 1, skipped: true}
		in, err := simulation.ReadCluster(t.Context(), fakeapi.Management(t, interceptor.Funcs{}, objects...), client.ObjectKeyFromObject(schedule))
		if err != nil {
			t.Fatal(err)
		}
		all, err := o.compile(term, in)
		if err == nil {
			err = o.simulate(term, all, noon)
		}
		if err != nil || !strings.Contains(out.String(), says) {
			t.Errorf("want %q: %v\n%s", says, err, out.String())
		}
	}
}
