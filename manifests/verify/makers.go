package verify

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

const (
	trackingID = "argocd.argoproj.io/tracking-id"
	// argoManager is the field manager of the objects that Argo CD applies.
	argoManager = "argocd-controller"
)

// fluxMakers are the kinds of Flux, each with the prefix of the labels that name it in the objects that it applies.
var fluxMakers = []struct{ prefix, group, kind string }{
	{"helm.toolkit.fluxcd.io", "helm.toolkit.fluxcd.io", "HelmRelease"},
	{"kustomize.toolkit.fluxcd.io", "kustomize.toolkit.fluxcd.io", "Kustomization"},
	{"resourceset.fluxcd.controlplane.io", "fluxcd.controlplane.io", "ResourceSet"},
	{"fluxcd.controlplane.io", "fluxcd.controlplane.io", "FluxInstance"},
}

func isMaker(id manifests.ID) bool {
	for _, f := range fluxMakers {
		if id.Group == f.group && id.Kind == f.kind {
			return true
		}
	}
	return id.GroupKind() == index.Application
}

// makers finds the Flux or Argo CD object that applied a stray. An object is derived only if its maker will apply it
// to the next cluster.
type makers struct {
	// inCommit is Options.Makers, and known has all live and rendered objects.
	inCommit map[manifests.ID]manifests.Maker
	known    map[manifests.ID]bool
	// applications has the Applications by the names that Argo CD uses in its marks.
	applications map[string]manifests.ID
	// definitions are the strays that can be makers.
	definitions map[manifests.ID]stray
}

func newMakers(inCommit map[manifests.ID]manifests.Maker, known map[manifests.ID]bool, strays []stray) *makers {
	m := &makers{inCommit: inCommit, known: known, applications: map[string]manifests.ID{}, definitions: map[manifests.ID]stray{}}
	for id := range known {
		m.addApplication(id)
	}
	for id := range inCommit {
		m.addApplication(id)
	}
	for _, s := range strays {
		if isMaker(s.id) {
			m.definitions[s.id] = s
		}
	}
	return m
}

func (m *makers) addApplication(id manifests.ID) {
	if id.GroupKind() != index.Application {
		return
	}
	m.applications[id.Namespace+"_"+id.Name] = id
	if other, taken := m.applications[id.Name]; !taken || id.Compare(other) < 0 {
		m.applications[id.Name] = id
	}
}

// of returns the maker that the marks of an object name.
func (m *makers) of(s stray) (maker manifests.ID, found bool) {
	for _, f := range fluxMakers {
		id := manifests.ID{Group: f.group, Kind: f.kind, Namespace: s.labels[f.prefix+"/namespace"], Name: s.labels[f.prefix+"/name"]}
		if id != s.id && (m.known[id] || m.inCommit[id] != "") {
			return id, true
		}
	}
	maker, found = m.applications[applicationOf(s)]
	return maker, found && maker != s.id
}

// ofLive is like of, for any object of a listing. It returns zero if there is no maker.
func (m *makers) ofLive(l *Live) manifests.ID {
	s := stray{id: l.ID, labels: l.Labels, annotations: l.Annotations}
	for _, w := range l.Writers {
		s.managers = append(s.managers, w.Manager)
	}
	if maker, found := m.of(s); found {
		return maker
	}
	return manifests.ID{}
}

// applicationOf returns the name of the Application that tracks an object; empty if there is none.
func applicationOf(s stray) string {
	app, tracked, annotated := strings.Cut(s.annotations[trackingID], ":")
	if !annotated && slices.Contains(s.managers, argoManager) { // Helm charts set the second label, too
		return cmp.Or(s.labels["argocd.argoproj.io/instance"], s.labels["app.kubernetes.io/instance"])
	}
	// A copied annotation has the ID of the original. That of a cluster-scoped object has the namespace of the destination.
	kind, place, _ := strings.Cut(tracked, ":")
	namespace, name, _ := strings.Cut(place, "/")
	same := kind == s.id.Group+"/"+s.id.Kind && name == s.id.Name && (s.id.Namespace == "" || namespace == s.id.Namespace)
	return when(same, app)
}

// mostNested ends the search among definitions that name each other.
const mostNested = 10

// find returns the maker of an object, and what the commit says about it. If a suspended definition has applied the
// maker, at any depth, it returns that one.
func (m *makers) find(s stray) (maker manifests.ID, state manifests.Maker, found bool) {
	maker, found = m.of(s)
	if !found {
		return maker, "", false
	}
	above := maker
	for range mostNested {
		definition, isStray := m.definitions[above]
		if !isStray || m.inCommit[above] != "" {
			break
		}
		above, _ = m.of(definition)
	}
	if m.inCommit[above] == manifests.Suspended {
		return above, manifests.Suspended, true
	}
	return maker, m.inCommit[maker], true
}

// explain returns the class and reason that follow from the maker of an object. The reason is empty if nothing follows.
func (m *makers) explain(s stray) (Class, string) {
	maker, state, found := m.find(s)
	switch {
	case !found, state == manifests.Expanded:
		return "", ""
	case state == manifests.Suspended:
		return Extra, "it belongs to " + maker.String() + ", which is suspended in the repository and applies nothing to a new cluster"
	}
	return Derived, "managed by " + maker.String()
}
