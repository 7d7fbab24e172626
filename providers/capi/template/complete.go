package template

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
)

// NeededBy returns the Cluster API objects, add-ons and credentials that an object refers to and that are not
// in the manifests. Providers generate other Secrets themselves.
func (m *Manifests) NeededBy(src Source) (keys []Key) {
	for n := range walk("spec", src.Object.Object["spec"]) {
		ref, _ := n.value.(map[string]any)
		group, _ := groupOf(ref)
		key := Key{schema.GroupKind{Group: group, Kind: cmp.Or(text(ref["kind"]), kindOfField(n.key))}, text(ref["name"])}
		wanted := InClusterAPI(group) && key.Kind != "Cluster" || key.Kind == "Secret" && slices.Contains(known.SecretRefs, n.key) ||
			key.Kind != "" && src.Object.GetKind() == ResourceSetKind
		if wanted && key.Name != "" && cmp.Or(text(ref["namespace"]), m.Namespace) == m.Namespace && !m.Holds(key.Kind, key.Name) {
			keys = append(keys, key)
		}
	}
	return keys
}

// hasParts returns an InputError if a control plane, infrastructure or bootstrap object is not among
// those of the cluster. The cluster would never start, or would take that of another one with it.
func (m *Manifests) hasParts(src Source) error {
	if src.Object.GroupVersionKind().Group != ClusterKind.Group {
		return nil
	}
	for _, part := range PartsIn(src.Object.Object["spec"]) {
		switch {
		case m.IndexOf(part.Kind, part.Name) >= 0:
		case m.Holds(part.Kind, part.Name):
			return src.Errorf("%s refers to %s %s, which Cluster API deletes with the cluster, so it cannot be shared; remove the annotation %s",
				part.Field, part.Kind, part.Name, keys.AnnotationShared)
		default:
			return src.Errorf("%s refers to %s %s, which is not in the cluster path; correct the name, or add the object there",
				part.Field, part.Kind, part.Name)
		}
	}
	return nil
}

// sameGroups returns an InputError if a reference has the kind and name of an object in the cluster path,
// but another API group. Cluster API would neither start nor delete that cluster.
func (m *Manifests) sameGroups(src Source) error {
	for n := range walk("spec", src.Object.Object["spec"]) {
		ref, _ := n.value.(map[string]any)
		group, _ := groupOf(ref)
		if group == "" {
			continue
		}
		var groups []string
		for _, other := range slices.Concat(m.Others, m.Shared) {
			if key := KeyOf(other.Object); key.Kind == text(ref["kind"]) && key.Name == text(ref["name"]) {
				groups = append(groups, key.Group)
			}
		}
		if len(groups) > 0 && !slices.Contains(groups, group) {
			return src.Errorf("%s names the API group %s, but %s %s is in %q; correct the reference",
				n.path, group, ref["kind"], ref["name"], groups[0])
		}
	}
	return nil
}

// UsesParts returns an InputError if the Cluster lacks the reference to a control plane or infrastructure
// that the cluster path has. Cluster API accepts such a Cluster, and it never starts.
func (m *Manifests) UsesParts() error {
	src := m.Cluster
	spec := nested.Map(src.Object.Object, "spec")
	if spec["topology"] != nil {
		return nil
	}
	used := PartsIn(spec)
	for _, other := range m.Others {
		key := KeyOf(other.Object)
		for suffix, field := range map[string]string{"ControlPlane": "controlPlaneRef", "Cluster": "infrastructureRef"} {
			isUsed := func(p PartReference) bool { return p.Kind == key.Kind }
			if spec[field] == nil && InClusterAPI(key.Group) && strings.HasSuffix(key.Kind, suffix) && !slices.ContainsFunc(used, isUsed) {
				return src.Errorf("spec.%s is missing, so the cluster would not use %s %s; add the reference", field, key.Kind, key.Name)
			}
		}
	}
	return nil
}
