//go:build e2e

package main

import (
	"bytes"
	"context"
	"path/filepath"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestControllersElectALeader runs the controller with the token of its service account and the
// rights of deploy/one-namespace. It must become the leader and only reconcile its namespace, with
// its limits for schedules and runs. A failed run must reach the webhook of a Notifier.
func TestControllersElectALeader(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	installForFleet(t, plane.Config)
	c := served(t, plane.Config)
	request := func(namespace string) *v1beta1.RecoveryRun {
		run := &v1beta1.RecoveryRun{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "run"},
			Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "none"}, Operation: v1beta1.OperationRebuild},
		}
		if err := c.Create(t.Context(), run); err != nil {
			t.Fatal(err)
		}
		return run
	}
	sent := notifier(t, c)
	elsewhere := request("default")
	ours := request("fleet")

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan int, 1)
	var log bytes.Buffer
	metrics, page := testenv.Address(t), testenv.Address(t)
	go func() {
		ended <- execute(ctx, []string{"management", "controller", "--kubeconfig", tokenOf(t, plane.Config, deploy.Controller), "--namespace", "fleet",
			"--act-as-accounts-in", deploy.Namespace, "--cache-dir", t.TempDir(), "--store", t.TempDir(), "--store-key", filepath.Join(t.TempDir(), "key"),
			"--max-active-runs", "2", "--metrics-addr", metrics, "--ui-addr", page}, cli.Env{Out: &log, Err: &log})
	}()
	ours = finishedRun(t, c, ours, ended, &log)
	if ours.Status.Failure == nil || ours.Status.Failure.Reason != "PlanNotFound" {
		t.Errorf("the run of a plan that does not exist: %+v", ours.Status)
	}
	failureIsSent(t, c, ours, sent)
	limitOfTheController(t, c)
	metricsAreGuarded(t, plane.Config, metrics)
	pagesAreServed(t, plane.Config, page)
	lease := &coordinationv1.Lease{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: deploy.Namespace, Name: "controller.refloat.dev"}, lease); err != nil || lease.Spec.HolderIdentity == nil {
		t.Errorf("lease of the leader: %+v, %v", lease.Spec, err)
	}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(elsewhere), elsewhere); err != nil || elsewhere.Status.FinishedAt != nil || len(elsewhere.Finalizers) > 0 {
		t.Errorf("the run of another namespace was looked at: %+v, %v", elsewhere, err)
	}
	cancel()
	if code := <-ended; code != 0 {
		t.Errorf("exit code %d\n%s", code, log.String())
	}
}
