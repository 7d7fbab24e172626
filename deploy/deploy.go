// Package deploy contains the manifests that install Refloat on a management cluster. The sandbox
// uses the same accounts and rights.
package deploy

import (
	"embed"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// Service accounts. The controller runs as the first one, which can only impersonate the others.
const (
	Controller = "refloat-controller"
	Planner    = "refloat-planner"
	Applier    = "refloat-applier"
	Destroyer  = "refloat-destroyer"
	Scheduler  = "refloat-scheduler"
)

//go:embed kustomization.yaml */*.yaml
var files embed.FS

// accessFiles are listed in the order in which they are applied.
var accessFiles = []string{
	"access/accounts.yaml", "access/planner.yaml", "access/applier.yaml", "access/destroyer.yaml", "access/scheduler.yaml",
	"access/providers.yaml", "access/anyprovider.yaml", "access/management.yaml", "access/users.yaml", "everywhere/bindings.yaml",
}

// Access returns the namespace, the accounts with their rights in every namespace, and the roles
// for users, freshly decoded.
func Access() ([]*unstructured.Unstructured, error) { return decoded(accessFiles...) }

// GitOps returns the optional rights to suspend Flux and Argo CD objects, with the policy that
// restricts them.
func GitOps() ([]*unstructured.Unstructured, error) {
	return decoded("gitops/policy.yaml", "gitops/rights.yaml")
}

func decoded(names ...string) ([]*unstructured.Unstructured, error) {
	return yamldoc.ReadAll[unstructured.Unstructured](files, names...)
}

// Developer is the role that may wake, sleep and snooze chosen plans.
const Developer = "refloat-developer"

// RolesThatMay returns the names of the roles for users that have a right, the weakest first.
func RolesThatMay(verb, group, resource string) (names []string) {
	roles, _ := yamldoc.ReadAll[rbacv1.ClusterRole](files, "access/users.yaml") // it is built in, and tests read it
	allows := func(rule rbacv1.PolicyRule) bool {
		return slices.Contains(rule.Verbs, verb) && slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, resource)
	}
	for _, role := range roles {
		if slices.ContainsFunc(role.Rules, allows) {
			names = append(names, role.Name)
		}
	}
	return names
}
