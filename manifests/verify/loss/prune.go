package loss

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// pruners are the field managers of the tools that delete what leaves the repository. Each has the annotation
// that keeps an object, with all the values that this takes.
var pruners = map[string]struct {
	annotation string
	values     []string
}{
	"argocd-controller":    {"argocd.argoproj.io/sync-options", []string{"Prune=false", "Delete=false"}},
	"kustomize-controller": {"kustomize.toolkit.fluxcd.io/prune", []string{"disabled"}},
	"helm-controller":      {"helm.sh/resource-policy", []string{"keep"}},
	"flux-operator":        {"fluxcd.controlplane.io/prune", []string{"disabled"}},
}

// prunes describes what Flux or Argo CD may delete when it applies the manifests: objects with data, and all
// objects of a definition that is being deleted. It assumes that each definition prunes.
func (j *judge) prunes() (all []string) {
	removed := j.removed()
	for i := range j.Live {
		l := &j.Live[i]
		if l.Deleting && kinds.Of(l.ID.GroupKind()).Suspend != nil {
			all = append(all, fmt.Sprintf("the objects of %s, which is being deleted", l.ID))
		}
		if len(removed) == 0 || !j.holdsData(l) {
			continue
		}
		switch with := j.deletedWith(l, removed, map[manifests.ID]bool{}); with {
		case manifests.ID{}:
		case l.ID:
			all = append(all, fmt.Sprintf("%s, which the commit does not have", l.ID))
		default:
			all = append(all, fmt.Sprintf("%s, because the commit does not have %s", l.ID, with))
		}
	}
	return all
}

// removed returns the objects that a tool would prune.
func (j *judge) removed() (ids []manifests.ID) {
	rendered := make(map[manifests.ID]bool, len(j.Manifests))
	for _, o := range j.Manifests {
		rendered[o.ID()] = true
	}
	for i := range j.Live {
		if l := &j.Live[i]; l.Class != verify.Rendered && !rendered[l.ID] && prunable(l) {
			ids = append(ids, l.ID)
		}
	}
	return ids
}

// prunable reports whether a tool has applied an object, and no annotation keeps that tool from deleting it.
func prunable(l *verify.Live) bool {
	return slices.ContainsFunc(l.Writers, func(w verify.Writer) bool {
		keeps := pruners[w.Manager]
		return slices.ContainsFunc(keeps.values, func(v string) bool { return !strings.Contains(l.Annotations[keeps.annotation], v) })
	})
}

// holdsData reports whether data is lost with an object. A backup does not help, because no last one is taken.
func (j *judge) holdsData(l *verify.Live) bool {
	if l.Object == nil || l.Deleting {
		return false
	}
	if l.ID.GroupKind().String() == "PersistentVolumeClaim" {
		_, _, harmless := j.harmless(volume{claim: l}, l)
		return !harmless && nested.String(l.Object.Object, "status", "phase") == "Bound"
	}
	kind := holdsOutside(l.ID.GroupKind(), l.Categories)
	class, _ := j.orDisposable(l, "")
	return kind != nil && class == Lost && kind.Stays(l.Object, j.namespaceAnnotations(l)) == ""
}

// deletedWith returns the removed object that takes l with it: l itself, its namespace, a CRD of its API group, or
// one of these of an owner. It is zero if there is none.
func (j *judge) deletedWith(l *verify.Live, removed []manifests.ID, seen map[manifests.ID]bool) manifests.ID {
	if l == nil || seen[l.ID] {
		return manifests.ID{}
	}
	seen[l.ID] = true
	if slices.Contains(removed, l.ID) {
		return l.ID
	}
	for _, id := range removed {
		_, group, _ := strings.Cut(id.Name, ".")
		defines := id.Kind == "CustomResourceDefinition" && group == l.ID.Group
		if defines || id == (manifests.ID{Kind: "Namespace", Name: l.ID.Namespace}) {
			return id
		}
	}
	for _, ref := range l.Owners {
		gk := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()
		for _, namespace := range []string{l.ID.Namespace, ""} {
			owner := j.byID[manifests.ID{Group: gk.Group, Kind: gk.Kind, Namespace: namespace, Name: ref.Name}]
			if with := j.deletedWith(owner, removed, seen); with != (manifests.ID{}) {
				return with
			}
		}
	}
	return manifests.ID{}
}
