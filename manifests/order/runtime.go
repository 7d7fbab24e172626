package order

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

func (o Options) knows(gvk schema.GroupVersionKind) (known bool) {
	if o.KnownKind != nil {
		_, known = o.KnownKind(gvk)
	}
	return known
}

// outlines returns a problem for each kind that a unit of Flux needs and that nothing can install.
func (s *set) outlines(o Options) (faults manifests.Problems) {
	const flux = ".toolkit.fluxcd.io"
	opaque := func(id manifests.ID) bool {
		return strings.HasSuffix(id.Group, flux) && slices.Contains([]string{"Kustomization", "HelmRelease", "HelmChart"}, id.Kind)
	}
	if slices.ContainsFunc(s.units.list, func(u manifests.Unit) bool { return slices.ContainsFunc(u.Outline, opaque) }) {
		return nil // these can contain any CRD
	}
	seen := map[schema.GroupKind]bool{}
	for gv := range s.Aggregated {
		seen[schema.GroupKind{Group: gv.Group}] = true
	}
	for _, u := range s.units.list {
		for _, id := range u.Outline {
			gk := id.GroupKind()
			if seen[gk] || seen[schema.GroupKind{Group: gk.Group}] || strings.HasSuffix(gk.Group, flux) {
				continue
			}
			seen[gk] = true
			if _, why := s.scope(gk.WithVersion(""), o); why.rule == manifests.MissingDefinition {
				faults = append(faults, problemf(why.rule, "%s%s (%s)", why.before, u.Name, u.Origin))
			}
		}
	}
	return faults
}

// installer returns the object that installs the CRD of a kind when the cluster runs, or -1.
func (s *set) installer(gk schema.GroupKind) int {
	if _, defined := s.Definition(gk); defined || builtin.Lookup(gk) != nil {
		return -1
	}
	return s.at(s.products.Installer(gk.Group))
}

// installedKinds makes objects wait for the installer of their CRD. The CRD can come later still, so
// package apply retries.
func installedKinds(s *set, g *draft, declared *declaredOrder, o Options) {
	for i, it := range s.Items {
		gk := it.ID.GroupKind()
		by := s.installer(gk)
		if by < 0 || s.Aggregated[it.GVK.GroupVersion()] != nil || o.knows(it.GVK) {
			continue
		}
		gate := Applied // the installer may need the object to become ready
		if s.Items[by].Facts().ReadyWithCRDs {
			gate = Ready
		}
		if openshift.Installs(s.Items[by].ID.GroupKind()) {
			gate = Ready
			sharedGroup(s, g, declared, i, by)
		}
		g.prefer(i, by, gate, reference, "installs the CRD")
		if s.OfKind(gk)[0] == it {
			g.warn("the CRD for %s is not in the repository; Refloat expects %s to install it", kindName(gk), g.name(by))
		}
	}
}

// startChecks makes an operator wait for the CRDs that it looks for only at its start. It skips CRDs
// that wait for pods, because those may need the operator for their network.
func startChecks(s *set, g *draft) {
	pods := podPositions(s.Workloads)
	for _, operator := range kinds.Controllers() {
		check := operator.NeedsAtStart
		if check == nil {
			continue
		}
		at := slices.IndexFunc(pods, func(i int) bool { return operator.RunsIn(s.Items[i].Unstructured) })
		if at < 0 {
			continue
		}
		before := predecessors(g.nodes(), g.strong)
		for _, d := range s.CRDs {
			if crd := d.By.At; d.Kind.Group == check.GroupKind().Group && len(among(pods, crd, before)) == 0 {
				g.prefer(pods[at], crd, Served, reference, "checked only at the start")
			}
		}
	}
}

// ownCRDs makes an operator wait for the CRDs that come with it. Otherwise it exits, or ignores their kinds until it starts again.
// Its roles tell which those are. If it has all rights, only the file of its product does.
func ownCRDs(s *set, g *draft, declared *declaredOrder) {
	operators := s.Operators()
	for _, crd := range s.CRDs {
		for _, w := range slices.Concat(operators[crd.Kind], s.controllersOf(crd.Kind)) {
			if w.Origin.Unit == crd.By.Origin.Unit && declared.whyBefore(w.At, crd.By.At) == "" {
				g.prefer(w.At, crd.By.At, Served, startup, "its CRD")
			}
		}
	}
}

// controllersOf returns the workloads that reconcile a kind, by the file of their product. Jobs do not keep running.
func (s *set) controllersOf(gk schema.GroupKind) (running []*index.Workload) {
	for _, c := range kinds.Controllers() {
		if !c.Handles.Match(gk) {
			continue
		}
		for _, w := range s.Workloads {
			if w.ID.Group != "batch" && c.RunsIn(w.Unstructured) {
				running = append(running, w)
			}
		}
	}
	return running
}

func (s *set) nodePoolOf(w *index.Workload) int {
	if w.ID.Kind == "DaemonSet" { // it is ready without nodes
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
func requiredValue(w *index.Workload, label string) string {
	name := nested.String(w.Pod, "nodeSelector", label)
	terms := nested.Maps(w.Pod, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
	if len(terms) == 1 {
		for _, e := range nested.Maps(terms[0], "matchExpressions") {
			if values := nested.Strings(e, "values"); e["key"] == label && e["operator"] == "In" && len(values) == 1 {
				name = values[0]
			}
		}
	}
	return name
}
