package gates

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery"
)

// ExpectedOfHubs returns the objects that the hubs of a plan install in its cluster: their accounts,
// the agent of Open Cluster Management, and the namespace with the copies of the policies.
func ExpectedOfHubs(plan v1beta1.RecoveryPlanSpec) []manifests.ID {
	var out []manifests.ID
	for _, hub := range plan.Hubs {
		account := manifests.HubAccountPrefix + hub.Name
		out = append(out, manifests.ID{Kind: "ServiceAccount", Namespace: "kube-system", Name: account},
			manifests.ID{Group: "rbac.authorization.k8s.io", Kind: "ClusterRoleBinding", Name: account})
		if hub.OCM != nil {
			out = append(out, verify.Klusterlet(), manifests.ID{Kind: "Namespace", Name: recovery.ManagedClusterName(hub.OCM, plan.Cluster.Name)})
		}
	}
	return out
}
