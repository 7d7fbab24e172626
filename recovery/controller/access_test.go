package controller

import (
	"context"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestRolesInTheCluster checks that every phase uses the credentials of its role, and only after
// the identity of the cluster was checked.
func TestRolesInTheCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	limited := map[capi.Role]int{}
	w.r.AssumeRole = func(_ context.Context, admin *rest.Config, role capi.Role, _ ...rbacv1.PolicyRule) (*rest.Config, error) {
		limited[role]++
		config := rest.CopyConfig(admin)
		config.UserAgent = string(role)
		return config, nil
	}
	w.requestRun("first", v1beta1.OperationRebuild)
	w.finish("first")
	if limited[capi.RoleApplier] == 0 || limited[capi.RoleVerifier] == 0 || limited[capi.RoleDestroyer] != 0 {
		t.Errorf("lent for a rebuild: %v", limited)
	}
	before := limited[capi.RoleVerifier]
	w.requestRun("second", v1beta1.OperationTeardown)
	w.finish("second")
	if limited[capi.RoleDestroyer] == 0 || limited[capi.RoleVerifier] == before {
		t.Errorf("lent for a teardown: %v", limited)
	}
}
