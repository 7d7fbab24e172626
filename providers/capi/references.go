package capi

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// objectName is how objects of one namespace refer to each other. The kind is in lower case, because
// some references have it only in the name of their field.
type objectName struct{ kind, name string }

func nameOf(kind, name string) objectName { return objectName{strings.ToLower(kind), name} }

// reference names another object. Most references have no namespace.
type reference struct {
	objectName
	namespace string
}

// referencesIn returns the objects that a spec names, with their kind or in a field that implies it.
func referencesIn(spec any) (references []reference) {
	add := func(kind, name, namespace string) {
		if kind != "" && name != "" {
			references = append(references, reference{nameOf(kind, name), namespace})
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
	return slices.ContainsFunc(referencesIn(by.Object["spec"]), func(ref reference) bool { return ref.objectName == nameOf(kind, name) })
}

// partFields are the fields in which Cluster API's own kinds name those of providers.
var partFields = []string{"infrastructureRef", "controlPlaneRef", "configRef"}

// partReference names a control plane, infrastructure or bootstrap object. Cluster API deletes such an
// object with whatever refers to it, even if it has other owners.
type partReference struct{ field, kind, name string }

// partsIn returns such references in the spec of one of Cluster API's own kinds.
func partsIn(spec any) (parts []partReference) {
	for n := range walk("spec", spec) {
		ref, _ := n.value.(map[string]any)
		kind, name := text(ref["kind"]), text(ref["name"])
		if slices.Contains(partFields, n.key) && name != "" && !strings.HasSuffix(kind, "Template") {
			parts = append(parts, partReference{n.path, kind, name})
		}
	}
	return parts
}
