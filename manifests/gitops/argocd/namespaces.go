package argocd

import (
	"fmt"
	"maps"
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
	var differ []string
	a.Unstructured = a.DeepCopy()
	labels, differ := united(a.GetLabels(), b.GetLabels(), differ)
	annotations, differ := united(a.GetAnnotations(), b.GetAnnotations(), differ)
	a.SetLabels(labels)
	a.SetAnnotations(annotations)
	return a, differ
}

func united(a, b map[string]string, differ []string) (map[string]string, []string) {
	out := maps.Clone(a)
	for key, value := range b {
		switch old, ok := out[key]; {
		case !ok && out == nil:
			out = map[string]string{key: value}
		case !ok:
			out[key] = value
		case old != value:
			differ = append(differ, key)
		}
	}
	return out, differ
}
