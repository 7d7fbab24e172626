//go:build e2e

package deploy_test

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// durations checks that the bounds of a field hold for days, and that a client may write the same value in hours.
func (u *users) durations() {
	drill := func(keep string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": v1beta1.GroupVersion.String(), "kind": "RecoveryRun", "metadata": map[string]any{"namespace": "fleet", "name": "kept"},
			"spec": map[string]any{"planRef": map[string]any{"name": "dev"}, "operation": "Drill", "drill": map[string]any{"keep": keep}},
		}}
	}
	for keep, says := range map[string]string{
		"7d": "", "1w": "", "1.5h": "", "8d": "at most 7d", "7d1s": "at most 7d", "0d": "longer than 0s", "1.5d": "should match",
	} {
		u.tries("otto", drill(keep), says)
	}
	admin, run := u.as(""), &v1beta1.RecoveryRun{}
	u.must(admin.Create(u.t.Context(), drill("1d12h")))
	u.must(admin.Get(u.t.Context(), client.ObjectKey{Namespace: "fleet", Name: "kept"}, run))
	if keep := run.Spec.Drill.Keep.Duration; keep != 36*time.Hour {
		u.t.Errorf("1d12h is read as %s", keep)
	}
	u.must(admin.Update(u.t.Context(), run))
	run.Spec.Drill.Keep.Duration = time.Hour
	if admin.Update(u.t.Context(), run) == nil {
		u.t.Error("the duration of a run was changed")
	}
	u.must(admin.Delete(u.t.Context(), run))
}
