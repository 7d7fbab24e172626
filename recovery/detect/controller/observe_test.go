package controller

import (
	"context"
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestInTheWay checks that the run for the current outage does not block the policy, even if the
// status does not name it. Other runs do.
func TestInTheWay(t *testing.T) {
	since := metav1.NewMicroTime(time.Date(2026, 12, 22, 3, 0, 0, 0, time.UTC))
	later := metav1.NewMicroTime(since.Add(time.Hour))
	proposal := func(uid string, at metav1.MicroTime) *v1beta1.Proposal {
		return &v1beta1.Proposal{Name: "prod", UID: types.UID(uid), OutageSince: at}
	}
	for name, c := range map[string]struct {
		recorded  string
		proposal  *v1beta1.Proposal
		operation v1beta1.Operation
		want      bool
	}{
		"recorded":          {recorded: "run", operation: v1beta1.OperationRebuild},
		"not recorded":      {proposal: proposal("policy-uid", since), operation: v1beta1.OperationRebuild},
		"of another outage": {proposal: proposal("policy-uid", later), operation: v1beta1.OperationRebuild, want: true},
		"of another policy": {proposal: proposal("other", since), operation: v1beta1.OperationRebuild, want: true},
		"started by a user": {operation: v1beta1.OperationTeardown, want: true},
		"a drill":           {operation: v1beta1.OperationDrill},
	} {
		t.Run(name, func(t *testing.T) {
			policy := &v1beta1.FailoverPolicy{UID: "policy-uid"}
			policy.Spec.PlanRef.Name = "plan"
			policy.Status.Outages = []v1beta1.Outage{{ClusterUID: "dead", Since: since, Run: c.recorded}}
			run := &v1beta1.RecoveryRun{Name: "run"}
			run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: c.operation, Proposal: c.proposal}
			if got := inTheWay(policy, run); got != c.want {
				t.Errorf("in the way: %t", got)
			}
		})
	}
}

// TestRollingOut checks that an upgrade delays a run, and a vendor's suffix in the version of a kubelet
// does not.
func TestRollingOut(t *testing.T) {
	created := time.Date(2026, 12, 22, 3, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		kind         string
		began, lasts time.Duration
		want         string
	}{
		"since the first nodes":     {"RollingOut", 10 * time.Minute, time.Minute, ""},
		"an in-place upgrade":       {"RollingOut", 48 * time.Hour, time.Minute, v1beta1.ReasonClusterBusy},
		"it never ends":             {"RollingOut", 48 * time.Hour, 2 * time.Hour, ""},
		"a new cluster scales, too": {"ScalingUp", 10 * time.Minute, time.Minute, v1beta1.ReasonClusterBusy},
	} {
		since := metav1.NewTime(created.Add(c.began))
		seen := capi.Observation{Initialized: true, CreatedAt: created, Conditions: []metav1.Condition{{Type: c.kind, Status: metav1.ConditionTrue, LastTransitionTime: since}}}
		if got := ofCluster(&v1beta1.RecoveryPlan{}, seen, since.Add(c.lasts)); got.Reason != c.want {
			t.Errorf("%s: %+v, want %q", name, got, c.want)
		}
	}
}

// unlistable is a reader whose lists fail.
type unlistable struct{ client.Reader }

func (unlistable) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return errors.New("no answer")
}

// TestUnknownStandbyIsAnError checks that a policy does not fall back to the fenced primary if it cannot list plans.
func TestUnknownStandbyIsAnError(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{}
	plan.Status.Active = &v1beta1.ActiveStatus{Plan: "standby", Cluster: "standby"}
	if standby, err := activeStandby(t.Context(), unlistable{}, plan); err == nil {
		t.Errorf("no error, and the standby is %v", standby)
	}
}
