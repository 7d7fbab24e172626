package owners

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Owner is a live Kustomization, HelmRelease or Application. Its methods send no requests.
type Owner struct{ *unstructured.Unstructured }

// Ref returns the name of the owner.
func (o Owner) Ref() Ref { return Ref{o.GetKind(), o.GetNamespace(), o.GetName()} }

// Text returns the value of a field, or "".
func (o Owner) Text(fields ...string) string {
	s, _, _ := unstructured.NestedString(o.Object, fields...)
	return s
}

// has reports whether a list has an entry with these values.
func (o Owner) has(want map[string]string, fields ...string) bool {
	raw, _, _ := unstructured.NestedFieldNoCopy(o.Object, fields...)
	list, _ := raw.([]any)
	return slices.ContainsFunc(list, func(raw any) bool {
		entry, _ := raw.(map[string]any)
		for key, value := range want {
			if got, _ := entry[key].(string); got != value {
				return false
			}
		}
		return true
	})
}

// Applies reports whether the owner itself lists an object. Labels are not enough, because a tenant
// could use them to make Refloat suspend the owners of others.
func (o Owner) Applies(object *metav1.PartialObjectMetadata) bool {
	gvk := object.GroupVersionKind()
	switch {
	case o.GetKind() == Application:
		return o.has(map[string]string{"group": gvk.Group, "kind": gvk.Kind, "namespace": object.Namespace, "name": object.Name}, "status", "resources")
	case o.GetKind() == HelmRelease && !o.has(nil, "status", "inventory", "entries"): // before Flux 2.8
		return cmp.Or(o.Text("spec", "targetNamespace"), o.GetNamespace()) == object.Namespace
	}
	return o.has(map[string]string{"id": strings.Join([]string{object.Namespace, object.Name, gvk.Group, gvk.Kind}, "_")}, "status", "inventory", "entries")
}

// Manual reports whether the owner is an Application that only users sync.
func (o Owner) Manual() bool {
	automated, found, _ := unstructured.NestedMap(o.Object, "spec", "syncPolicy", "automated")
	return o.GetKind() == Application && (!found || automated["enabled"] == false)
}

// Suspended reports whether Refloat or a user suspended the owner.
func (o Owner) Suspended() bool {
	if o.GetKind() == Application {
		return o.GetAnnotations()[argoSkip] == "true"
	}
	on, _, _ := unstructured.NestedBool(o.Object, "spec", "suspend")
	return on
}

// Clusters returns the clusters for which Refloat suspended the owner. There are none after a user
// resumed it.
func (o Owner) Clusters() []string {
	if !o.Suspended() {
		return nil
	}
	return clustersOf(o)
}

func clustersOf(o metav1.Object) []string {
	return strings.FieldsFunc(o.GetAnnotations()[AnnotationSuspendedFor], func(r rune) bool { return r == ',' })
}

// Busy reports whether a suspended owner may still be applying objects. Flux confirms the request in
// SuspendFor after a reconciliation in progress has ended.
func (o Owner) Busy() bool {
	if o.GetKind() == Application {
		return o.Text("status", "operationState", "phase") == "Running"
	}
	return len(o.Clusters()) > 0 && o.Text("status", "lastHandledReconcileAt") != o.GetAnnotations()[fluxRequest]
}

// SuspendFor returns a copy that is suspended for a cluster. An owner that a user suspended stays
// unchanged, so that Refloat never resumes it.
func (o Owner) SuspendFor(cluster string) Owner {
	clusters := o.Clusters()
	if o.Suspended() && len(clusters) == 0 || slices.Contains(clusters, cluster) {
		return o
	}
	return o.with(append(clusters, cluster))
}

// ResumeFor returns a copy that is no longer suspended for a cluster.
func (o Owner) ResumeFor(cluster string) Owner {
	if !slices.Contains(clustersOf(o), cluster) {
		return o
	}
	return o.with(slices.DeleteFunc(o.Clusters(), func(c string) bool { return c == cluster }))
}

func (o Owner) with(clusters []string) Owner {
	out := Owner{o.DeepCopy()}
	set := func(value any, fields ...string) {
		if unstructured.RemoveNestedField(out.Object, fields...); len(clusters) > 0 {
			_ = unstructured.SetNestedField(out.Object, value, fields...) // the parents are maps
		}
	}
	set(strings.Join(clusters, ","), "metadata", "annotations", AnnotationSuspendedFor)
	if o.GetKind() == Application {
		set("true", "metadata", "annotations", argoSkip)
		return out
	}
	set(true, "spec", "suspend")
	if !o.Suspended() {
		set("refloat-"+o.GetResourceVersion(), "metadata", "annotations", fluxRequest)
	}
	return out
}

// setInGit reports whether another GitOps object sets spec.suspend of the owner.
func (o Owner) setInGit() bool {
	return slices.ContainsFunc(o.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		var fields struct {
			Spec map[string]any `json:"f:spec"`
		}
		return isTool(entry.Manager) && entry.FieldsV1 != nil && json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) == nil && fields.Spec["f:suspend"] != nil
	})
}
