// Package workload finds the pod templates in objects, and the objects that their pods refer to.
package workload

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// plain contains the path of the pod template for each workload of Kubernetes.
var plain = map[schema.GroupKind][]string{
	{Kind: "Pod"}:                        {},
	{Kind: "ReplicationController"}:      {"spec", "template"},
	{Group: "apps", Kind: "Deployment"}:  {"spec", "template"},
	{Group: "apps", Kind: "ReplicaSet"}:  {"spec", "template"},
	{Group: "apps", Kind: "StatefulSet"}: {"spec", "template"},
	{Group: "apps", Kind: "DaemonSet"}:   {"spec", "template"},
	{Group: "batch", Kind: "Job"}:        {"spec", "template"},
	{Group: "batch", Kind: "CronJob"}:    {"spec", "jobTemplate", "spec", "template"},
}

// Path returns the path of the pod template for a kind that works like a built-in one, so that a
// drill can stop it in the same way. It returns false for all other kinds.
func Path(gk schema.GroupKind) ([]string, bool) {
	if path, ok := plain[gk]; ok || !kinds.Of(gk).PlainWorkload {
		return path, ok
	}
	return []string{"spec", "template"}, true
}

// special returns the paths of the pod templates for a kind whose controller completes the templates or
// chooses the number of pods.
func special(gk schema.GroupKind) []kinds.Path {
	if gk == (schema.GroupKind{Kind: "PodTemplate"}) {
		return []kinds.Path{"template"}
	}
	return kinds.Of(gk).PodTemplates
}

// Known reports whether the pod templates of a kind are at a known path.
func Known(gk schema.GroupKind) bool {
	_, ok := Path(gk)
	return ok || special(gk) != nil
}

// Templates returns the pod templates of an object, without copying them. A Pod is its own
// template. An Argo Rollout that refers to a Deployment has none. If the kind is not in the
// tables, spec.template counts if it has containers.
func Templates(u *unstructured.Unstructured) []map[string]any {
	gk := u.GroupVersionKind().GroupKind()
	if path, ok := Path(gk); ok {
		return find(u.Object, path...)
	}
	if paths := special(gk); paths != nil {
		var out []map[string]any
		for _, path := range paths {
			out = append(out, find(u.Object, path.Fields()...)...)
		}
		return out
	}
	return slices.DeleteFunc(find(u.Object, "spec", "template"), func(t map[string]any) bool { return !hasContainers(t) })
}

// hasContainers reports whether a template is one of pods. Other kinds, such as SealedSecret,
// have templates of other objects in spec.template.
func hasContainers(template map[string]any) bool {
	containers := find(template, "spec", "containers", "*")
	return len(containers) > 0 && !slices.ContainsFunc(containers, func(c map[string]any) bool {
		return c["name"] == nil || c["image"] == nil
	})
}

// find returns the maps at a path. It skips everything that has another type.
func find(value any, path ...string) []map[string]any {
	fields, isMap := value.(map[string]any)
	if len(path) == 0 {
		if !isMap {
			return nil
		}
		return []map[string]any{fields}
	}
	if path[0] != "*" {
		return find(fields[path[0]], path[1:]...)
	}
	elements, _ := value.([]any)
	for _, field := range sortedmap.All(fields) {
		elements = append(elements, field)
	}
	var out []map[string]any
	for _, e := range elements {
		out = append(out, find(e, path[1:]...)...)
	}
	return out
}
