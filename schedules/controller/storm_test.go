package controller_test

import (
	"context"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/e2e/scheduleload"
)

// TestStorm has many schedules that are due in the same second, and stops the controller in the
// middle. Each run must be created exactly once.
func TestStorm(t *testing.T) {
	const n = 100
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	w, err := scheduleload.New(ctx, plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	result, err := w.Run(ctx, n, true)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d runs within %s, lateness p99 %s", len(result.Lateness), result.Took, result.P99())
	for plan, runs := range result.Runs {
		if runs != 1 {
			t.Errorf("%d runs of plan %s", runs, plan)
		}
	}
	list := &v1alpha1.RecoveryRunList{}
	if err := w.Client.List(ctx, list, client.InNamespace(scheduleload.Namespace)); err != nil {
		t.Fatal(err)
	}
	if len(list.Items) != n || len(result.Runs) != n {
		t.Errorf("%d runs of %d plans, want %d", len(list.Items), len(result.Runs), n)
	}
}
