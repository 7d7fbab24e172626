package hub

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
)

// kinds are the hubs that Refloat reaches with a kubeconfig. The keys are in the enum of HubType.
var kinds = map[v1beta1.HubType]kind{"ArgoCD": argoCDKind, "Flux": fluxKind, "OCM": ocmKind}

// kind is all that Refloat knows about one kind of hub.
type kind struct {
	// resource is that of the registration, which is the object that Detach changes.
	resource schema.GroupVersionResource
	// step makes one attempt of Detach, Reattach or Register. It must pass the registration to session.owns, and call
	// Guard before each write. Detach pauses the registration with an update, because Reattach must undo it without
	// knowing the endpoint.
	step func(*session, context.Context) (recovery.Answer, error)

	// The other fields are optional.

	// detached reports whether a run has paused a registration, if step does not use pause for that.
	detached func(registration metav1.Object) bool
	// registerRights returns the rights that Register needs, if updating the registration is not enough. A kind whose
	// registration can be missing must have it.
	registerRights func(*session) []right
	// installs returns the objects that the hub creates in a cluster.
	installs func(hub v1beta1.Hub, cluster string) []manifests.ID
}

// Installed returns the objects that the cluster of a plan has because of its hubs: their accounts and their agents.
func Installed(plan v1beta1.RecoveryPlanSpec) []manifests.ID {
	var all []manifests.ID
	for _, hub := range plan.Hubs {
		account := manifests.HubAccountPrefix + hub.Name
		all = append(all,
			manifests.ID{Kind: "ServiceAccount", Namespace: "kube-system", Name: account},
			manifests.ID{Group: "rbac.authorization.k8s.io", Kind: "ClusterRoleBinding", Name: account})
		if k := kinds[hub.Type]; k.installs != nil {
			all = append(all, k.installs(hub, plan.Cluster.Name)...)
		}
	}
	return all
}
