package recovery

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestUsePointBringsBackNoPermission(t *testing.T) {
	secret := func(name string) *v1beta1.LocalSecretReference { return &v1beta1.LocalSecretReference{Name: name} }
	then := v1beta1.RecoveryPlanSpec{
		Source: v1beta1.GitSource{URL: "https://example.com/a", SecretRef: secret("old")}, State: []v1beta1.StatePath{{Path: "old"}},
		BootstrapSecrets: []v1beta1.BootstrapSecret{{SecretRef: *secret("old")}},
	}
	now := v1beta1.RecoveryPlanSpec{
		Source: v1beta1.GitSource{URL: "https://example.com/a", SecretRef: secret("new"), Verify: &v1beta1.GitVerification{}}, State: []v1beta1.StatePath{{Path: "new"}},
	}
	now.Teardown.Policy = v1beta1.TeardownNeedsApproval
	want := v1beta1.RecoveryPlanSpec{Source: now.Source, State: then.State, Teardown: now.Teardown}
	if diff := cmp.Diff(want, UsePoint(now, then)); diff != "" {
		t.Error(diff)
	}
}

func TestNeedsPoint(t *testing.T) {
	for _, test := range []struct {
		operation            v1beta1.Operation
		verified, fromAPoint bool
		want                 bool
	}{
		{v1beta1.OperationRebuild, true, false, true},
		{v1beta1.OperationRebuild, true, true, true},
		{v1beta1.OperationRebuild, false, false, false},
		{v1beta1.OperationDrill, true, false, true},
		{v1beta1.OperationDrill, true, true, false},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: test.operation}, Status: v1beta1.RecoveryRunStatus{Pinned: &v1beta1.PinnedInputs{}}}
		if test.verified {
			run.Status.RecoveredAt = Micro(time.Now())
		}
		if test.fromAPoint {
			run.Status.Pinned.Point = "old"
		}
		if got := NeedsPoint(run); got != test.want {
			t.Errorf("%+v: got %t", test, got)
		}
	}
}
