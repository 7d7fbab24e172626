package run

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/fleet/request"
)

// TestAttach checks that a command watches a run with the same operation, and no other run.
func TestAttach(t *testing.T) {
	at := metav1.NewMicroTime(time.Now())
	run := func(name, plan string, does v1beta1.Operation, change func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
		r := &v1beta1.RecoveryRun{
			Namespace: "fleet", Name: name,
			Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: does},
		}
		if change != nil {
			change(r)
		}
		return r
	}
	c := fakeapi.Management(t, interceptor.Funcs{},
		run("a-waits", "dev", v1beta1.OperationRebuild, nil),
		run("b-works", "dev", v1beta1.OperationRebuild, func(r *v1beta1.RecoveryRun) { r.Status.StartedAt = &at }),
		run("c-ended", "dev", v1beta1.OperationTeardown, func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = &at }),
		run("d-cancelled", "dev", v1beta1.OperationTeardown, func(r *v1beta1.RecoveryRun) { r.Spec.Cancel = &v1beta1.Cancellation{Reason: "no"} }),
		run("e-other-plan", "prod", v1beta1.OperationTeardown, nil))
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	if found := request.Underway(t.Context(), c, plan, v1beta1.OperationTeardown); found != nil {
		t.Errorf("found %s", found.Name)
	}
	found := request.Underway(t.Context(), c, plan, v1beta1.OperationRebuild)
	if found == nil || found.Name != "b-works" {
		t.Fatalf("found %+v", found)
	}
	var out, output strings.Builder
	if err := attach(t.Context(), cli.Env{Out: &out, Err: &output}, c, found, Rebuild, &runOptions{detach: true}); err != nil {
		t.Fatal(err)
	}
	if out.String() != "recoveryrun/b-works is running\n" || !strings.Contains(output.String(), "--again") {
		t.Errorf("it says %q and %q", out.String(), output.String())
	}
	err := startPlan(t.Context(), cli.Env{Out: &out, Err: &output}, c, plan, Rebuild, &runOptions{detach: true, again: true})
	if cli.ExitCode(err) != cli.ExitUsage || !strings.Contains(err.Error(), "Use --again when it has ended") {
		t.Errorf("with --again: %v", err)
	}
}
