package verify

import (
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	provisionedBy     = "pv.kubernetes.io/provisioned-by"
	boundByController = "pv.kubernetes.io/bound-by-controller"
	serviceOfSlice    = "kubernetes.io/service-name"
	helmRecord        = "sh.helm.release.v1."
)

// byProduct returns the reason that the file of a product gives.
func byProduct(s stray, known map[manifests.ID]bool) string {
	facts := kinds.Of(s.id.GroupKind())
	exists := func(id manifests.ID) bool { return known[id] }
	m := kinds.Metadata{ID: s.id, Generation: s.generation, Labels: s.labels, Annotations: s.annotations, Managers: s.managers}
	for _, d := range facts.Derived {
		edited := slices.ContainsFunc(s.managers, func(manager string) bool { return deployed(manager) && !slices.Contains(d.By, manager) })
		if (!d.UnlessEdited || !edited) && d.Applies(m, exists) {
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
	case "Secret", "ConfigMap":
		return when(s.labels["owner"] == "helm" && strings.HasPrefix(s.id.Name, helmRecord), "the record of a Helm release")
	}
	return ""
}

func when(holds bool, reason string) string {
	if holds {
		return reason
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
	for at, c := range base {
		if c == '-' && known[manifests.NewID(index.StatefulSet, id.Namespace, base[at+1:])] {
			return true
		}
	}
	return false
}
