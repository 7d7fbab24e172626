package history

import (
	"fmt"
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
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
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
	if got := plan.Status.LastRun().RecoveryTime.Duration; got != time.Hour {
		t.Errorf("recovery time %q", got)
	}
}

// TestLastProof checks that the last proof is kept after runs that prove nothing.
func TestLastProof(t *testing.T) {
	var status v1beta1.RecoveryPlanStatus
	for _, step := range []struct {
		operation v1beta1.Operation
		failure   *v1beta1.Failure
		want      string
	}{
		{v1beta1.OperationTeardown, nil, "Teardown Succeeded false;"},
		{v1beta1.OperationDrill, nil, "Drill Succeeded true;"},
		{v1beta1.OperationRebuild, &v1beta1.Failure{}, "Rebuild Failed false;Drill Succeeded true;"},
		{v1beta1.OperationTeardown, nil, "Teardown Succeeded false;Drill Succeeded true;"},
		{v1beta1.OperationFailover, nil, "Failover Succeeded false;Drill Succeeded true;"},
		{v1beta1.OperationRebuild, nil, "Rebuild Succeeded true;"},
		{v1beta1.OperationDrill, &v1beta1.Failure{Reason: v1beta1.ReasonCancelled}, "Drill Interrupted false;Rebuild Succeeded true;"},
		{v1beta1.OperationDrill, &v1beta1.Failure{}, "Drill Failed false;Rebuild Succeeded true;"},
		{v1beta1.OperationTeardown, nil, "Teardown Succeeded false;Drill Failed false;Rebuild Succeeded true;"},
		{v1beta1.OperationDrill, &v1beta1.Failure{Reason: v1beta1.ReasonCancelled}, "Drill Interrupted false;Drill Failed false;Rebuild Succeeded true;"},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: step.operation}}
		run.Status = v1beta1.RecoveryRunStatus{FinishedAt: &metav1.MicroTime{}, Pinned: &v1beta1.PinnedInputs{}, Failure: step.failure}
		insertRun(&status, 0, summaryOf(run))
		got := ""
		for _, last := range status.LastRuns {
			got += fmt.Sprintf("%s %s %t;", last.Operation, last.Result, last.Proves)
		}
		if got != step.want {
			t.Errorf("got %q, want %q", got, step.want)
		}
	}
}
