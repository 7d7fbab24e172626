package gitops

import (
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
)

// gates make units wait for the waves that come before their definitions.
type gates struct {
	argo   *argoTool
	byName map[string]*planned
	static map[string][]manifests.Object // by state path
	sets   map[string]argocd.GateSet
	names  map[string]bool
	done   map[*planned]bool
}

// gated adds the dependencies on earlier waves to units. It returns the parts of units that other
// units wait for.
func gated(argo *argoTool, all []*planned, byName map[string]*planned, static []manifests.Object) []*planned {
	g := &gates{
		argo: argo, byName: byName, static: map[string][]manifests.Object{}, sets: map[string]argocd.GateSet{},
		names: map[string]bool{}, done: map[*planned]bool{},
	}
	for _, o := range static {
		g.static[o.Origin.Unit] = append(g.static[o.Origin.Unit], o)
	}
	for _, p := range all {
		g.wait(p)
	}
	needed := map[string]bool{}
	for _, p := range all {
		for _, dep := range p.After {
			needed[dep.Unit] = true
		}
	}
	var parts []*planned
	for _, p := range all {
		for _, u := range g.sets[p.Name].Units {
			if needed[u.Name] {
				part := &planned{Unit: u, gate: true}
				parts = append(parts, part)
				byName[u.Name] = part
			}
		}
	}
	return parts
}

// wait makes a unit wait for everything that its parent unit applies before the unit's definition.
func (g *gates) wait(p *planned) {
	parent := g.byName[p.parent]
	if g.done[p] || parent == nil || parent == p {
		return
	}
	g.done[p] = true
	g.wait(parent)
	for _, dep := range g.set(parent).After[p.Definition] {
		known := g.names[dep.Unit] || g.byName[dep.Unit] != nil
		same := func(has manifests.Dependency) bool { return has.Unit == dep.Unit }
		if known && dep.Unit != p.Name && !slices.ContainsFunc(p.After, same) {
			p.After = append(p.After, dep)
		}
	}
}

// set returns the gates of a unit. Call it when all dependencies of the unit are known.
func (g *gates) set(p *planned) argocd.GateSet {
	if s, ok := g.sets[p.Name]; ok {
		return s
	}
	var s argocd.GateSet
	switch {
	case p.declared == nil:
		s = g.argo.expander.Gates(p.Unit, g.static[p.Name])
	case p.def.GroupKind() == resourceSet:
		s = stepGates(p.Unit, p.declared.Objects)
	case p.declared.waved:
		s = g.argo.expander.Gates(p.Unit, p.declared.Objects)
	}
	for _, u := range s.Units {
		g.names[u.Name] = true
	}
	g.sets[p.Name] = s
	return s
}

// confine removes objects that are not applied from what the parts of units wait for. It also removes those of a state path
// that a unit behind the part has taken over, such as the AppProject of a root that the root deploys too.
func confine(units []*planned, objects []manifests.Object) {
	after := map[string][]manifests.Dependency{}
	for _, p := range units {
		after[p.Name] = p.After
	}
	unitOf := map[manifests.ID]string{}
	for _, o := range objects {
		unitOf[o.ID()] = o.Origin.Unit
	}
	for _, p := range units {
		if p.gate {
			p.Ready.Objects = slices.DeleteFunc(p.Ready.Objects, func(id manifests.ID) bool {
				unit, kept := unitOf[id]
				return !kept || slices.ContainsFunc(after[unit], func(d manifests.Dependency) bool { return d.Unit == p.Name })
			})
		}
	}
}

// unblockedAncestor returns the nearest ancestor of a unit that waits for nothing. The namespace belongs
// to that unit, because earlier units may have objects in it too.
func unblockedAncestor(p *planned, units []*planned) string {
	for range units {
		i := slices.IndexFunc(units, func(u *planned) bool { return u.Name == p.parent })
		if len(p.After) == 0 || i < 0 || units[i] == p {
			break
		}
		p = units[i]
	}
	return p.Name
}
