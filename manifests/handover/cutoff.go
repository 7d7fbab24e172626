package handover

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
)

// cutOff returns the sources that Flux does not fetch, and all objects of Flux that wait for one of them.
func (l live) cutOff() map[manifests.ID]bool {
	var unfetched []manifests.ID
	for id, u := range l {
		if id.Group == sourceGroup && isNotFetched(u) {
			unfetched = append(unfetched, id)
		}
	}
	if len(unfetched) == 0 {
		return nil
	}
	waiting := l.waiting()
	return manifests.Reachable(unfetched, func(id manifests.ID) []manifests.ID { return waiting[id] })
}

// isNotFetched includes a source that the repository suspends, because it gets no artifact on a new cluster.
func isNotFetched(source *unstructured.Unstructured) bool {
	neverFetched := nested.Bool(source.Object, "spec", "suspend") && nested.Map(source.Object, "status", "artifact") == nil
	return neverFetched || condition(source, "FetchFailed").Status == "True"
}

// waiting returns for each object of Flux those that cannot be ready without it.
func (l live) waiting() map[manifests.ID][]manifests.ID {
	all := map[manifests.ID][]manifests.ID{}
	for id, u := range l {
		for _, needed := range append(sourcesOf(u), dependenciesOf(u)...) {
			all[needed] = append(all[needed], id)
		}
		group, labels := index.FluxKustomization.Group, u.GetLabels()
		parent := manifests.NewID(index.FluxKustomization, labels[group+"/namespace"], labels[group+"/name"])
		if l[parent] != nil && checksHealth(l[parent]) {
			all[id] = append(all[id], parent)
		}
	}
	return all
}

func checksHealth(kustomization *unstructured.Unstructured) bool {
	return nested.Bool(kustomization.Object, "spec", "wait") || nested.Field(kustomization.Object, "spec", "healthChecks") != nil
}

func sourcesOf(u *unstructured.Unstructured) (all []manifests.ID) {
	for _, field := range []string{"sourceRef", "chartRef"} {
		if ref := nested.Map(u.Object, "spec", field); ref != nil {
			namespace := cmp.Or(nested.String(ref, "namespace"), u.GetNamespace())
			all = append(all, manifests.ID{
				Group:     sourceGroup,
				Kind:      nested.String(ref, "kind"),
				Namespace: namespace,
				Name:      nested.String(ref, "name"),
			})
		}
	}
	if namespace, name, found := strings.Cut(nested.String(u.Object, "status", "helmChart"), "/"); found {
		all = append(all, manifests.ID{Group: sourceGroup, Kind: "HelmChart", Namespace: namespace, Name: name})
	}
	return all
}

// dependenciesOf returns the definitions in spec.dependsOn, which are of the same kind.
func dependenciesOf(u *unstructured.Unstructured) []manifests.ID {
	return flux.DependsOn(manifests.Object{Unstructured: u})
}
