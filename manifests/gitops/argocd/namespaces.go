package argocd

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

// namespace returns the namespace for CreateNamespace=true. It is applied before all other objects
// of the unit. Without managedNamespaceMetadata it is only created, never changed.
func (x *expansion) namespace() *manifests.Object {
	policy := x.app.Spec.SyncPolicy
	name := x.app.Spec.Destination.Namespace
	if name == "" || !createsNamespace(policy.SyncOptions) {
		return nil
	}
	for _, o := range x.objects {
		if id := o.ID(); id.GroupKind() == index.Namespace && id.Name == name {
			return nil
		}
	}
	o := manifests.Object{
		Unstructured: render.NewNamespace(name),
		Origin:       x.object.Origin.In(x.unit),
		Rules:        &manifests.Rules{Manager: Manager, Phase: manifests.PhaseBefore, Write: manifests.WriteCreate},
	}
	if m := policy.ManagedNamespaceMetadata; m != nil {
		o.Rules.Write = manifests.WriteApply
		render.SetMetadata(o, m.Labels, m.Annotations)
		// Argo CD sets this annotation on namespaces whose metadata it manages.
		render.SetMetadata(o, nil, map[string]string{annotationSyncOptions: "ServerSideApply=true"})
	}
	return &o
}

// Namespaces returns the created namespaces to add to the rendered objects. Each occurs once.
// Namespaces that are rendered are left out, because the rendered ones win. If several definitions
// create the same namespace, their metadata is combined. The first definition wins where they
// differ.
func Namespaces(created, rendered []manifests.Object) ([]manifests.Object, []string) {
	taken := map[string]bool{}
	for _, o := range rendered {
		if id := o.ID(); id.GroupKind() == index.Namespace {
			taken[id.Name] = true
		}
	}
	var kept []manifests.Object
	var warnings []string
	at := map[string]int{}
	for _, o := range created {
		name := o.GetName()
		if taken[name] {
			continue
		}
		i, ok := at[name]
		if !ok {
			at[name] = len(kept)
			kept = append(kept, o)
			continue
		}
		var more []string
		if kept[i], more = joinedNamespaces(kept[i], o); len(more) > 0 {
			slices.Sort(more)
			warnings = append(warnings, fmt.Sprintf("Namespace %s gets different values for %v from %s and from %s: "+
				"the first one is used", name, more, kept[i].Origin, o.Origin))
		}
	}
	return kept, warnings
}

// joinedNamespaces combines two declarations of one namespace and returns the fields that differ.
func joinedNamespaces(a, b manifests.Object) (manifests.Object, []string) {
	if b.Rules.Write == manifests.WriteCreate {
		return a, nil
	}
	if a.Rules.Write == manifests.WriteCreate {
		return b, nil
	}
	differ := append(conflicts(a.GetLabels(), b.GetLabels()), conflicts(a.GetAnnotations(), b.GetAnnotations())...)
	joined := a
	joined.Unstructured = a.DeepCopy()
	render.SetMetadata(joined, b.GetLabels(), b.GetAnnotations())
	render.SetMetadata(joined, a.GetLabels(), a.GetAnnotations()) // the first value wins
	return joined, differ
}

// conflicts returns the keys that have different values in two maps.
func conflicts(a, b map[string]string) (keys []string) {
	for key, value := range b {
		if old, ok := a[key]; ok && old != value {
			keys = append(keys, key)
		}
	}
	return keys
}
