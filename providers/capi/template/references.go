package template

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// ObjectName is how objects of one namespace refer to each other. The kind is in lower case, because
// some references have it only in the name of their field.
type ObjectName struct{ kind, name string }

// NameOf returns the name under which others refer to an object.
func NameOf(kind, name string) ObjectName { return ObjectName{strings.ToLower(kind), name} }

// Reference names another object. Most references have no namespace.
type Reference struct {
	ObjectName
	Namespace string
}

// ReferencesIn returns the objects that a spec names, with their kind or in a field that implies it.
func ReferencesIn(spec any) (references []Reference) {
	add := func(kind, name, namespace string) {
		if kind != "" && name != "" {
			references = append(references, Reference{NameOf(kind, name), namespace})
		}
	}
	for n := range walk("spec", spec) {
		ref, _ := n.value.(map[string]any)
		implied := kindOfField(cmp.Or(n.key, n.path[strings.LastIndex(n.path, ".")+1:]))
		add(cmp.Or(text(ref["kind"]), implied), text(ref["name"]), text(ref["namespace"]))
		add(implied, text(n.value), "")
		if kind, named := strings.CutSuffix(strings.ToLower(n.key), "name"); named {
			add(kind, text(n.value), "")
		}
	}
	return references
}

// refersTo reports whether the spec of an object names another one.
func refersTo(by *unstructured.Unstructured, kind, name string) bool {
	return slices.ContainsFunc(ReferencesIn(by.Object["spec"]), func(ref Reference) bool { return ref.ObjectName == NameOf(kind, name) })
}

// partFields are the fields in which Cluster API's own kinds name those of providers.
var partFields = []string{"infrastructureRef", "controlPlaneRef", "configRef"}

// PartReference names a control plane, infrastructure or bootstrap object. Cluster API deletes such an
// object with whatever refers to it, even if it has other owners.
type PartReference struct{ Field, Kind, Name string }

// PartsIn returns such references in the spec of one of Cluster API's own kinds.
func PartsIn(spec any) (parts []PartReference) {
	for n := range walk("spec", spec) {
		ref, _ := n.value.(map[string]any)
		kind, name := text(ref["kind"]), text(ref["name"])
		if slices.Contains(partFields, n.key) && name != "" && !strings.HasSuffix(kind, "Template") {
			parts = append(parts, PartReference{n.path, kind, name})
		}
	}
	return parts
}

// convertReferences converts the references of a v1beta2 object that still have the format of
// v1beta1, and returns a note for each.
func convertReferences(src Source) (notes []string) {
	gvk := src.Object.GroupVersionKind()
	if gvk.Version != clusterv1.GroupVersion.Version || gvk.Group != clusterv1.GroupVersion.Group && gvk.Kind != "KubeadmControlPlane" {
		return nil
	}
	for n := range walk("spec", src.Object.Object["spec"]) {
		ref, _ := n.value.(map[string]any)
		if slices.Contains(partFields, n.key) && strings.Count(text(ref["apiVersion"]), "/") == 1 && !strings.Contains(n.path, "[") {
			ref["apiGroup"], _ = groupOf(ref)
			delete(ref, "apiVersion")
			note := src.Errorf("%s has apiVersion, but v1beta2 needs apiGroup. Refloat converts it; kubectl and Flux do not", n.path)
			notes = append(notes, note.Error())
		}
	}
	return notes
}
