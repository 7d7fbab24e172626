package history

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// TestRecoveryTimeOfAPlan checks the text that kubectl and refloat get show.
func TestRecoveryTimeOfAPlan(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev"}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(plan).WithStatusSubresource(plan).Build()
	start := time.Date(2026, 11, 30, 7, 0, 0, 0, time.UTC)
	end := recovery.Micro(start.Add(time.Hour))
	run := &v1beta1.RecoveryRun{
		Spec:   v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild},
		Status: v1beta1.RecoveryRunStatus{StartedAt: recovery.Micro(start), RecoveredAt: end, FinishedAt: end, Pinned: &v1beta1.PinnedInputs{}},
	}
	store := &Store{Access: &access.Access{Client: c, Reader: c}}
	if err := store.InformPlan(t.Context(), recovery.Observation{Plan: plan, Run: run, Now: end.Time}); err != nil {
		t.Fatal(err)
	}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(plan), plan); err != nil {
		t.Fatal(err)
	}
	if got := plan.Status.LastRun.RecoveryTime; got != "1h" {
		t.Errorf("recovery time %q", got)
	}
}
