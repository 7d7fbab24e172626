package runmetrics

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

type cached struct {
	client.Reader
	runs  []v1beta1.RecoveryRun
	plans []v1beta1.RecoveryPlan
}

func (c cached) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if plans, ok := list.(*v1beta1.RecoveryPlanList); ok {
		plans.Items = c.plans
		return nil
	}
	list.(*v1beta1.RecoveryRunList).Items = c.runs
	return nil
}

func TestAwaitingApproval(t *testing.T) {
	run := func(name string, approval *v1beta1.ApprovalRecord) v1beta1.RecoveryRun {
		r := v1beta1.RecoveryRun{Namespace: "fleet", Name: name}
		r.Spec.PlanRef.Name, r.Status.Approval = "prod", approval
		r.Spec.Proposal = &v1beta1.Proposal{Name: "watch"}
		return r
	}
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(New(cached{runs: []v1beta1.RecoveryRun{
		run("automatic", nil), run("waiting", &v1beta1.ApprovalRecord{Digest: "a"}), run("approved", &v1beta1.ApprovalRecord{ApprovedAt: recovery.Micro(time.Now())}),
	}}))
	families, err := registry.Gather()
	if err != nil || len(families) != 1 {
		t.Fatalf("%v, %v", families, err)
	}
	got := ""
	for _, m := range families[0].GetMetric() {
		for _, label := range m.GetLabel() {
			got += label.GetName() + "=" + label.GetValue() + " "
		}
		got += fmt.Sprint(m.GetGauge().GetValue())
	}
	if want := "namespace=fleet plan=prod policy=watch run=waiting 1"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestLostWrites(t *testing.T) {
	for want, last := range map[string]v1beta1.LastRun{
		"":     {Proves: true},
		"0":    {Proves: true, Restored: true, LostWrites: &metav1.Duration{}},
		"5400": {Proves: true, Restored: true, LostWrites: &metav1.Duration{Duration: 90 * time.Minute}},
		"+Inf": {Proves: true, Restored: true},
	} {
		plan := v1beta1.RecoveryPlan{Status: v1beta1.RecoveryPlanStatus{LastRuns: []v1beta1.LastRun{last}}}
		registry := prometheus.NewPedanticRegistry()
		registry.MustRegister(New(cached{plans: []v1beta1.RecoveryPlan{plan}}))
		families, err := registry.Gather()
		got := ""
		for _, family := range families {
			got += fmt.Sprint(family.GetMetric()[0].GetGauge().GetValue())
		}
		if err != nil || got != want {
			t.Errorf("%+v: got %q, %v, want %q", last, got, err, want)
		}
	}
}
