package owners

import (
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
)

// Owner is a live Kustomization, HelmRelease or Application. Its methods send no requests.
type Owner struct{ *unstructured.Unstructured }

// Ref returns the name of the owner.
func (o Owner) Ref() Ref { return Ref{o.GetKind(), o.GetNamespace(), o.GetName()} }

// Text returns the value of a field, or "".
func (o Owner) Text(fields ...string) string {
	return nested.String(o.Object, fields...)
}

// entry is an object that an owner applied.
type entry struct{ namespace, name, group, kind string }

func (o Owner) entries() (all []entry) {
	resources, _, _ := unstructured.NestedSlice(o.Object, "status", "resources")
	inventory, _, _ := unstructured.NestedSlice(o.Object, "status", "inventory", "entries")
	for _, raw := range append(resources, inventory...) {
		fields, _ := raw.(map[string]any)
		text := func(field string) string { return nested.String(fields, field) }
		if id := strings.Split(text("id"), "_"); len(id) == 4 {
			all = append(all, entry{id[0], id[1], id[2], id[3]})
		} else {
			all = append(all, entry{text("namespace"), text("name"), text("group"), text("kind")})
		}
	}
	return all
}

// lists reports whether the owner applied a matching object to a namespace. Before Flux 2.8, a
// HelmRelease has no inventory; it counts for its own namespace.
func (o Owner) lists(namespace string, matches func(entry) bool) bool {
	all := o.entries()
	return slices.ContainsFunc(all, func(e entry) bool { return e.namespace == namespace && matches(e) }) ||
		len(all) == 0 && o.GetKind() == HelmRelease && o.GetNamespace() == namespace
}

// Shared reports whether the owner applies several Clusters, or other owners.
func (o Owner) Shared() bool {
	return len(slices.DeleteFunc(o.entries(), func(e entry) bool { return e.kind != "Cluster" && versions[e.kind].Empty() })) > 1
}

// Applies reports whether the owner itself lists an object. Labels are not enough, because a tenant
// could use them to make Refloat suspend the owners of others.
func (o Owner) Applies(object *metav1.PartialObjectMetadata) bool {
	gvk := object.GroupVersionKind()
	return o.lists(object.Namespace, func(e entry) bool { return e == entry{object.Namespace, object.Name, gvk.Group, gvk.Kind} })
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
	return nested.Bool(o.Object, "spec", "suspend")
}

// Clusters returns the clusters for which Refloat suspended the owner. There are none after a user
// resumed it, even if the user suspended it again.
func (o Owner) Clusters() []string {
	if by := o.suspendedBy(); !o.Suspended() || len(by) > 0 && !slices.Contains(by, fieldManager) {
		return nil
	}
	return clustersOf(o)
}

func clustersOf(o metav1.Object) []string {
	return strings.FieldsFunc(o.GetAnnotations()[keys.AnnotationSuspendedFor], func(r rune) bool { return r == ',' })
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
	if !slices.Contains(clustersOf(o), cluster) || o.Suspended() && len(o.Clusters()) == 0 {
		return o
	}
	return o.with(text.Without(o.Clusters(), cluster))
}

func (o Owner) with(clusters []string) Owner {
	out := Owner{o.DeepCopy()}
	set := func(value any, fields ...string) {
		if unstructured.RemoveNestedField(out.Object, fields...); len(clusters) > 0 {
			_ = unstructured.SetNestedField(out.Object, value, fields...) // the parents are maps
		}
	}
	set(strings.Join(clusters, ","), "metadata", "annotations", keys.AnnotationSuspendedFor)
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

// suspendedBy returns the managers of the field that suspends the owner.
func (o Owner) suspendedBy() (managers []string) {
	field := []string{"f:spec", "f:suspend"}
	if o.GetKind() == Application {
		field = []string{"f:metadata", "f:annotations", "f:" + argoSkip}
	}
	for _, entry := range o.GetManagedFields() {
		var fields map[string]any
		if entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) != nil {
			continue
		}
		if _, set, _ := unstructured.NestedFieldNoCopy(fields, field...); set {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}
