//go:build real

package stories

import (
	"context"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestScheduleLooksForUse checks that a teardown waits while a Lease in the cluster marks it as in
// use.
func TestScheduleLooksForUse(t *testing.T) {
	mostlyWaits(t)
	const name = "in-use"
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\ndata: {a: b}\n"})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	leases := kubernetes.NewForConfigOrDie(workload(t, name)).CoordinationV1().Leases("default")
	lease := &coordinationv1.Lease{
		ObjectMeta: metav1.ObjectMeta{Name: "run-42", Labels: map[string]string{keys.LabelInUse: "true"}},
		Spec:       coordinationv1.LeaseSpec{RenewTime: ptr.To(metav1.NewMicroTime(time.Now())), LeaseDurationSeconds: ptr.To[int32](3600)},
	}
	if _, err := leases.Create(t.Context(), lease, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	c := managementClient(t)
	schedule := createSchedule(t, c, name, func(schedule *v1beta1.RecoverySchedule, next time.Time) {
		minute := &v1beta1.Duration{Duration: time.Minute}
		schedule.Spec = timetable(name, next, next.Add(12*time.Hour))
		schedule.Spec.Teardown.InUse = &v1beta1.InUsePolicy{Leases: true, Jobs: true, WritesWithin: minute, Postpone: minute}
	})
	reason := postponedFor(t, c, schedule)
	if !strings.HasPrefix(reason, "in use: Lease default/run-42 lasts until ") {
		t.Errorf("postponed because %q", reason)
	}
	if err := leases.Delete(t.Context(), lease.Name, metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	run := await(t, nextOf(t, c, schedule, nil).Name, "its end", finished)
	if run.Spec.Operation != v1beta1.OperationTeardown || run.Status.Failure != nil {
		t.Errorf("%s, %+v", run.Spec.Operation, run.Status.Failure)
	}
}

// postponedFor waits until a teardown of the schedule is delayed, and returns the reason.
func postponedFor(t *testing.T, c client.WithWatch, schedule *v1beta1.RecoverySchedule) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	events, err := c.Watch(ctx, &v1beta1.ClusterRecordList{}, client.InNamespace(schedule.Namespace))
	if err != nil {
		t.Fatal(err)
	}
	defer events.Stop()
	for e := range events.ResultChan() {
		record, ok := e.Object.(*v1beta1.ClusterRecord)
		if !ok {
			continue
		}
		for _, entry := range record.Status.Schedules {
			for _, transition := range entry.Transitions {
				if entry.Name == schedule.Name && transition.Outcome == v1beta1.OutcomePostponed {
					return transition.Message
				}
			}
		}
	}
	t.Fatal("nothing was postponed")
	return ""
}
