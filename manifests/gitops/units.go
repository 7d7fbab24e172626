package gitops

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// planned is a unit while the result is built.
type planned struct {
	manifests.Unit
	def      manifests.ID
	declared *declaration // nil for a state path, a delegated unit and a part of a unit
	parent   string       // the unit that rendered the definition
	gate     bool         // a part of a unit that others wait for
}

// planner turns the expanded definitions into units with all their dependencies.
type planner struct {
	*problems
	attempt attempts
	state   *state
	turns   []manifests.ID
	all     []*planned
	byName  map[string]*planned
}

// units returns the units of the result, each after those that it waits for.
func (n *planner) units(paths []manifests.Unit, static []manifests.Object, argo *argoTool) ([]*planned, error) {
	n.byName = map[string]*planned{}
	for _, u := range paths {
		n.all = append(n.all, &planned{Unit: u})
	}
	for _, id := range n.attempt.ids() {
		a := n.attempt[id]
		if a.delegated != nil {
			n.all = append(n.all, &planned{Unit: *a.delegated})
		}
		if a.declared == nil || a.declared.generator {
			continue
		}
		effective := n.state.objects[id]
		p := &planned{Unit: a.declared.Unit, def: id, declared: a.declared, parent: effective.object.Origin.Unit}
		p.Origin = effective.object.Origin
		if maker := n.turns[effective.turn]; maker.GroupKind() == index.FluxInstance && !n.attempt.leaves() {
			p.Definition = maker // Refloat applies this object, and the tool generates the definition from it
		}
		n.all = append(n.all, p)
	}
	for _, p := range n.all {
		n.byName[p.Name] = p
	}
	n.all = append(n.all, gated(argo, n.all, n.byName, static)...)
	if err := n.resolve(); err != nil {
		return nil, err
	}
	for _, p := range n.all {
		inherit(p, n.byName, map[string]bool{})
	}
	n.widen()
	return sorted(n.all, n.byName)
}

// resolve checks that the units in dependencies exist.
func (n *planner) resolve() error {
	skipped := map[string]bool{}
	for id, a := range n.attempt {
		if a.declared == nil {
			skipped[unitName(id)] = true
		}
	}
	var faults []error
	for _, p := range n.all {
		var kept []manifests.Dependency
		for _, dep := range p.After {
			switch {
			case n.byName[dep.Unit] != nil:
				kept = append(kept, dep)
			case skipped[dep.Unit]:
				n.warn(fmt.Sprintf("%s: %s: %s names %s, which is skipped: Refloat does not wait for it", p.Origin, p.Name, dep.Reason, dep.Unit))
			case n.attempt.mayDeclare(dep.Unit):
				n.warn(fmt.Sprintf("%s: %s: %s names %s, which may be in a unit that is left to Flux: Refloat does not wait for it",
					p.Origin, p.Name, dep.Reason, dep.Unit))
			default:
				faults = append(faults, new(manifests.Problemf(manifests.MissingDependency, p.Origin,
					"%s: %s names %s, which is not in the repository", p.Name, dep.Reason, dep.Unit)))
			}
		}
		p.After = kept
	}
	return n.tolerated(faults)
}

// inherit makes a unit wait for the dependencies of its parent, because its definition is applied
// only after them.
func inherit(p *planned, byName map[string]*planned, done map[string]bool) {
	parent := byName[p.parent]
	if p.declared == nil || parent == nil || parent == p || done[p.Name] {
		return
	}
	done[p.Name] = true
	inherit(parent, byName, done)
	for _, dep := range parent.After {
		if dep.Unit == p.Name || slices.ContainsFunc(p.After, func(has manifests.Dependency) bool { return has.Unit == dep.Unit }) {
			continue
		}
		p.After = append(p.After, manifests.Dependency{Unit: dep.Unit, Reason: dep.ReasonIn(parent.Name)})
	}
}

// widen extends the dependencies on a unit. If the health of a unit includes definitions, its
// dependents also wait for the units of these definitions. On a cluster, a definition is healthy
// when its unit is ready.
func (n *planner) widen() {
	children := map[string][]*planned{}
	byDefinition := map[manifests.ID]*planned{}
	for _, p := range n.all {
		if p.declared != nil && p.parent != p.Name {
			children[p.parent] = append(children[p.parent], p)
		}
		byDefinition[p.def] = p
	}
	declared := map[string][]string{}
	for _, p := range n.all {
		for _, dep := range p.After {
			declared[p.Name] = append(declared[p.Name], dep.Unit)
		}
	}
	waitsFor := func(unit string) []string { return declared[unit] }
	n.findDeadlock(declared, func(p *planned) []*planned { return includes(p, children, byDefinition) })
	for _, p := range n.all {
		has := map[string]bool{p.Name: true}
		queue := slices.Clone(p.After)
		for _, dep := range queue {
			has[dep.Unit] = true
		}
		for len(queue) > 0 {
			dep := queue[0]
			queue = queue[1:]
			for _, behind := range includes(n.byName[dep.Unit], children, byDefinition) {
				if has[behind.Name] {
					continue
				}
				has[behind.Name] = true
				if manifests.Reachable(declared[behind.Name], waitsFor)[p.Name] {
					n.warn(fmt.Sprintf("%s: %s waits for %s, which includes %s, which waits for the first: on the cluster, they would wait forever",
						p.Origin, p.Name, dep.Unit, behind.Name))
					continue
				}
				next := manifests.Dependency{Unit: behind.Name, Reason: fmt.Sprintf("%s on %s, which includes it", dep.Reason, dep.Unit)}
				p.After = append(p.After, next)
				queue = append(queue, manifests.Dependency{Unit: next.Unit, Reason: dep.Reason})
			}
		}
	}
	for _, p := range n.all {
		p.Ready.Objects = slices.DeleteFunc(p.Ready.Objects, func(id manifests.ID) bool { return byDefinition[id] != nil })
	}
}

// findDeadlock reports a Kustomization whose health includes another one that waits for it. Refloat would get past that.
func (n *planner) findDeadlock(declared map[string][]string, included func(*planned) []*planned) {
	checks := map[string][]string{}
	for _, p := range n.all {
		for _, child := range included(p) {
			if child != p && p.def.GroupKind() == index.FluxKustomization && child.def.GroupKind() == index.FluxKustomization {
				checks[p.Name] = append(checks[p.Name], child.Name)
			}
		}
	}
	waitsFor := func(unit string) []string { return slices.Concat(declared[unit], checks[unit]) }
	for _, p := range n.all {
		for _, child := range checks[p.Name] {
			if manifests.Reachable(waitsFor(child), waitsFor)[p.Name] {
				n.warnings = append(n.warnings, manifests.Problemf(manifests.FluxWillFail, p.Origin,
					"%s waits until %s is ready, which waits for the first: remove wait, the health check or dependsOn", p.Name, child))
				return
			}
		}
	}
}

// includes returns the units of the definitions that the health of a unit includes.
func includes(p *planned, children map[string][]*planned, byDefinition map[manifests.ID]*planned) []*planned {
	if p.Ready.All && p.declared != nil && p.declared.apart {
		return nil
	}
	if p.Ready.All {
		return children[p.Name]
	}
	var all []*planned
	for _, id := range p.Ready.Objects {
		if behind := byDefinition[id]; behind != nil && behind.declared != nil {
			all = append(all, behind)
		}
	}
	return all
}

// sorted puts units after those that they wait for and otherwise keeps their order.
func sorted(all []*planned, byName map[string]*planned) ([]*planned, error) {
	const (
		open = 1
		done = 2
	)
	mark := map[string]int{}
	var out []*planned
	var path []string
	var visit func(p *planned) error
	visit = func(p *planned) error {
		switch mark[p.Name] {
		case done:
			return nil
		case open:
			names := append(path[slices.Index(path, p.Name):], p.Name)
			return new(manifests.Problemf(manifests.DependencyCycle, p.Origin,
				"units wait for each other in a cycle: %s; remove one dependency", strings.Join(names, " -> ")))
		}
		mark[p.Name] = open
		path = append(path, p.Name)
		for _, dep := range p.After {
			if err := visit(byName[dep.Unit]); err != nil {
				return err
			}
		}
		path = path[:len(path)-1]
		mark[p.Name] = done
		out = append(out, p)
		return nil
	}
	for _, p := range all {
		if err := visit(p); err != nil {
			return nil, err
		}
	}
	return out, nil
}
