package controller

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// TestOldRunsLeaveTheCache has a plan with many finished runs.
func TestOldRunsLeaveTheCache(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	for i := range 30 {
		at := metav1.NewMicroTime(w.clock.Now().Add(time.Duration(i-100) * time.Hour))
		run := &v1beta1.RecoveryRun{Namespace: namespace, Name: fmt.Sprintf("run-%02d", i)}
		run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationDrill}
		w.must(w.store.Store.Create(t.Context(), run))
		run.Status.FinishedAt = &at
		w.must(w.store.Store.Status().Update(t.Context(), run))
	}
	plan := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "dev"}
	for range 2 { // the second time there is nothing left to do
		before := w.writes
		w.must(w.r.History.LabelPast(t.Context(), plan))
		left := &v1beta1.RecoveryRunList{}
		w.must(w.store.Store.List(t.Context(), left, queue.Present()))
		if len(left.Items) != 10 || left.Items[0].Name != "run-20" {
			t.Errorf("%d runs are cached after %d writes", len(left.Items), w.writes-before)
		}
	}
}
