package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// add adds an item with its workloads.
func (s *state) add(it *item) {
	before := len(s.Workloads)
	s.Add(it)
	added := s.Workloads[before:]
	if len(added) == 0 && it.ID.Group == "apps" && plainPods(it) {
		added = []*workload{{Item: it}} // it has a selector that matches no pods
	}
	s.workloads = append(s.workloads, added...)
	if plainPods(it) {
		s.inNamespace[it.ID.Namespace] = append(s.inNamespace[it.ID.Namespace], added...)
	}
}

// plainPods reports whether an object has pods that are as in its template. If a controller completes the template,
// their number, labels and limits are unknown.
func plainPods(it *item) bool {
	_, plain := workloads.Path(it.ID.GroupKind())
	return plain
}

// container is a container with its name for messages.
type container struct {
	raw  map[string]any
	name string
	init bool
}

func containers(w *workload) []container {
	var out []container
	for _, kind := range []string{"initContainers", "containers"} {
		for _, c := range nested.Maps(w.Pod, kind) {
			name := strings.TrimSpace("container " + nested.String(c, "name")) // Knative does not require a name
			out = append(out, container{raw: c, name: name, init: kind == "initContainers"})
		}
	}
	return out
}

// replicas returns the minimum number of pods that stay. It is 1 for a DaemonSet, because the number of
// nodes is unknown. The pods of Jobs end, and then no longer count for a quota.
func replicas(w *workload) int64 {
	if w.ID.Group == index.Job.Group {
		return 0
	}
	return nested.Int(w.Spec, 1, "replicas")
}

// selfMade reports whether a Service has endpoints without selecting pods.
func (s *state) selfMade(service *item) bool {
	if nested.String(service.Spec, "type") == "ExternalName" {
		return true
	}
	if len(nested.StringMap(service.Spec, "selector")) > 0 {
		return false
	}
	if s.Find(index.Endpoints, service.ID.Namespace, service.ID.Name) != nil {
		return true
	}
	serves := func(slice *item) bool { return slice.Labels["kubernetes.io/service-name"] == service.ID.Name }
	return slices.ContainsFunc(s.allIn(service.ID.Namespace, index.EndpointSlice), serves)
}

// podMaker returns a custom resource in the namespace whose controller may create pods that are
// not in the repository. It returns nil if there is none.
func (s *state) podMaker(namespace string) *item {
	for _, it := range s.Items {
		if it.ID.Namespace != namespace {
			continue
		}
		if _, custom := s.Definition(it.ID.GroupKind()); !custom && builtinGroup(it.ID.Group) {
			continue
		}
		if !it.Facts().NoPods {
			return it
		}
	}
	return cmp.Or(s.brings(namespace)...)
}

// builtinGroup reports whether an API group is part of Kubernetes.
func builtinGroup(group string) bool {
	if !strings.Contains(group, ".") {
		return true
	}
	// Add-ons have longer names, such as gateway.networking.k8s.io.
	return strings.HasSuffix(group, ".k8s.io") && strings.Count(group, ".") == 2
}
