package loss

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// prunersOf returns the tools that have applied an object, and that no annotation keeps from deleting it.
func prunersOf(l *verify.Live) (all []kinds.Pruner) {
	for _, p := range kinds.Collect(func(p *kinds.Product) []kinds.Pruner { return p.Pruners }) {
		for _, w := range l.Writers {
			if slices.Contains(p.Managers, w.Manager) && !p.Keeps(l.Annotations) {
				all = append(all, p)
			}
		}
	}
	return all
}

// pruning finds out why objects would be deleted.
type pruning struct {
	*judge
	// definitions are the CRDs by API group.
	definitions map[string][]*verify.Live
}

// prunes describes what Flux or Argo CD may delete when it applies the manifests: objects with data, and all
// objects of a definition that is being deleted. It assumes that each definition prunes, and takes its objects with it.
func (j *judge) prunes() (all []string) {
	p := pruning{judge: j, definitions: map[string][]*verify.Live{}}
	for i := range j.Live {
		if l := &j.Live[i]; l.ID.Kind == "CustomResourceDefinition" {
			_, group, _ := strings.Cut(l.ID.Name, ".")
			p.definitions[group] = append(p.definitions[group], l)
		}
	}
	for i := range j.Live {
		l := &j.Live[i]
		if l.Deleting && kinds.Of(l.ID.GroupKind()).Suspend != nil {
			all = append(all, fmt.Sprintf("the objects of %s (it is being deleted)", l.ID))
		}
		if !j.holdsData(l) {
			continue
		}
		if why := p.whyDeleted(l, map[manifests.ID]bool{}); why != "" {
			all = append(all, fmt.Sprintf("%s (the commit %s)", l.ID, strings.Replace(why, l.ID.String(), "it", 1)))
		}
	}
	return all
}

// holdsData reports whether data is lost with an object. A backup does not help, because no last one is taken.
func (j *judge) holdsData(l *verify.Live) bool {
	if l.Object == nil || l.Deleting {
		return false
	}
	if l.ID.GroupKind() == index.Claim {
		_, _, harmless := j.harmless(volume{claim: l}, l)
		return !harmless && !j.DisposableVolumes && nested.String(l.Object.Object, "status", "phase") == "Bound"
	}
	kind := holdsOutside(l.ID.GroupKind(), l.Categories)
	class, _ := j.orDisposable(l, "")
	return kind != nil && class == Lost && kind.Stays(l.Object, j.namespaceAnnotations(l)) == ""
}

// whyDeleted says what the commit does that deletes an object; empty if it does nothing like that.
func (p pruning) whyDeleted(l *verify.Live, seen map[manifests.ID]bool) string {
	if l == nil || seen[l.ID] {
		return ""
	}
	seen[l.ID] = true
	why := cmp.Or(p.whyPruned(l), p.whyReplaced(l))
	for _, parent := range p.parents(l) {
		why = cmp.Or(why, p.whyDeleted(parent, seen))
	}
	if why == "" && len(prunersOf(l)) > 0 {
		return p.whyUninstalled(p.byID[l.AppliedBy])
	}
	return why
}

// whyPruned is like whyDeleted, but looks only at the object itself. The old definition of an object that moves may
// delete it before the new one has taken it.
func (p pruning) whyPruned(l *verify.Live) string {
	next, rendered := p.inCommit[l.ID]
	for _, tool := range prunersOf(l) {
		if !rendered && l.Class != verify.Rendered && p.Makers[l.ID] == "" {
			return "does not have " + l.ID.String()
		}
		differs := func(key string) bool {
			mark := cmp.Or(l.Labels[key], l.Annotations[key])
			return mark != "" && mark != cmp.Or(next.GetLabels()[key], next.GetAnnotations()[key])
		}
		if rendered && slices.ContainsFunc(tool.Marks, differs) {
			return "moves " + l.ID.String() + " to another definition or release"
		}
	}
	return ""
}

// whyReplaced says how the commit lets a tool delete an object that stays in Git, to create it again. No annotation
// keeps an object from that. It assumes that a changed field is immutable.
func (p pruning) whyReplaced(l *verify.Live) string {
	next, rendered := p.inCommit[l.ID]
	if !rendered {
		return ""
	}
	changed := l.Object != nil && !equality.Semantic.DeepDerivative(next.Object["spec"], l.Object.Object["spec"])
	if definition, found := p.inCommit[l.AppliedBy]; found && changed && nested.Bool(definition.Object, "spec", "force") {
		return fmt.Sprintf("changes %s, and %s has force: true", l.ID, l.AppliedBy)
	}
	for key, value := range sortedmap.All(next.GetAnnotations()) {
		if kinds.IsReplacing(key, value) && (changed || value != l.Annotations[key]) {
			return fmt.Sprintf("replaces %s, because of the annotation %s", l.ID, key)
		}
	}
	return ""
}

// parents returns the objects whose deletion takes l with it. Those that the cluster does not have are nil.
func (p pruning) parents(l *verify.Live) []*verify.Live {
	all := append(slices.Clone(p.definitions[l.ID.Group]), p.byID[manifests.ID{Kind: "Namespace", Name: l.ID.Namespace}])
	all = append(all, p.ownersOf(l)...)
	if len(prunersOf(l)) > 0 {
		all = append(all, p.byID[l.AppliedBy])
	}
	return all
}

// whyUninstalled says how the commit makes Flux uninstall the release of a HelmRelease that stays in Git.
func (p pruning) whyUninstalled(l *verify.Live) string {
	if l == nil || l.Object == nil || l.ID.GroupKind() != index.HelmRelease {
		return ""
	}
	next, rendered := p.inCommit[l.ID]
	if !rendered {
		return ""
	}
	before, after := nested.Map(l.Object.Object, "spec"), nested.Map(next.Object, "spec")
	for _, field := range []string{"releaseName", "targetNamespace", "storageNamespace"} {
		if nested.String(before, field) != nested.String(after, field) {
			return "moves the release of " + l.ID.String()
		}
	}
	inPlace := nested.String(after, "upgrade", "chartNameChangeStrategy") == "InPlaceUpdate"
	if chartOf(before) != chartOf(after) && !inPlace {
		return "gives " + l.ID.String() + " another chart"
	}
	return ""
}

// chartOf returns the name of the chart in the spec of a HelmRelease.
func chartOf(spec map[string]any) string {
	return path.Base(cmp.Or(nested.String(spec, "chart", "spec", "chart"), nested.String(spec, "chartRef", "name")))
}
