package template

import (
	"cmp"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Class returns the ClusterClass of the Cluster, in the format of v1beta2 or v1beta1. It is empty
// if there is none.
func (m *Manifests) Class() types.NamespacedName {
	topology := nested.Map(m.Cluster.Object.Object, "spec", "topology")
	ref := nested.Map(topology, "classRef")
	return types.NamespacedName{
		Namespace: cmp.Or(text(ref["namespace"]), text(topology["classNamespace"]), m.Namespace),
		Name:      cmp.Or(text(ref["name"]), text(topology["class"])),
	}
}
