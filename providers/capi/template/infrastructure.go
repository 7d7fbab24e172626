package template

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/nested"
)

// maxInfrastructure is the maximum length of a kind and its group in the API.
const maxInfrastructure = 317

// Infrastructure returns kind and group of the cluster's infrastructure object, such as
// AWSCluster.infrastructure.cluster.x-k8s.io. They identify the provider. For a cluster with a
// topology, they come from its ClusterClass if the manifests have it. The result is empty if they
// are unknown.
func (m *Manifests) Infrastructure() string {
	if kind := referred(m.Cluster.Object, "spec", "infrastructureRef"); kind != "" {
		return kind
	}
	class := m.Class().Name
	if class == "" {
		return ""
	}
	for _, o := range m.Others {
		if KeyOf(o.Object) != (Key{ClassKind.GroupKind(), class}) {
			continue
		}
		template := cmp.Or(referred(o.Object, "spec", "infrastructure", "templateRef"), referred(o.Object, "spec", "infrastructure", "ref"),
			referred(o.Object, "spec", "infrastructure", "template")) // Cluster API 1.15 needs no object for an empty template
		kind, group, _ := strings.Cut(template, ".")
		return schema.GroupKind{Group: group, Kind: strings.TrimSuffix(kind, "Template")}.String()
	}
	return ""
}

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

// referred returns kind and group of a reference. References to templates include a version.
func referred(o *unstructured.Unstructured, path ...string) string {
	ref := nested.Map(o.Object, path...)
	kind, _ := ref["kind"].(string)
	group, _ := ref["apiGroup"].(string)
	if version, _ := ref["apiVersion"].(string); group == "" && version != "" {
		gv, err := schema.ParseGroupVersion(version)
		if err != nil {
			return ""
		}
		group = gv.Group
	}
	if out := (schema.GroupKind{Group: group, Kind: kind}).String(); kind != "" && len(out) <= maxInfrastructure {
		return out
	}
	return ""
}
