package lint

import (
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// workload is an object that creates pods.
type workload struct {
	*item
	template map[string]any
	pod      map[string]any    // the spec of its pods
	podLabel map[string]string // the labels of its pods
}

// findWorkloads adds a workload for each pod template. If a controller completes the template,
// the number, labels and limits of the pods are unknown, so inNamespace does not contain them.
func (s *state) findWorkloads() {
	for _, it := range s.items {
		_, plain := workloads.Path(it.id.GroupKind())
		templates := workloads.Templates(it.Unstructured)
		if plain && len(templates) == 0 && it.id.Group == "apps" {
			templates = []map[string]any{nil} // it has a selector that matches no pods
		}
		for _, template := range templates {
			w := &workload{
				item:     it,
				template: template,
				pod:      nested.Map(template, "spec"),
				podLabel: nested.StringMap(template, "metadata", "labels"),
			}
			s.workloads = append(s.workloads, w)
			if plain {
				s.inNamespace[it.id.Namespace] = append(s.inNamespace[it.id.Namespace], w)
			}
		}
	}
}

// container is a container with its name for messages.
type container struct {
	raw  map[string]any
	name string
	init bool
}

func (w *workload) containers() []container {
	var out []container
	for _, kind := range []string{"initContainers", "containers"} {
		for _, c := range nested.Maps(w.pod, kind) {
			name := strings.TrimSpace("container " + nested.String(c, "name")) // Knative does not require a name
			out = append(out, container{raw: c, name: name, init: kind == "initContainers"})
		}
	}
	return out
}

// replicas returns the minimum number of pods. It is 1 for a DaemonSet, because the number of
// nodes is unknown.
func (s *state) replicas(w *workload) int64 {
	switch w.id.Kind {
	case "CronJob":
		return 0
	case "Job":
		return max(1, min(nested.Int(w.spec, 1, "parallelism"), nested.Int(w.spec, 1, "completions")))
	}
	return nested.Int(w.spec, 1, "replicas")
}

// behind returns the workloads behind a Service, without Jobs and CronJobs.
func (s *state) behind(service *item) []*workload {
	required := labels.Set(nested.StringMap(service.spec, "selector"))
	if len(required) == 0 {
		return nil
	}
	var out []*workload
	selector := required.AsSelectorPreValidated()
	for _, w := range s.inNamespace[service.id.Namespace] {
		if w.id.Group != "batch" && selector.Matches(labels.Set(w.podLabel)) {
			out = append(out, w)
		}
	}
	return out
}

// selfMade reports whether a Service has endpoints without selecting pods.
func (s *state) selfMade(service *item) bool {
	if nested.String(service.spec, "type") == "ExternalName" {
		return true
	}
	if len(nested.StringMap(service.spec, "selector")) > 0 {
		return false
	}
	if s.find(endpointsKind, service.id.Namespace, service.id.Name) != nil {
		return true
	}
	for _, slice := range s.byKind[sliceKind] {
		if slice.id.Namespace == service.id.Namespace && slice.labels["kubernetes.io/service-name"] == service.id.Name {
			return true
		}
	}
	return false
}

// podMaker returns a custom resource in the namespace whose controller may create pods that are
// not in the repository. It returns nil if there is none.
func (s *state) podMaker(namespace string) *item {
	for _, it := range s.items {
		if it.id.Namespace != namespace {
			continue
		}
		if _, custom := s.definitions[it.id.GroupKind()]; !custom && builtinGroup(it.id.Group) {
			continue
		}
		if !kinds.Of(it.id.GroupKind()).NoPods {
			return it
		}
	}
	if by := s.brings(namespace); by != nil {
		return by[0]
	}
	return nil
}

// builtinGroup reports whether an API group is part of Kubernetes.
func builtinGroup(group string) bool {
	if !strings.Contains(group, ".") {
		return true
	}
	// Add-ons have longer names, such as gateway.networking.k8s.io.
	return strings.HasSuffix(group, ".k8s.io") && strings.Count(group, ".") == 2
}
