package render

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// DefinedScopes returns the kinds that the CustomResourceDefinitions among the objects define. The value is true for a
// namespaced kind.
func DefinedScopes(objects []manifests.Object) map[schema.GroupKind]bool {
	scopes := map[schema.GroupKind]bool{}
	for _, o := range objects {
		if o.Unstructured != nil && isCRD(&o) {
			crd := manifests.ReadCRD(o.Object)
			scopes[crd.Kind] = crd.Namespaced
		}
	}
	return scopes
}

// NewNamespace returns a Namespace that has only a name.
func NewNamespace(name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": name},
	}}
}

// SetMetadata adds labels and annotations and overrides existing ones.
func SetMetadata(o manifests.Object, labels, annotations map[string]string) {
	if len(labels) > 0 {
		o.SetLabels(k8slabels.Merge(o.GetLabels(), labels))
	}
	if len(annotations) > 0 {
		o.SetAnnotations(k8slabels.Merge(o.GetAnnotations(), annotations))
	}
}
