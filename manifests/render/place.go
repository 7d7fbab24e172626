package render

import (
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Place sets the namespace of objects that have none, like --namespace of kubectl. It skips
// cluster-scoped objects and kinds that neither Kubernetes nor the objects themselves define.
func Place(objects []manifests.Object, namespace func(manifests.Object) string) {
	defined := DefinedScopes(objects)
	for _, o := range objects {
		if o.GetNamespace() != "" {
			continue
		}
		gk := o.GroupKind()
		namespaced := defined[gk] || openshift.Namespaced(gk)
		if k := builtin.Lookup(gk); k != nil {
			namespaced = k.Namespaced
		}
		if ns := namespace(o); ns != "" && namespaced {
			o.SetNamespace(ns)
		}
	}
}
