package gitops

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/render"
)

// claim is the rendering of an object by one unit.
type claim struct {
	id     manifests.ID
	object manifests.Object
	unit   *planned // nil for a state path
	rank   int      // the lowest rank wins
}

// merger makes one list of objects to apply from the renderings of all units.
type merger struct {
	*problems
	cluster clusterKinds
	tools   toolset
	units   []*planned
	// pathNamespaces is as in Options.
	pathNamespaces map[string]string
	// assume is Options.Assume.
	assume bool
	// alsoIn becomes Result.AlsoIn.
	alsoIn map[manifests.ID][]string
}

// merged keeps one rendering of each object. Units win over state paths, because their tool manages
// the object in the end. Among units, the one that others wait for wins.
func (m *merger) merged(static []manifests.Object) ([]manifests.Object, error) {
	var claims []claim
	for i, p := range m.units {
		if p.declared == nil {
			continue
		}
		m.cluster.state.place(p.declared.Objects, p.declared.Namespace)
		for _, o := range p.declared.Objects {
			claims = append(claims, claim{o.ID(), o, p, i})
		}
	}
	for _, o := range static {
		claims = append(claims, claim{o.ID(), o, nil, len(m.units)})
	}
	taken := map[manifests.ID]bool{}
	for _, c := range claims {
		taken[c.id] = true
	}
	for i, p := range m.units {
		for _, o := range p.implied() {
			if id := o.ID(); !taken[id] && !m.cluster.ordinary(id) {
				taken[id] = true
				claims = append(claims, claim{id, o, p, i})
			}
		}
	}
	claims = append(claims, m.created(claims)...)
	slices.SortStableFunc(claims, func(a, b claim) int {
		return cmp.Or(a.id.Compare(b.id), cmp.Compare(a.rank, b.rank))
	})
	var kept []manifests.Object
	var faults []error
	var first claim
	for _, c := range claims {
		if c.id != first.id || first.object.Unstructured == nil {
			first = c
			kept = append(kept, c.object)
			continue
		}
		m.alsoIn[c.id] = append(m.alsoIn[c.id], c.object.Origin.Unit)
		if err := m.again(first, c, &kept[len(kept)-1]); err != nil {
			faults = append(faults, err)
		}
	}
	return kept, render.JoinFirst(faults)
}

func (p *planned) implied() []manifests.Object {
	if p.declared == nil {
		return namespacesOf(p.Unit)
	}
	return p.declared.Implied
}

// again checks an object that is rendered a second time.
func (m *merger) again(first, second claim, kept *manifests.Object) error {
	if second.unit == nil && first.object.Origin.File == second.object.Origin.File {
		return nil // the state path contains the file that the unit renders
	}
	owners := append(first.ownership(), second.ownership()...)
	same, err := render.Equal(unowned(first.object, owners), unowned(second.object, owners))
	if err != nil {
		return err
	}
	// The object keeps its place in the first unit, which may need it.
	takeSecond := func() {
		kept.Unstructured = second.object.Unstructured
		kept.Origin.File, kept.Origin.Line = second.object.Origin.File, second.object.Origin.Line
	}
	by := fmt.Sprintf("by %s and by %s", where(first), where(second))
	differs := fmt.Sprintf("%s is rendered twice with different content, %s", second.id, by)
	switch {
	case same:
		m.warn(fmt.Sprintf("%s is rendered twice, identically, %s: it is applied once, with %s", second.id, by, first.object.Origin.Unit))
	case first.ifAbsent() || second.ifAbsent():
		if !second.ifAbsent() {
			takeSecond()
		}
		m.warn(fmt.Sprintf("%s: Flux skips a CRD in crds that exists, so the one at %s is applied; keep one", differs, kept.Origin))
	case first.ofFlux() && (second.ofFlux() || second.unit == nil):
		// A definition keeps the content that was expanded.
		isDefinition := m.tools.tool(second.id.GroupKind()) != nil
		expanded := m.cluster.state.objects[second.id].object.Unstructured == second.object.Unstructured
		unread := manifests.HasSOPSData(first.object.Object) // it stays, so that the missing key is reported
		if second.unit != nil && !unread && (!isDefinition || expanded) {
			takeSecond()
		}
		m.warnOfConflict(second, differs+": in Flux the last one wins; keep one")
	case first.ofArgoCD() && second.ofArgoCD():
		m.warnOfConflict(second, differs+": Refloat applies the first, and in Argo CD the last sync wins; keep one")
	case m.assume: // such as an installation of Argo CD that its own Application replaces
		m.warnings = append(m.warnings, manifests.Problemf(manifests.DuplicateObject, second.object.Origin,
			"%s: only the first was checked, and a rebuild by Refloat refuses both", differs))
	default:
		return fmt.Errorf("%s: %s: keep one", second.object.Origin, differs)
	}
	return nil
}

// warnOfConflict warns of an object that a tool applies in two versions. Lint sees only one, so for a workload, which can lack
// much, refloat try makes that a finding.
func (m *merger) warnOfConflict(second claim, message string) {
	if _, hasPods := workload.Path(second.id.GroupKind()); hasPods && m.assume {
		m.warnings = append(m.warnings, manifests.Problemf(manifests.DuplicateObject, second.object.Origin, "%s", message))
		return
	}
	m.warn(message)
}

func (c claim) ifAbsent() bool {
	return c.unit != nil && c.unit.declared != nil && c.unit.declared.IfAbsent[c.id]
}

func (c claim) ofFlux() bool { return c.unit != nil && flux.Defines(c.unit.def.GroupKind()) }

func (c claim) ofArgoCD() bool { return c.unit != nil && c.unit.def.Group == argocd.Group }

func where(c claim) string { return fmt.Sprintf("%s (%s)", c.object.Origin.Unit, c.object.Origin) }

func (c claim) ownership() []string {
	if c.unit == nil || c.unit.declared == nil {
		return nil
	}
	return slices.Clone(c.unit.declared.Ownership)
}

// unowned returns a copy of an object without the labels and annotations of its owners.
func unowned(o manifests.Object, keys []string) manifests.Object {
	o.Unstructured = o.DeepCopy()
	without := func(entries map[string]string) map[string]string {
		for _, key := range keys {
			delete(entries, key)
		}
		if len(entries) == 0 {
			return nil // removes the field
		}
		return entries
	}
	o.SetLabels(without(o.GetLabels()))
	o.SetAnnotations(without(o.GetAnnotations()))
	return o
}

// applicable removes the objects of a tool that the manifests do not install, and returns their IDs.
func (m *merger) applicable(objects []manifests.Object, last attempts) (kept []manifests.Object, removed []manifests.ID) {
	left := map[string][]manifests.Object{}
	kept = objects[:0:0]
	for _, o := range objects {
		gk := o.GroupKind()
		// Refloat could not wait for a unit that is left to Flux without its definition, even if the Flux Operator installs the kind.
		a := last[o.ID()]
		awaited := a != nil && a.delegated != nil && m.cluster.state.operated(gk)
		if t := m.tools.owner(gk); t != nil && !m.cluster.known(gk) && !awaited {
			why := fmt.Sprintf("because the manifests do not install %[1]s; "+
				"the workloads are applied, but %[2]s until you add %[1]s", t.name(), manifests.NoSync)
			if t.name() == flux.Tool && m.cluster.known(index.FluxKustomization) {
				why = "because the Flux in the manifests has no controller for this kind; " +
					"add it (for images: flux bootstrap --components-extra=image-reflector-controller,image-automation-controller)"
			}
			if m.cluster.state.operated(gk) {
				why = "because the Flux Operator installs its kind; Flux creates the objects of a FluxInstance when it starts"
			}
			left[why] = append(left[why], o)
			removed = append(removed, o.ID())
			continue
		}
		kept = append(kept, o)
	}
	for why, all := range left {
		verb := "is"
		if len(all) > 1 {
			verb = "are"
		}
		subject := text.AndMore(all[0].ID().String(), len(all))
		m.warn(fmt.Sprintf("%s: %s %s read but not applied, %s", all[0].Origin, subject, verb, why))
	}
	return kept, removed
}

// created returns the namespaces that units create for their objects and that no unit renders.
func (m *merger) created(claims []claim) []claim {
	var wanted, rendered []manifests.Object
	for _, c := range claims {
		rendered = append(rendered, c.object)
	}
	owner := map[string]int{}
	for i, p := range m.units {
		made := m.forPath(p, rendered)
		if p.declared != nil {
			made = p.declared.created
		}
		for _, o := range made {
			if m.cluster.ordinary(o.ID()) && o.Rules.Write == manifests.WriteCreate {
				continue
			}
			if _, ok := owner[o.GetName()]; !ok {
				owner[o.GetName()] = i
			}
			wanted = append(wanted, o)
		}
	}
	kept, warnings := argocd.Namespaces(wanted, rendered)
	m.warn(warnings...)
	var all []claim
	for _, o := range kept {
		i := owner[o.GetName()]
		o.Origin.Unit = unblockedAncestor(m.units[i], m.units)
		all = append(all, claim{o.ID(), o, m.units[i], i})
	}
	return all
}

// forPath returns the namespace that the plan sets for the objects of a state path, if there are
// objects in it. kubectl requires an existing namespace, so the repository may not contain it.
func (m *merger) forPath(p *planned, rendered []manifests.Object) []manifests.Object {
	for given, name := range m.pathNamespaces {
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

// withManagedNamespaces adds the namespaces that ArtifactGenerators create, unless the objects have
// them. Each belongs to the unit of its generator.
func (m *merger) withManagedNamespaces(ctx context.Context, objects []manifests.Object) []manifests.Object {
	t, _ := m.tools.tool(index.FluxKustomization).(fluxTool)
	for _, o := range slices.Clone(objects) {
		if o.GroupKind() != flux.GeneratorKind {
			continue
		}
		made, warnings := t.ManagedNamespaces(ctx, o, m.cluster.state)
		m.warnings = append(m.warnings, warnings...)
		for _, namespace := range made {
			at, found := slices.BinarySearchFunc(
				objects,
				namespace.ID(),
				func(o manifests.Object, id manifests.ID) int { return o.ID().Compare(id) },
			)
			if !found && !m.cluster.ordinary(namespace.ID()) {
				objects = slices.Insert(objects, at, namespace)
			}
		}
	}
	return objects
}

// bootstrapped applies the CRDs and the namespace of a tool that manages itself before everything
// that its own definitions wait for. Users install the tool before it can read its first
// definition, so no wave in the repository covers these objects.
func (m *merger) bootstrapped(objects []manifests.Object) {
	byName := map[string]*planned{}
	for _, p := range m.units {
		byName[p.Name] = p
	}
	for _, o := range objects {
		p := byName[o.Origin.Unit]
		if p != nil && len(p.After) > 0 && m.ownInstallation(p, o) {
			first := byName[unblockedAncestor(p, m.units)]
			first.First = append(first.First, o.ID())
		}
	}
}

// ownInstallation reports whether the tool needs the object before it can read the definition of
// the unit.
func (m *merger) ownInstallation(p *planned, o manifests.Object) bool {
	reader := m.tools.tool(p.def.GroupKind())
	if reader == nil {
		return false
	}
	switch id := o.ID(); id.GroupKind() {
	case index.CRD:
		return reader.owns(manifests.ReadCRD(o.Object).Kind)
	case index.Namespace:
		argo, isArgo := reader.(*argoTool)
		return isArgo && id.Name == argo.home(m.cluster.state)
	}
	return false
}
