package gitops

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// bootstrapped applies the CRDs and the namespace of a tool that manages itself before everything
// that its own definitions wait for. Users install the tool before it can read its first
// definition, so no wave in the repository covers these objects.
func (d *driver) bootstrapped(units []*planned, objects []manifests.Object) {
	byName := map[string]*planned{}
	for _, p := range units {
		byName[p.Name] = p
	}
	for _, o := range objects {
		p := byName[o.Origin.Unit]
		if p != nil && len(p.After) > 0 && d.ownInstallation(p, o) {
			first := byName[unblockedAncestor(p, units)]
			first.First = append(first.First, o.ID())
		}
	}
}

// ownInstallation reports whether the tool needs the object before it can read the definition of
// the unit.
func (d *driver) ownInstallation(p *planned, o manifests.Object) bool {
	reader := d.tool(p.def.GroupKind())
	if reader == nil {
		return false
	}
	switch id := o.ID(); id.GroupKind() {
	case render.CRDKind:
		return reader.owns(render.DefinedKind(o))
	case schema.GroupKind{Kind: "Namespace"}:
		return reader.name() == d.argo.name() && id.Name == d.argo.home(d.state)
	}
	return false
}
