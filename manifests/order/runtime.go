package order

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// at returns the index of an object that was found; otherwise -1.
func (s *set) at(id manifests.ID, _ bool) int { return s.find(id.GroupKind(), id.Namespace, id.Name) }

// delegated orders the definition of a unit that is left to its tool. It returns the barrier that opens
// when the tool reports the unit as ready.
func (b *builder) delegated(u manifests.Unit, start int) int {
	tool := "Flux"
	if u.LeftToArgoCD {
		tool = "Argo CD"
	}
	done := b.barrier(u.Name + ": applied by " + tool)
	if start >= 0 {
		b.need(done, start, Ready, Declared, "dependency of "+u.Name)
	}
	definition, applied := b.byID[u.Definition]
	if !applied {
		return done
	}
	if u.LeftToArgoCD {
		b.leftToArgoCD(u, start, definition, done)
		return done
	}
	maker := b.at(b.products.Maker(u.Input))
	if maker >= 0 && b.units.after(b.unit[maker], u.Name) {
		b.deadlocks = append(b.deadlocks, Deadlock{u.Definition, u.Input,
			fmt.Sprintf("%s can never become ready: it needs %s, but %s waits for it", b.name(definition), b.name(maker), b.unit[maker])})
	}
	b.prefer(definition, maker, Ready, reference, "creates "+u.Input.String())
	// Flux waits for their definitions, not for their objects.
	for _, on := range slices.Sorted(maps.Keys(ancestors(b.units.index[u.Name], b.units.before))) {
		b.prefer(definition, b.at(b.units.list[on].Definition, true), Applied, handover, "spec.dependsOn")
	}
	b.soft = append(b.soft, link{from: definition, to: done, gate: Ready, kind: Declared, reason: "left to Flux", strength: handover})
	return done
}

// leftToArgoCD applies a definition after its dependencies, because Argo CD does not wait for them, and after the
// workloads of Argo CD. The edges are firm, so that the graph has a cycle if those workloads wait for the unit.
func (b *builder) leftToArgoCD(u manifests.Unit, start, definition, done int) {
	if start >= 0 {
		b.need(definition, start, Ready, Declared, "dependency of "+u.Name)
	}
	for i, it := range b.items {
		if it.id.Group == "apps" && it.id.Namespace == u.Definition.Namespace {
			b.need(definition, i, Ready, Declared, "applies "+u.Name)
		}
	}
	b.need(done, definition, Ready, Declared, "left to Argo CD")
}

// lateCRDs finds units that are left to Flux and must be ready before the maker of their input can exist.
func (b *builder) lateCRDs(o Options) {
	for _, u := range b.units.list {
		maker := b.at(b.products.Maker(u.Input))
		definition, applied := b.byID[u.Definition]
		if !u.Delegated() || !applied || maker < 0 || o.knows(b.items[maker].gvk) {
			continue
		}
		by := b.installer(b.items[maker].id.GroupKind())
		follows := func(other manifests.Unit) bool {
			return other.Definition == b.items[by].id && b.units.after(other.Name, u.Name)
		}
		if by >= 0 && (by == definition || b.units.after(b.unit[by], u.Name) || slices.ContainsFunc(b.units.list, follows)) {
			b.deadlocks = append(b.deadlocks, Deadlock{u.Definition, u.Input,
				fmt.Sprintf("%s can never become ready: it needs %s, whose CRD exists only after it", b.name(definition), b.name(maker))})
		}
	}
}

func (o Options) knows(gvk schema.GroupVersionKind) (known bool) {
	if o.KnownKind != nil {
		_, known = o.KnownKind(gvk)
	}
	return known
}

// outlines returns an error for each kind that a unit of Flux needs and that nothing can install.
func (s *set) outlines(o Options) (faults []error) {
	const flux = ".toolkit.fluxcd.io"
	opaque := func(id manifests.ID) bool {
		return strings.HasSuffix(id.Group, flux) && slices.Contains([]string{"Kustomization", "HelmRelease", "HelmChart"}, id.Kind)
	}
	if slices.ContainsFunc(s.units.list, func(u manifests.Unit) bool { return slices.ContainsFunc(u.Outline, opaque) }) {
		return nil // these can contain any CRD
	}
	seen := map[schema.GroupKind]bool{}
	for gv := range s.aggregated {
		seen[schema.GroupKind{Group: gv.Group}] = true
	}
	for _, u := range s.units.list {
		for _, id := range u.Outline {
			gk := id.GroupKind()
			if seen[gk] || seen[schema.GroupKind{Group: gk.Group}] || strings.HasSuffix(gk.Group, flux) {
				continue
			}
			seen[gk] = true
			if _, why := s.scope(gk.WithVersion(""), o); why.undefined {
				faults = append(faults, &undefinedError{fmt.Errorf("%s%s (%s)", why.before, u.Name, u.Origin)})
			}
		}
	}
	return faults
}

// installer returns the object that installs the CRD of a kind when the cluster runs, or -1.
func (s *set) installer(gk schema.GroupKind) int {
	if _, defined := s.definitions[gk]; defined || builtin.Lookup(gk) != nil {
		return -1
	}
	return s.at(s.products.Installer(gk.Group))
}

// installedKinds makes objects wait for the installer of their CRD. The CRD can come later still, so
// package apply retries.
func (b *builder) installedKinds(o Options) {
	for i, it := range b.items {
		gk := it.id.GroupKind()
		by := b.installer(gk)
		if _, aggregated := b.servedBy(i); by < 0 || aggregated || o.knows(it.gvk) {
			continue
		}
		gate := Applied // the installer may need the object to become ready
		if kinds.Of(b.items[by].id.GroupKind()).ReadyWithCRDs {
			gate = Ready
		}
		if openshift.Installs(b.items[by].id.GroupKind()) {
			gate = Ready
			b.sharedGroup(i, by)
		}
		b.prefer(i, by, gate, reference, "installs the CRD")
		switch {
		case b.byKind[gk][0] != i:
		case b.simulated:
			b.warn("%s cannot be applied on a simulated cluster, because %s does not install its CRD there", b.sample(b.byKind[gk]), b.name(by))
		default:
			b.warn("the CRD for %s is not in the repository; Refloat expects %s to install it", kindName(gk), b.name(by))
		}
	}
}

// startChecks makes an operator wait for the CRDs that it looks for only at its start. It skips CRDs
// that wait for pods, because those may need the operator for their network.
func (b *builder) startChecks(workloads []workload) {
	pods := make([]int, len(workloads))
	for i, w := range workloads {
		pods[i] = w.index
	}
	for _, operator := range kinds.Controllers() {
		check := operator.NeedsAtStart
		if check == nil {
			continue
		}
		at := slices.IndexFunc(pods, func(i int) bool { return operator.RunsIn(b.items[i].Unstructured) })
		if at < 0 {
			continue
		}
		before := predecessors(b.nodes(), b.strong)
		for _, gk := range b.definedKinds() {
			if crd := b.definitions[gk].index; gk.Group == check.GroupKind().Group && len(among(pods, crd, before)) == 0 {
				b.prefer(pods[at], crd, Served, reference, "checked only at the start")
			}
		}
	}
}

// nodePools makes workloads wait for the node pool that they must run on.
func (b *builder) nodePools(workloads []workload) {
	for _, w := range workloads {
		b.prefer(w.index, b.nodePoolOf(w), Applied, reference, "nodes")
	}
}

func (s *set) nodePoolOf(w workload) int {
	if s.items[w.index].id.Kind == "DaemonSet" { // it is ready without nodes
		return -1
	}
	for _, gk := range s.poolKinds {
		if pool := s.find(gk, "", requiredValue(w, kinds.Of(gk).NodeLabel)); pool >= 0 {
			return pool
		}
	}
	return -1
}

// requiredValue returns the one value that a label must have on the nodes of a workload; empty if there is none.
func requiredValue(w workload, label string) string {
	name := nested.String(w.spec, "nodeSelector", label)
	terms := nested.Maps(w.spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
	if len(terms) == 1 {
		for _, e := range nested.Maps(terms[0], "matchExpressions") {
			if values := nested.Strings(e, "values"); e["key"] == label && e["operator"] == "In" && len(values) == 1 {
				name = values[0]
			}
		}
	}
	return name
}
