package request

import (
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestSnoozeInTheQueue checks that a snooze applies to a queued teardown, and not to the next
// one.
func TestSnoozeInTheQueue(t *testing.T) {
	due := time.Date(2026, 11, 30, 20, 0, 0, 0, time.UTC)
	plan := &v1alpha1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev"}}
	schedule := &v1alpha1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "night", UID: "night"}}
	schedule.Spec.PlanRef, schedule.Spec.Teardown = &v1alpha1.PlanReference{Name: "dev"}, &v1alpha1.TeardownTimes{Cron: "0 20 * * *"}
	queued := &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "waits"}}
	queued.Spec = v1alpha1.RecoveryRunSpec{
		PlanRef: v1alpha1.PlanReference{Name: "dev"}, Operation: v1alpha1.OperationTeardown,
		Schedule: &v1alpha1.ScheduledTime{Name: "night", UID: "night", Due: metav1.NewMicroTime(due)},
	}
	for name, test := range map[string]struct {
		objects []client.Object
		want    time.Time
	}{
		"in the queue": {[]client.Object{schedule, queued}, due},
		"not ordered":  {[]client.Object{schedule}, due.AddDate(0, 0, 1)},
	} {
		done, err := Snooze(t.Context(), management(t, test.objects...), due.Add(time.Hour), due.Add(2*time.Hour), "release", plan)
		if err != nil || !done[0].Teardown.Due.Equal(test.want) {
			t.Errorf("%s: %+v, %v; want %s", name, done, err, test.want)
		}
	}
}

func management(t *testing.T, objects ...client.Object) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), clusterv1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	return fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).Build()
}
