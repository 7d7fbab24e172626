package controller

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestInUse checks that a cluster is read with the verifier role, after a check that it is the
// right one.
func TestInUse(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"kind":"JobList","apiVersion":"batch/v1","items":[{"metadata":{"namespace":"ci","name":"build"},"status":{"active":1}}]}`)
	}))
	defer server.Close()
	w := newWorld(t)
	w.plan(nil)
	plan := &v1beta1.RecoveryPlan{}
	plan.Namespace, plan.Name, plan.Spec.Cluster.Name = namespace, "plan", "dev"
	policy := v1beta1.InUsePolicy{Jobs: true}
	if use, err := InUse(t.Context(), w.r.Access, plan, policy); use != "" || err != nil {
		t.Errorf("without a cluster: %q, %v", use, err)
	}
	w.requestRun("first", v1beta1.OperationRebuild)
	w.finish("first")
	var limited []capi.Role
	w.r.AssumeRole = func(_ context.Context, _ *rest.Config, role capi.Role, _ ...rbacv1.PolicyRule) (*rest.Config, error) {
		limited = append(limited, role)
		return &rest.Config{Host: server.URL}, nil
	}
	use, err := InUse(t.Context(), w.r.Access, plan, policy)
	if !strings.HasPrefix(use, "Job ci/build has run for") || err != nil || len(limited) != 1 || limited[0] != capi.RoleVerifier {
		t.Errorf("%q, %v, as %v", use, err, limited)
	}
	workload := w.store.Workload(w.uid("dev"))
	workload.SetIdentity("another")
	if use, err := InUse(t.Context(), w.r.Access, plan, policy); use != "" || err == nil || !strings.Contains(err.Error(), "the cluster behind Secret") {
		t.Errorf("another cluster: %q, %v", use, err)
	}
	workload.Stop()
	if use, err := InUse(t.Context(), w.r.Access, plan, policy); use != "" || err == nil {
		t.Errorf("a dead cluster: %q, %v", use, err)
	}
	if len(limited) != 1 {
		t.Errorf("lent by a cluster that is not the one: %v", limited)
	}
}
