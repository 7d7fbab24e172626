package lint

import (
	"cmp"
	"errors"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

type (
	item     = index.Item
	workload = index.Workload
)

// state contains the rendered objects with indexes.
type state struct {
	*index.Index
	twice [][2]*item
	known map[schema.GroupKind]bool
	// workloads also has the objects that lack their pod template.
	workloads        []*workload
	inNamespace      map[string][]*workload
	refs             []reference
	bootstrapSecrets map[manifests.ID]bool
	produced         *products
	// unapplied has the definitions that Refloat reads but does not apply, by the names of their units. A generator makes
	// them, or the cluster lacks their tool.
	unapplied map[string]*item
	// opaque objects contain other objects that were not rendered.
	opaque []*item
	// confined has those of them that are known to stay in some namespaces.
	confined map[*item]*manifests.Confined
	// units has the units by name.
	units map[string]manifests.Unit
	// expanded is true for the definitions whose content was rendered.
	expanded map[manifests.ID]bool
}

var gatewayKind = schema.GroupKind{Group: "gateway.networking.k8s.io", Kind: "Gateway"}

// newState sorts the objects, so that the result does not depend on the input order.
func newState(in Input) *state {
	s := &state{
		Index: index.New(), unapplied: map[string]*item{},
		known: in.KnownKinds, inNamespace: map[string][]*workload{}, bootstrapSecrets: map[manifests.ID]bool{},
		units: map[string]manifests.Unit{}, expanded: map[manifests.ID]bool{}, confined: map[*item]*manifests.Confined{},
	}
	var sorted []*item
	for _, o := range in.Objects {
		if o.Unstructured == nil || o.GetKind() == "" || o.GetName() == "" {
			continue // rendering reports these objects
		}
		if o.NeverWritten() && o.Rules.Hook != nil {
			continue // a new cluster has neither this hook nor what it creates
		}
		sorted = append(sorted, index.NewItem(o))
	}
	slices.SortStableFunc(sorted, func(a, b *item) int {
		return cmp.Or(a.ID.Compare(b.ID), strings.Compare(a.Origin.File, b.Origin.File), cmp.Compare(a.Origin.Line, b.Origin.Line))
	})
	for _, it := range sorted {
		if first := s.Get(it.ID); first == nil {
			s.add(it)
		} else if !reflect.DeepEqual(first.Raw, it.Raw) {
			s.twice = append(s.twice, [2]*item{first, it})
		}
	}
	for _, secret := range in.BootstrapSecrets {
		s.bootstrapSecrets[secret] = true
	}
	for _, u := range in.Units {
		s.units[u.Name] = u
		s.expanded[u.Definition] = !u.Delegated()
	}
	for _, definition := range in.Definitions {
		if id := definition.ID(); s.Get(id) == nil {
			name := flux.UnitName(id)
			s.unapplied[name] = index.NewItem(definition)
			if unit, rendered := s.units[name]; rendered { // an ApplicationSet has no unit of its own name
				s.expanded[id] = !unit.Delegated()
			}
		}
	}
	s.findOpaque(in.Faults)
	s.opaque = slices.DeleteFunc(s.opaque, func(it *item) bool { return slices.Contains(in.Idle, it.ID) })
	s.refs = s.readReferences()
	s.produced = s.findProducts(in)
	return s
}

// target returns the object that a reference points to, or nil. kustomize can add a namespace
// to cluster-scoped objects of unknown kinds. API servers drop it, so the namespace is ignored
// then.
func (s *state) target(id manifests.ID) *item {
	if it := s.Get(id); it != nil || id.Namespace != "" {
		return it
	}
	return cmp.Or(where(s.OfKind(id.GroupKind()), func(it *item) bool { return it.ID.Name == id.Name })...)
}

// findOpaque finds Flux, Argo CD and Helm objects whose content was not rendered, and directories
// with a chart that could not be read.
func (s *state) findOpaque(faults []manifests.Problem) {
	definitions := s.OfKind(index.HelmRelease, index.FluxKustomization, index.Application, index.ApplicationSet)
	definitions = slices.Concat(definitions, unappliedItems(s))
	unexpanded := where(definitions, func(it *item) bool { return !s.expanded[it.ID] && !switchedOff(it) })
	releases := where(s.Items, func(it *item) bool { return it.Facts().Release != nil })
	s.opaque = slices.Concat(unexpanded, releases)
	for _, f := range faults {
		if definition := s.Get(f.Object); definition != nil && f.Unchecked() { // its objects can have other names
			s.opaque = append(s.opaque, definition)
		} else if (f.Unchecked() || f.Hides) && f.File != "" {
			id := manifests.ID{Kind: "Path", Name: f.File}
			if errors.Is(f.Err, errChartSkipped) {
				id.Kind = "Chart"
			} else if f.Subject == render.EncryptedData {
				id.Kind = encryptedData
			}
			part := &item{ID: id}
			s.opaque = append(s.opaque, part)
			s.confined[part], _ = errors.AsType[*manifests.Confined](f.Err)
		}
	}
}

// unreadBases returns the remote bases and components that were not read and may add keys to an object. A component can patch any
// object. A base can only have the object that a local generator merges with.
func unreadBases(c *checker, target *item) []*item {
	isKustomization := func(file string) bool { return slices.Contains(render.KustomizationNames, path.Base(file)) }
	if !isKustomization(target.Origin.File) && !unreadComponent(c) {
		return nil
	}
	return where(c.opaque, func(it *item) bool { return it.ID.Kind == "Path" && isKustomization(it.ID.Name) })
}

func unreadComponent(c *checker) bool {
	return slices.ContainsFunc(c.in.Faults, func(f manifests.Problem) bool { return f.Unchecked() && f.InComponents })
}

// where returns the items that meet a condition; nil if there are none.
func where(items []*item, condition func(*item) bool) (found []*item) {
	for _, it := range items {
		if condition(it) {
			found = append(found, it)
		}
	}
	return found
}

// allIn returns the objects of a kind in a namespace.
func (s *state) allIn(namespace string, gk schema.GroupKind) []*item {
	return where(s.OfKind(gk), func(it *item) bool { return it.ID.Namespace == namespace })
}

// brings returns the objects that were not rendered and could contain an object in the namespace.
// An empty namespace means a cluster-scoped object. It skips the objects in but, because an
// object cannot provide its own dependencies.
func (s *state) brings(namespace string, but ...*item) []*item {
	return where(s.opaque, func(it *item) bool {
		targets := targetsOf(it)
		inTargets := namespace == "" || len(targets) == 0 || slices.Contains(targets, namespace)
		parent := s.definitionOf(it)
		excluded := slices.Contains(but, it) || parent != nil && slices.Contains(but, parent) && slices.Contains(s.opaque, parent)
		return inTargets && s.reaches(it, namespace) && !excluded
	})
}

// reaches reports whether a part that was not checked can have objects in a namespace, or cluster-scoped ones if that is empty.
func (s *state) reaches(part *item, namespace string) bool {
	only := s.confined[part]
	if only == nil {
		return true
	}
	return slices.Contains(only.Namespaces, namespace) || namespace == "" && len(only.Namespaces) > 0
}

// likeliest returns only the candidates with this name, if there are any.
func likeliest(candidates []*item, name string) []*item {
	if same := where(candidates, func(it *item) bool { return it.ID.Name == name }); len(same) > 0 {
		return same
	}
	return candidates
}

// cannotContain returns objects that cannot contain the given one. A Helm chart does not contain
// the Flux objects that it needs to be installed.
func (s *state) cannotContain(to manifests.ID) []*item {
	if !flux.Owns(to.GroupKind()) {
		return nil
	}
	return slices.Clone(s.OfKind(index.HelmRelease))
}

// targetsOf returns the namespaces that the object can install to. An empty list means all
// namespaces.
func targetsOf(it *item) []string {
	if it.Is(index.HelmRelease) {
		return []string{cmp.Or(nested.String(it.Spec, "targetNamespace"), it.ID.Namespace)}
	}
	if r := it.Facts().Release; r != nil {
		return []string{cmp.Or(it.Text(r.Namespace), it.ID.Namespace)}
	}
	return nil
}

// tool returns the domain of an API group, which the groups of one tool share: fluxcd.io for
// helm.toolkit.fluxcd.io.
func tool(group string) string {
	parts := strings.Split(group, ".")
	return strings.Join(parts[max(0, len(parts)-2):], ".")
}

// definedBy returns the objects that were not rendered and could define the kinds of an API group. It skips those of the group
// itself, because they need its kinds.
func (s *state) definedBy(group string) []*item {
	project, _, _ := strings.Cut(tool(group), ".") // cert-manager for acme.cert-manager.io
	// The other projects of Argo share the API group of Argo CD.
	ofArgo := group == index.Application.Group
	return likeliest(where(s.brings(""), func(it *item) bool { return group == "" || ofArgo || it.ID.Group != group }), project)
}

// createdBy returns the objects that were not rendered and could create a namespace. It skips objects in that namespace. A
// Kustomization that was rendered with placeholders counts only if the name of a namespace is variable.
func (s *state) createdBy(namespace string, variable bool) []*item {
	return where(s.opaque, func(it *item) bool {
		settled := !variable && it.Is(index.FluxKustomization) && s.expanded[it.ID]
		return !settled && it.ID.Namespace != namespace && s.reaches(it, namespace)
	})
}

// definitionOf returns the object of Flux or Argo CD that deploys an object; nil if there is none.
func (s *state) definitionOf(it *item) *item {
	return definitionOfUnit(s, it.Origin.Unit)
}

// definitionOfUnit prefers a generated definition, because Unit.Definition names its generator.
func definitionOfUnit(s *state, unit string) *item {
	return cmp.Or(s.unapplied[unit], s.Get(s.units[unit].Definition))
}

// unappliedItems returns the values of state.unapplied, sorted.
func unappliedItems(s *state) []*item {
	return slices.SortedFunc(maps.Values(s.unapplied), func(a, b *item) int { return a.ID.Compare(b.ID) })
}

// itemOf returns the object with a problem. One that a generator makes is not in the index.
func (s *state) itemOf(p manifests.Problem) *item {
	return cmp.Or(s.Get(p.Object), &item{ID: p.Object, Origin: p.Origin})
}
