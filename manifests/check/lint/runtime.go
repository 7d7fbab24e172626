package lint

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/order"
)

// installer returns the object that installs the CRDs of an API group when the cluster runs, or nil.
func (s *state) installer(group string) *item {
	id, _ := s.produced.Installer(group)
	return s.Get(id)
}

// installedLater reports whether a kind exists only after its installer has run.
func (s *state) installedLater(gk schema.GroupKind) bool {
	return s.unknownKind(gk) && s.installer(gk.Group) != nil
}

// unknownKind reports whether a kind is neither built in, nor given, nor defined in the manifests.
func (s *state) unknownKind(gk schema.GroupKind) bool {
	_, defined := s.Definition(gk)
	_, given := s.known[gk]
	return !defined && !given && builtin.Lookup(gk) == nil
}

// lacksKind reports whether a kind is unknown, and no installer or unread source may define it.
func (s *state) lacksKind(gk schema.GroupKind) bool {
	return s.unknownKind(gk) && s.installer(gk.Group) == nil && s.definedBy(gk.Group) == nil && s.uninstalled(gk) == nil
}

// deadlocks reports those that the check of waves does not.
func deadlocks(c *checker, graph *order.Graph) {
	for _, d := range graph.Deadlocks {
		it, needed := c.Get(d.Object), c.Get(d.Missing)
		inWaves := needed != nil && it != nil && needed.Origin.Unit == it.Origin.Unit && blocking[d.Missing.GroupKind()]
		if d.Missing.Group == "apps" && c.in.Planned { // it is about the network, and the plan knows whether the cluster has one
			if !c.in.NodesUnready {
				continue
			}
			d.Severity = Error
		}
		fromTheStart := c.bootstrapSecrets[d.Missing] || slices.Contains(c.in.Kept, d.Missing)
		if it != nil && !inWaves && !fromTheStart {
			c.report(it, finding{rule: manifests.OrderDeadlock, severity: d.Severity, subject: d.Missing.String(),
				message: d.Message, fix: d.Fix})
		}
	}
}

// waitingFor returns the definitions that are left to Flux and need one of the objects to be
// reconciled first. They cannot install its controller.
func waitingFor(c *checker, objects []*item) (definitions []*item) {
	for _, u := range c.in.Units {
		maker, _ := c.produced.Maker(u.Input)
		if it := c.Get(u.Definition); u.Delegated() && (slices.Contains(objects, it) || slices.Contains(objects, c.Get(maker))) {
			definitions = append(definitions, it)
		}
	}
	return definitions
}

// besideRelease reports custom resources whose CRD comes from a definition or a package that their own unit declares.
func besideRelease(c *checker) {
	all := groups{}
	for _, it := range c.Items {
		var source *item
		if crd, defined := c.Definition(it.ID.GroupKind()); defined {
			source = crd.By
		} else if c.installedLater(it.ID.GroupKind()) {
			source = c.installer(it.ID.Group)
		}
		if source == nil {
			continue
		}
		if templatedTogether(c, it, source) {
			all.add(it, finding{rule: "resource-beside-its-release", subject: it.Origin.Unit, stuck: fluxTool,
				message: "Flux would be stuck on a new cluster: " + it.Origin.Unit + " has {}, but the CRD is a template of the same chart",
				why:     "Helm looks up the kinds of all templates before it installs any. Refloat gets past this, but Flux alone never does.",
				fix:     "Move the custom resource to a later release, or make it a post-install hook."})
		}
		applier := c.dryRunBy(it)
		if applier == nil || anyInTime(c, c.in.AlsoIn[source.ID], it) {
			continue
		}
		if by := leadingTo(c, source, it.Origin.Unit); by != nil && !by.Is(index.CRD) { // both tools apply a CRD first
			all.add(it, finding{rule: "resource-beside-its-release", subject: by.ID.String(), stuck: applier,
				message: fmt.Sprintf("%s would be stuck on a new cluster: %s has {}, but the CRD comes from %s, which it has not applied yet",
					applier.name, it.Origin.Unit, by.ID)})
		}
	}
	all.report(c)
}

// templatedTogether reports whether Helm needs the kind of an object of a HelmRelease before it installs the template with
// its CRD. Helm first installs the crds directory, whose objects get no annotation of the release. Then it looks up the kinds
// of all templates. It looks up the kind of a hook only when it runs that hook.
func templatedTogether(c *checker, it, crd *item) bool {
	by := c.definitionOf(it)
	if by == nil || !by.Is(index.HelmRelease) || !crd.Is(index.CRD) || crd.Origin.Unit != it.Origin.Unit {
		return false
	}
	isTemplate := crd.Annotations["meta.helm.sh/release-name"] != "" || crd.EffectiveRules().Hook != nil
	return isTemplate && (it.EffectiveRules().Hook == nil || inEarlierWave(it, crd))
}

// dryRunBy returns the tool that applies nothing of a unit while the kind of this object is unknown, whatever its wave; nil if
// there is none. The kinds of a tool exist before it reads anything.
func (s *state) dryRunBy(it *item) *gitopsTool {
	switch by := s.definitionOf(it); {
	case by == nil:
	case by.Is(index.FluxKustomization) && tool(it.ID.Group) != "fluxcd.io" && it.ID.Group != index.FluxInstance.Group:
		return fluxTool
	case by.Is(index.Application) && it.ID.Group != by.ID.Group && !argocd.SkipsDryRun(by.Object, it.Object):
		return argoTool
	}
	return nil
}

// leadingTo returns an object if it is in a unit, or else the definition in the unit that deploys it, or nil. It follows nested
// ones only for Flux, because Applications can manage each other.
func leadingTo(c *checker, it *item, unit string) *item {
	if it.Origin.Unit == unit {
		return it
	}
	for range c.units { // a root deploys itself
		if it = c.definitionOf(it); it == nil || it.Origin.Unit == unit {
			return it
		}
		if it.Is(index.Application) {
			break
		}
	}
	return nil
}

// startChecks reports objects that an operator ignores, because a CRD is missing when it starts.
func startChecks(c *checker) {
	for _, operator := range kinds.Controllers() {
		check := operator.NeedsAtStart
		if check == nil {
			continue
		}
		users := where(c.Items, func(it *item) bool { return check.UsedBy(it.Unstructured) })
		at := slices.IndexFunc(c.Items, func(it *item) bool { return operator.RunsIn(it.Unstructured) })
		if _, exists := c.known[check.GroupKind()]; exists || at < 0 {
			continue
		}
		f := finding{rule: "crd-needed-at-start", subject: check.CRD}
		switch crd, defined := c.Definition(check.GroupKind()); {
		case !defined:
			f.by = c.definedBy(check.GroupKind().Group)
			f.message = fmt.Sprintf("%s ignores {}, because the CRD %s is missing", operator.Name, check.CRD)
		case !precedes(c, crd.By, c.Items[at]):
			f.severity = Warning
			f.message = fmt.Sprintf("%s ignores {} if it starts before the CRD %s exists, and no declared order prevents that",
				operator.Name, check.CRD)
		default:
			continue
		}
		c.reportAll(users, f)
	}
}

// precedes reports whether Flux or Argo CD applies a CRD before an object.
func precedes(c *checker, crd, it *item) bool {
	if crd.Origin.Unit == it.Origin.Unit {
		return !inEarlierWave(it, crd)
	}
	return unitsUpTo(c, it.Origin.Unit)[crd.Origin.Unit] || c.units[crd.Origin.Unit].Definition.Name == ""
}

// unitsUpTo returns a unit and those that Flux or Argo CD applies before it.
func unitsUpTo(c *checker, unit string) map[string]bool {
	if known := c.upTo[unit]; known != nil {
		return known
	}
	c.upTo[unit] = manifests.Reachable([]string{unit}, func(name string) (earlier []string) {
		for _, d := range c.units[name].After {
			earlier = append(earlier, d.Unit)
		}
		if definition := c.Get(c.units[name].Definition); definition != nil {
			earlier = append(earlier, definition.Origin.Unit)
		}
		return earlier
	})
	return c.upTo[unit]
}

// anyInTime reports whether one of the units is that of an object, or does not wait for that one.
func anyInTime(c *checker, units []string, it *item) bool {
	own := it.Origin.Unit
	return slices.ContainsFunc(units, func(unit string) bool { return unit == own || !unitsUpTo(c, unit)[own] })
}

// unitsWith returns all units that render an object.
func unitsWith(c *checker, it *item) []string {
	return append([]string{it.Origin.Unit}, c.in.AlsoIn[it.ID]...)
}

// lateNamespaces reports Kustomizations of Flux with objects in a namespace that only later units create.
func lateNamespaces(c *checker) {
	makers := map[string][]string{}
	for _, ns := range c.OfKind(index.Namespace) {
		if !builtin.Namespace(ns.ID.Name) {
			makers[ns.ID.Name] = unitsWith(c, ns)
		}
	}
	for secret := range c.bootstrapSecrets {
		delete(makers, secret.Namespace)
	}
	all := groups{}
	for _, it := range c.Items {
		ns, own := it.ID.Namespace, it.Origin.Unit
		ofFlux := c.units[own].Definition.GroupKind() == index.FluxKustomization
		if ofFlux && makers[ns] != nil && !anyInTime(c, makers[ns], it) {
			all.add(it, finding{rule: "missing-namespace", severity: Warning, subject: ns, stuck: fluxTool,
				missing: manifests.NewID(index.Namespace, "", ns), fix: "Move the Namespace to this Kustomization or an earlier one.",
				message: fmt.Sprintf("Flux would be stuck on a new cluster: %s has {}, but Namespace %s comes from %s, which waits for it",
					own, ns, makers[ns][0])})
		}
	}
	all.report(c)
}

// lateInputs reports definitions of Flux that take values from an object of a unit that waits for them.
func lateInputs(c *checker) {
	for _, r := range c.refs {
		values := c.target(r.to)
		if !r.input || r.optional || values == nil || c.bootstrapSecrets[r.to] {
			continue
		}
		own, maker := flux.UnitName(r.from.ID), values.Origin.Unit
		if maker != own && unitsUpTo(c, maker)[own] { // the rendering reports values from the unit itself
			c.report(r.from, finding{rule: manifests.OrderDeadlock, severity: Warning, subject: r.to.String(), stuck: fluxTool,
				message: fmt.Sprintf("Flux would be stuck on a new cluster: {} takes values from %s of %s, which waits for it", r.to, maker),
				fix:     "Move it to a Kustomization that is applied earlier. If you apply it by hand, pass it with --bootstrap-file."})
		}
	}
}
