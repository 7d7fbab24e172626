package render

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Place sets the namespace of objects that have none, like --namespace of kubectl. It skips
// cluster-scoped objects and kinds that neither Kubernetes nor the objects themselves define.
func Place(objects []manifests.Object, namespace func(manifests.Object) string) {
	defined := DefinedScopes(objects)
	for _, o := range objects {
		if ns := namespace(o); ns != "" && o.GetNamespace() == "" && Namespaced(o.GroupKind(), defined) {
			o.SetNamespace(ns)
		}
	}
}

// Namespaced reports whether a kind is known to be namespaced. defined has the scopes of custom kinds.
func Namespaced(gk schema.GroupKind, defined map[schema.GroupKind]bool) bool {
	if k := builtin.Lookup(gk); k != nil {
		return k.Namespaced
	}
	return defined[gk] || openshift.Namespaced(gk)
}
