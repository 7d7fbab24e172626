package verify

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	provisionedBy     = "pv.kubernetes.io/provisioned-by"
	boundByController = "pv.kubernetes.io/bound-by-controller"
	serviceOfSlice    = "kubernetes.io/service-name"
	trackingID        = "argocd.argoproj.io/tracking-id"
	helmRecord        = "sh.helm.release.v1."
)

// derivedFrom returns the reason if another object explains why this one exists. It returns an
// empty string otherwise.
func derivedFrom(s stray, known map[manifests.ID]bool) string {
	if reason := cmp.Or(byKind(s, known), byProduct(s, known)); reason != "" {
		return reason
	}
	return cmp.Or(ofOLM(s, known), keptByTool(s, known))
}

// byProduct returns the reason that the file of a product gives.
func byProduct(s stray, known map[manifests.ID]bool) string {
	facts := kinds.Of(s.id.GroupKind())
	exists := func(id manifests.ID) bool { return known[id] }
	edited := slices.ContainsFunc(s.managers, ByHand)
	for _, d := range facts.Derived {
		if (!d.UnlessEdited || !edited) && d.Applies(s.id, s.labels, s.annotations, exists) {
			return d.Why
		}
	}
	return facts.Record
}

func byKind(s stray, known map[manifests.ID]bool) string {
	in := func(group, kind, name string) bool {
		return name != "" && known[manifests.ID{Group: group, Kind: kind, Namespace: s.id.Namespace, Name: name}]
	}
	switch s.id.GroupKind().String() {
	case "Endpoints":
		return when(in("", "Service", s.id.Name), "the endpoints of a Service")
	case "EndpointSlice.discovery.k8s.io":
		return when(in("", "Service", s.labels[serviceOfSlice]), "the endpoints of a Service")
	case "PersistentVolume":
		return when(s.annotations[provisionedBy] != "" || s.annotations[boundByController] != "", "the volume of a claim")
	case "PersistentVolumeClaim":
		return when(ofStatefulSet(s.id, known), "the claim of a StatefulSet")
	case "Secret":
		return secretOf(s)
	case "ConfigMap":
		return helmRelease(s)
	}
	return ""
}

func when(holds bool, reason string) string {
	if holds {
		return reason
	}
	return ""
}

// secretOf returns the reason for Secrets of Argo CD and Helm releases. It does not
// include tokens of ServiceAccounts. Kubernetes only recreates the tokens that it created
// itself, and those have no other manager.
func secretOf(s stray) string {
	if s.id.Name == "argocd-initial-admin-secret" && slices.Equal(s.managers, []string{argoServer}) {
		return "the initial password of Argo CD"
	}
	return helmRelease(s)
}

func helmRelease(s stray) string {
	return when(s.labels["owner"] == "helm" && strings.HasPrefix(s.id.Name, helmRecord), "the record of a Helm release")
}

// fluxTools are the Flux kinds whose names are in the labels of the objects that they apply.
var fluxTools = []struct{ group, kind string }{
	{"kustomize.toolkit.fluxcd.io", "Kustomization"}, {"helm.toolkit.fluxcd.io", "HelmRelease"},
}

// madeBy returns the Flux object in the labels.
func madeBy(labels map[string]string, group, kind string) manifests.ID {
	return manifests.ID{Group: group, Kind: kind, Namespace: labels[group+"/namespace"], Name: labels[group+"/name"]}
}

// forgetExpanded removes the Flux objects whose content is rendered. All their objects are
// known, so their label on any other object was copied.
func forgetExpanded(known map[manifests.ID]bool, rendered []manifests.Object) {
	for _, o := range rendered {
		labels := o.GetLabels()
		for _, tool := range fluxTools {
			delete(known, madeBy(labels, tool.group, tool.kind))
		}
	}
}

// keptByTool returns the reason for an object that Flux or Argo CD applies from another source.
// The Flux or Argo CD object must exist in the cluster.
func keptByTool(s stray, known map[manifests.ID]bool) string {
	for _, tool := range fluxTools {
		if by := madeBy(s.labels, tool.group, tool.kind); known[by] {
			return "managed by " + by.String()
		}
	}
	app, rest, ok := strings.Cut(s.annotations[trackingID], ":")
	// If the annotation was copied, it contains the ID of the original object.
	if !ok || rest != s.id.Group+"/"+s.id.Kind+":"+s.id.Namespace+"/"+s.id.Name {
		return ""
	}
	for id := range known {
		if id.Group == "argoproj.io" && id.Kind == "Application" && (id.Name == app || id.Namespace+"_"+id.Name == app) {
			return "managed by " + id.String()
		}
	}
	return ""
}

// claimName matches a claim of a StatefulSet: template, set, ordinal. Both names can contain
// dashes.
var claimName = regexp.MustCompile(`^.+-[0-9]+$`)

func ofStatefulSet(id manifests.ID, known map[manifests.ID]bool) bool {
	if !claimName.MatchString(id.Name) {
		return false
	}
	base := id.Name[:strings.LastIndexByte(id.Name, '-')]
	for at := strings.IndexByte(base, '-'); at >= 0; {
		set := manifests.ID{Group: "apps", Kind: "StatefulSet", Namespace: id.Namespace, Name: base[at+1:]}
		if known[set] {
			return true
		}
		next := strings.IndexByte(base[at+1:], '-')
		if next < 0 {
			return false
		}
		at += 1 + next
	}
	return false
}
