package gitops

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/render"
)

// clusterKinds tells which kinds the cluster will have, and their scopes. It is for the state at the end of an expansion.
type clusterKinds struct {
	state *state
	// given is Options.KnownKinds.
	given map[schema.GroupKind]bool
	lint  bool
}

// known reports whether the cluster will have the kind.
func (c clusterKinds) known(gk schema.GroupKind) bool {
	_, known := c.scope(gk)
	return known
}

// scope looks up a kind in the manifests and in KnownKinds.
func (c clusterKinds) scope(gk schema.GroupKind) (namespaced, known bool) {
	if namespaced, known = c.state.scopes[gk]; !known {
		namespaced, known = c.given[gk]
	}
	return namespaced, known
}

// lift removes the namespace of cluster-scoped objects, as API servers do. kustomize sets one on
// every kind that it does not know, for example ClusterIssuer.
func (c clusterKinds) lift(rendered *render.Result, last attempts) {
	for _, o := range rendered.Objects {
		if c.lifted(o) {
			rendered.Digest = "" // must be computed again
		}
	}
	for _, a := range last {
		if a.declared == nil {
			continue
		}
		for _, o := range a.declared.Objects {
			c.lifted(o)
		}
		for i, id := range a.declared.Unit.Ready.Objects { // otherwise the object to wait for would not be found
			if c.wide(id.GroupKind()) {
				a.declared.Unit.Ready.Objects[i].Namespace = ""
			}
		}
	}
}

func (c clusterKinds) lifted(o manifests.Object) bool {
	if o.GetNamespace() == "" || !c.wide(o.GroupKind()) {
		return false
	}
	o.SetNamespace("")
	return true
}

// wide reports whether a kind is known to be cluster-scoped.
func (c clusterKinds) wide(gk schema.GroupKind) bool {
	namespaced, known := c.scope(gk)
	if k := builtin.Lookup(gk); k != nil {
		namespaced, known = k.Namespaced, !c.lint // in mode Lint, report a namespace that was written by hand
	}
	return known && !namespaced
}

// ordinary reports whether the object is a namespace that every cluster has.
func (c clusterKinds) ordinary(id manifests.ID) bool {
	return id.GroupKind() == index.Namespace &&
		(builtin.Namespace(id.Name) || openshift.Namespace(id.Name) && openshift.Declared(c.given))
}

// active returns the objects of a kind that the tool on the new cluster will reconcile.
func (c clusterKinds) active(gk schema.GroupKind) []manifests.Object {
	if !c.known(gk) && !c.state.operated(gk) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(c.state.List(gk)), suspended)
}
