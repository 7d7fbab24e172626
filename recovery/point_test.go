package recovery

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestUsePointBringsBackNoPermission(t *testing.T) {
	secret := func(name string) *v1alpha1.LocalSecretReference { return &v1alpha1.LocalSecretReference{Name: name} }
	then := v1alpha1.RecoveryPlanSpec{
		Source: v1alpha1.GitSource{URL: "https://example.com/a", SecretRef: secret("old")}, State: []v1alpha1.StatePath{{Path: "old"}},
		BootstrapSecrets: []v1alpha1.BootstrapSecret{{SecretRef: *secret("old")}},
	}
	now := v1alpha1.RecoveryPlanSpec{
		Source: v1alpha1.GitSource{URL: "https://example.com/a", SecretRef: secret("new"), Verify: &v1alpha1.GitVerification{}}, State: []v1alpha1.StatePath{{Path: "new"}},
	}
	now.Teardown.Policy = v1alpha1.TeardownNeedsApproval
	want := v1alpha1.RecoveryPlanSpec{Source: now.Source, State: then.State, Teardown: now.Teardown}
	if diff := cmp.Diff(want, UsePoint(now, then)); diff != "" {
		t.Error(diff)
	}
}

func TestNeedsPoint(t *testing.T) {
	for _, test := range []struct {
		operation            v1alpha1.Operation
		verified, fromAPoint bool
		want                 bool
	}{
		{v1alpha1.OperationRebuild, true, false, true},
		{v1alpha1.OperationRebuild, true, true, true},
		{v1alpha1.OperationRebuild, false, false, false},
		{v1alpha1.OperationDrill, true, false, true},
		{v1alpha1.OperationDrill, true, true, false},
	} {
		run := &v1alpha1.RecoveryRun{Spec: v1alpha1.RecoveryRunSpec{Operation: test.operation}, Status: v1alpha1.RecoveryRunStatus{Pinned: &v1alpha1.PinnedInputs{}}}
		if test.verified {
			run.Status.RecoveredAt = Micro(time.Now())
		}
		if test.fromAPoint {
			run.Status.Pinned.Point = &v1alpha1.RecoveryPoint{}
		}
		if got := NeedsPoint(run); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}
