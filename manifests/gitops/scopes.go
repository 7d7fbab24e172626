package gitops

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
)

// known reports whether the cluster will have the kind.
func (d *driver) known(gk schema.GroupKind) bool {
	_, known := d.scope(gk)
	return known
}

// scope looks up a kind in the manifests and in KnownKinds.
func (d *driver) scope(gk schema.GroupKind) (namespaced, known bool) {
	if namespaced, known = d.state.scopes[gk]; !known {
		namespaced, known = d.options.KnownKinds[gk]
	}
	return namespaced, known
}

// lift removes the namespace of cluster-scoped objects, as API servers do. kustomize sets one on
// every kind that it does not know, for example ClusterIssuer.
func (d *driver) lift(rendered *render.Result) {
	for _, o := range rendered.Objects {
		if d.lifted(o) {
			rendered.Digest = "" // must be computed again
		}
	}
	for _, a := range d.attempt {
		if a.declared == nil {
			continue
		}
		for _, o := range a.declared.Objects {
			d.lifted(o)
		}
		for i, id := range a.declared.Unit.Ready.Objects { // otherwise the object to wait for would not be found
			if d.wide(id.GroupKind()) {
				a.declared.Unit.Ready.Objects[i].Namespace = ""
			}
		}
	}
}

func (d *driver) lifted(o manifests.Object) bool {
	if o.GetNamespace() == "" || !d.wide(o.ID().GroupKind()) {
		return false
	}
	o.SetNamespace("")
	return true
}

// wide reports whether a kind is known to be cluster-scoped.
func (d *driver) wide(gk schema.GroupKind) bool {
	namespaced, known := d.scope(gk)
	if k := builtin.Lookup(gk); k != nil {
		namespaced, known = k.Namespaced, d.options.Mode != Lint // in mode Lint, report a namespace that was written by hand
	}
	return known && !namespaced
}
