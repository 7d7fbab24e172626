package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// markShared is the advice for an object that does not belong to one cluster.
const markShared = "give it the annotation " + AnnotationShared + `: "true" in Git, and Refloat leaves it alone`

// isShared reports whether an object of the cluster path outlives the cluster. Published templates
// contain identities and address pools that all clusters of a team use.
func isShared(u *unstructured.Unstructured) bool {
	kind := u.GroupVersionKind().GroupKind()
	identity := inClusterAPI(kind.Group) && strings.HasSuffix(kind.Kind, "Identity")
	return !isCluster(u) && (u.GetAnnotations()[AnnotationShared] == "true" || identity || clusterScoped(u) || slices.Contains(known.external, kind.String()))
}

func clusterScoped(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == "v1" && u.GetKind() == "Namespace" || inClusterAPI(u.GroupVersionKind().Group) && slices.Contains(known.clusterScoped, u.GetKind())
}

// takeShared keeps the shared objects, with the objects that they refer to, and returns the others.
func (m *Manifests) takeShared(objects []Source) (others []Source, err error) {
	shared := slices.DeleteFunc(slices.Clone(objects), func(s Source) bool { return !isShared(s.Object) })
	for _, in := range objects {
		needed := func(by Source) bool {
			return by.Object == in.Object || refersTo(by.Object, in.Object.GetKind(), in.Object.GetName())
		}
		if isCluster(in.Object) || !slices.ContainsFunc(shared, needed) {
			others = append(others, in)
			continue
		}
		src := Source{Object: in.Object.DeepCopy(), From: in.From}
		if m.mayCreate(src.Object) {
			if err := accept(src, m.Namespace); err != nil {
				return nil, err
			}
		} else {
			m.Notes = append(m.Notes, fault(src, "Refloat neither creates nor deletes it; apply it to the management cluster yourself").Error())
		}
		m.shared = append(m.shared, src)
	}
	slices.SortStableFunc(m.shared, byRank)
	return others, nil
}

// mayCreate reports whether Refloat creates a shared object if it is missing. Users who can push to
// the repository must not create anything else on the management cluster.
func (m *Manifests) mayCreate(u *unstructured.Unstructured) bool {
	gvk := u.GroupVersionKind()
	allowed := inClusterAPI(gvk.Group) || gvk.Group == "" && (gvk.Kind == "Secret" || gvk.Kind == "ConfigMap")
	return allowed && !clusterScoped(u) && cmp.Or(u.GetNamespace(), m.Namespace) == m.Namespace
}

// missingShared returns the shared objects that Refloat has to create. A missing cluster-scoped
// object of a provider is an InputError.
func (c *Clusters) missingShared(ctx context.Context, m *Manifests) (missing []Source, err error) {
	for _, src := range m.shared {
		if !m.mayCreate(src.Object) && !slices.Contains(known.clusterScoped, src.Object.GetKind()) {
			continue
		}
		mapping, err := c.mapping(src)
		if err != nil {
			return nil, err
		}
		live, err := c.metadataOf(ctx, src.Object)
		switch {
		case live != nil || apierrors.IsForbidden(err): // an installation for one namespace cannot check
		case err != nil:
			return nil, err
		case mapping.Scope.Name() != meta.RESTScopeNameNamespace || !m.mayCreate(src.Object):
			return nil, fault(src, "does not exist on the management cluster, and Refloat creates no cluster-scoped objects; apply it once with kubectl")
		default:
			missing = append(missing, src)
		}
	}
	return missing, nil
}

// createShared creates missing shared objects without a stamp or an owner, so that they stay.
func (c *Clusters) createShared(ctx context.Context, m *Manifests) error {
	missing, err := c.missingShared(ctx, m)
	for _, src := range missing {
		if err := c.Client.Create(ctx, src.Object.DeepCopy()); client.IgnoreAlreadyExists(err) != nil {
			return notCreated(src, err)
		}
	}
	return err
}

// metadataOf reads the metadata of the live object for a manifest; nil if there is none.
func (c *Clusters) metadataOf(ctx context.Context, u *unstructured.Unstructured) (*metav1.PartialObjectMetadata, error) {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(u.GroupVersionKind())
	err := c.Reader.Get(ctx, client.ObjectKeyFromObject(u), live)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("look for %s: %w", describe(u), err)
	}
	live.SetGroupVersionKind(u.GroupVersionKind())
	return live, nil
}

// refersTo reports whether the spec of an object names another one, with its kind or in a field that
// implies the kind.
func refersTo(by *unstructured.Unstructured, kind, name string) bool {
	where, _ := find("spec", by.Object["spec"], func(path, key string, value any) (string, string) {
		ref, _ := value.(map[string]any)
		implied := kindOfField(cmp.Or(key, path[strings.LastIndex(path, ".")+1:]))
		if text(ref["name"]) == name && cmp.Or(text(ref["kind"]), implied) == kind ||
			text(value) == name && (implied == kind || strings.EqualFold(key, kind+"Name")) {
			return path, name
		}
		return "", ""
	})
	return where != ""
}
