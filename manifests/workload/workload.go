// Package workload finds the pod templates in objects, and the objects that their pods refer to.
package workload

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// plain contains the path of the pod template for each kind that works like a built-in one: its
// pods are as in the template, and spec.replicas is their number, if the kind has it.
var plain = map[schema.GroupKind][]string{
	{Kind: "Pod"}:                                          {},
	{Kind: "ReplicationController"}:                        {"spec", "template"},
	{Group: "apps", Kind: "Deployment"}:                    {"spec", "template"},
	{Group: "apps", Kind: "ReplicaSet"}:                    {"spec", "template"},
	{Group: "apps", Kind: "StatefulSet"}:                   {"spec", "template"},
	{Group: "apps", Kind: "DaemonSet"}:                     {"spec", "template"},
	{Group: "batch", Kind: "Job"}:                          {"spec", "template"},
	{Group: "batch", Kind: "CronJob"}:                      {"spec", "jobTemplate", "spec", "template"},
	{Group: "argoproj.io", Kind: "Rollout"}:                {"spec", "template"},
	{Group: "apps.kruise.io", Kind: "CloneSet"}:            {"spec", "template"},
	{Group: "apps.kruise.io", Kind: "StatefulSet"}:         {"spec", "template"},
	{Group: "apps.kruise.io", Kind: "DaemonSet"}:           {"spec", "template"},
	{Group: "apps.openshift.io", Kind: "DeploymentConfig"}: {"spec", "template"},
}

// special contains the paths of the pod templates for kinds whose controllers complete the
// templates or choose the number of pods. "*" is each element of a list or map.
var special = map[schema.GroupKind][][]string{
	{Kind: "PodTemplate"}:                                     {{"template"}},
	{Group: "serving.knative.dev", Kind: "Service"}:           {{"spec", "template"}},
	{Group: "serving.knative.dev", Kind: "Configuration"}:     {{"spec", "template"}},
	{Group: "keda.sh", Kind: "ScaledJob"}:                     {{"spec", "jobTargetRef", "template"}},
	{Group: "batch.volcano.sh", Kind: "Job"}:                  {{"spec", "tasks", "*", "template"}},
	{Group: "kubeflow.org", Kind: "PyTorchJob"}:               {{"spec", "pytorchReplicaSpecs", "*", "template"}},
	{Group: "kubeflow.org", Kind: "TFJob"}:                    {{"spec", "tfReplicaSpecs", "*", "template"}},
	{Group: "kubeflow.org", Kind: "MPIJob"}:                   {{"spec", "mpiReplicaSpecs", "*", "template"}},
	{Group: "sparkoperator.k8s.io", Kind: "SparkApplication"}: {{"spec", "driver", "template"}, {"spec", "executor", "template"}},
}

// Path returns the path of the pod template for a kind that works like a built-in one, so that a
// drill can stop it in the same way. It returns false for all other kinds.
func Path(gk schema.GroupKind) ([]string, bool) {
	path, ok := plain[gk]
	return path, ok
}

// Known reports whether the pod templates of a kind are at a known path.
func Known(gk schema.GroupKind) bool {
	_, ok := plain[gk]
	return ok || special[gk] != nil
}

// Templates returns the pod templates of an object, without copying them. A Pod is its own
// template. An Argo Rollout that refers to a Deployment has none. If the kind is not in the
// tables, spec.template counts if it has containers.
func Templates(u *unstructured.Unstructured) []map[string]any {
	gk := u.GroupVersionKind().GroupKind()
	if path, ok := plain[gk]; ok {
		return find(u.Object, path...)
	}
	if paths, ok := special[gk]; ok {
		var out []map[string]any
		for _, path := range paths {
			out = append(out, find(u.Object, path...)...)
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
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		elements = append(elements, fields[key])
	}
	var out []map[string]any
	for _, e := range elements {
		out = append(out, find(e, path[1:]...)...)
	}
	return out
}
