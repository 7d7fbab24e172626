package gitops

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/render"
)

// gates make units wait for the waves that come before their definitions.
type gates struct {
	driver *driver
	byName map[string]*planned
	static map[string][]manifests.Object // by state path
	sets   map[string]argocd.GateSet
	names  map[string]bool
	done   map[*planned]bool
}

// gated adds the dependencies on earlier waves to units. It returns the parts of units that other
// units wait for.
func (d *driver) gated(all []*planned, byName map[string]*planned, static []manifests.Object) []*planned {
	g := &gates{
		driver: d, byName: byName, static: map[string][]manifests.Object{}, sets: map[string]argocd.GateSet{},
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
		s = g.driver.argo.expander.Gates(p.Unit, g.static[p.Name])
	case p.def.GroupKind() == resourceSet:
		s = stepGates(p.Unit, p.declared.Objects)
	case p.declared.waved:
		s = g.driver.argo.expander.Gates(p.Unit, p.declared.Objects)
	}
	for _, u := range s.Units {
		g.names[u.Name] = true
	}
	g.sets[p.Name] = s
	return s
}

// confine removes objects that are not applied from what the parts of units wait for.
func confine(units []*planned, objects []manifests.Object) {
	kept := map[manifests.ID]bool{}
	for _, o := range objects {
		kept[o.ID()] = true
	}
	for _, p := range units {
		if p.gate {
			p.Ready.Objects = slices.DeleteFunc(p.Ready.Objects, func(id manifests.ID) bool { return !kept[id] })
		}
	}
}

// created returns the namespaces that units create for their objects and that no unit renders.
func (d *driver) created(claims []claim, units []*planned) []claim {
	var wanted, rendered []manifests.Object
	for _, c := range claims {
		rendered = append(rendered, c.object)
	}
	owner := map[string]int{}
	for i, p := range units {
		made := d.forPath(p, rendered)
		if p.declared != nil {
			made = p.declared.created
		}
		for _, o := range made {
			if d.ordinary(o.ID()) && o.Rules.Write == manifests.WriteCreate {
				continue
			}
			if _, ok := owner[o.GetName()]; !ok {
				owner[o.GetName()] = i
			}
			wanted = append(wanted, o)
		}
	}
	kept, warnings := argocd.Namespaces(wanted, rendered)
	d.warn(warnings...)
	var all []claim
	for _, o := range kept {
		i := owner[o.GetName()]
		o.Origin.Unit = unblockedAncestor(units[i], units)
		all = append(all, claim{o.ID(), o, units[i], i})
	}
	return all
}

// forPath returns the namespace that the plan sets for the objects of a state path, if there are
// objects in it. kubectl requires an existing namespace, so the repository may not contain it.
func (d *driver) forPath(p *planned, rendered []manifests.Object) []manifests.Object {
	for given, name := range d.options.PathNamespaces {
		inside := func(o manifests.Object) bool { return o.Origin.Unit == p.Name && o.GetNamespace() == name }
		if p.gate || name == "" || cleaned(given) != p.Name || !slices.ContainsFunc(rendered, inside) {
			continue
		}
		made := manifests.Object{
			Unstructured: render.NewNamespace(name),
			Origin:       manifests.Origin{Unit: p.Name, File: p.Name},
			Rules:        &manifests.Rules{Write: manifests.WriteCreate},
		}
		for _, o := range rendered { // the namespace belongs to the wave of the first of them
			if r := o.Rules; r != nil && inside(o) && cmp.Or(cmp.Compare(r.Phase, made.Rules.Phase), cmp.Compare(r.Wave, made.Rules.Wave)) < 0 {
				made.Rules.Phase, made.Rules.Wave = r.Phase, r.Wave
			}
		}
		return []manifests.Object{made}
	}
	return nil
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
