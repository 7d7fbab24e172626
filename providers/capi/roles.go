package capi

import (
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Role is a task of Refloat in a workload cluster. Its value is the name of the service account in
// kube-system for this task.
type Role string

const (
	// RoleApplier applies the workloads. It is an administrator, because they can contain roles,
	// and an account can grant only rights that it has.
	RoleApplier Role = "refloat-applier"
	// RoleVerifier reads everything and writes nothing.
	RoleVerifier Role = "refloat-verifier"
	// RoleDestroyer drains the cluster. Callers of AssumeRoleWith add rules for the custom resources that
	// stand for external resources, because they differ by cluster.
	RoleDestroyer Role = "refloat-destroyer"
	// RoleProber renews ProbeLease and ManagerLease.
	RoleProber Role = "refloat-prober"
)

// clusterWide returns the name of the role's ClusterRole and binding, such as refloat:applier. The names
// with a hyphen belong to an installation of Refloat, which can be in the same cluster.
func (r Role) clusterWide() string { return strings.Replace(string(r), "-", ":", 1) }

// The prober renews these Leases in kube-system.
const (
	// ProbeLease shows a failover policy that the API server can write.
	ProbeLease = "refloat-probe"
	// ManagerLease is held by the kube-system UID of the management cluster.
	ManagerLease = "refloat-manager"
)

// rights are the rights of a role.
type rights struct {
	// rules of the role's own ClusterRole. If there are none, the ClusterRole in to is
	// used.
	rules []rbacv1.PolicyRule
	// to is an existing ClusterRole.
	to string
	// proof is an action that is allowed when the API server applies the rights.
	proof authorizationv1.ResourceAttributes
}

func (r rights) bound(role Role) string {
	if len(r.rules) > 0 {
		return role.clusterWide()
	}
	return r.to
}

// with adds rules. The API server applies a role as a whole, so checking the last rule is enough.
func (r rights) with(more []rbacv1.PolicyRule) rights {
	if len(more) == 0 || len(r.rules) == 0 {
		return r
	}
	r.rules = slices.Concat(r.rules, more)
	last := more[len(more)-1]
	r.proof = authorizationv1.ResourceAttributes{Verb: last.Verbs[0], Group: last.APIGroups[0], Resource: last.Resources[0]}
	return r
}

// own allows a role to check that it is in the right cluster.
var own = rbacv1.PolicyRule{
	APIGroups:     []string{""},
	Resources:     []string{"namespaces"},
	ResourceNames: []string{"kube-system"},
	Verbs:         []string{"get"},
}

var roles = map[Role]rights{
	RoleApplier: {
		to:    "cluster-admin",
		proof: authorizationv1.ResourceAttributes{Verb: "*", Group: "*", Resource: "*"},
	},
	RoleVerifier: {
		rules: []rbacv1.PolicyRule{{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list", "watch"}}},
		proof: authorizationv1.ResourceAttributes{Verb: "list", Group: "*", Resource: "*"},
	},
	RoleDestroyer: {
		rules: []rbacv1.PolicyRule{
			own,
			{APIGroups: []string{"apps"}, Resources: []string{"deployments", "statefulsets"}, Verbs: []string{"list", "watch", "patch"}},
			{
				APIGroups:     []string{"admissionregistration.k8s.io"},
				Resources:     []string{"validatingadmissionpolicies", "validatingadmissionpolicybindings"},
				ResourceNames: []string{"refloat-drain"},
				Verbs:         []string{"create", "patch", "delete"},
			},
			{APIGroups: []string{""}, Resources: []string{"persistentvolumeclaims"}, Verbs: []string{"create"}}, // for a dry run
			{APIGroups: []string{""}, Resources: []string{"services", "persistentvolumeclaims", "pods"}, Verbs: []string{"list", "watch", "delete"}},
			{APIGroups: []string{""}, Resources: []string{"persistentvolumes"}, Verbs: []string{"list", "watch"}},
			{APIGroups: []string{""}, Resources: []string{"namespaces"}, Verbs: []string{"list"}}, // their annotations can have deletion policies
			{APIGroups: []string{"networking.k8s.io"}, Resources: []string{"ingresses"}, Verbs: []string{"list", "watch", "delete"}},
			{APIGroups: []string{"gateway.networking.k8s.io"}, Resources: []string{"gateways"}, Verbs: []string{"list", "watch", "delete"}},
		},
		proof: authorizationv1.ResourceAttributes{Verb: "delete", Group: "gateway.networking.k8s.io", Resource: "gateways"},
	},
	RoleProber: {
		rules: []rbacv1.PolicyRule{
			own,
			// The verb create cannot be restricted by name.
			{APIGroups: []string{"coordination.k8s.io"}, Resources: []string{"leases"}, Verbs: []string{"create"}},
			{
				APIGroups:     []string{"coordination.k8s.io"},
				Resources:     []string{"leases"},
				ResourceNames: []string{ProbeLease, ManagerLease},
				Verbs:         []string{"patch", "watch"},
			},
		},
		proof: authorizationv1.ResourceAttributes{
			Verb: "patch", Group: "coordination.k8s.io", Resource: "leases", Namespace: metav1.NamespaceSystem, Name: ProbeLease,
		},
	},
}
