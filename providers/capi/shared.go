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

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
)

// markShared is the advice for an object that does not belong to one cluster.
const markShared = "mark it as shared in Git (annotation " + keys.AnnotationShared + `: "true")`

// isShared reports whether an object of the cluster path outlives the cluster. Published templates
// contain identities and address pools that all clusters of a team use.
func isShared(u *unstructured.Unstructured) bool {
	kind := u.GroupVersionKind().GroupKind()
	identity := inClusterAPI(kind.Group) && strings.HasSuffix(kind.Kind, "Identity")
	return !isCluster(u) &&
		(u.GetAnnotations()[keys.AnnotationShared] == "true" || identity || clusterScoped(u) || slices.Contains(known.external, kind.String()))
}

func clusterScoped(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == "v1" && u.GetKind() == "Namespace" ||
		inClusterAPI(u.GroupVersionKind().Group) && slices.Contains(known.clusterScoped, u.GetKind())
}

// sharedAmong returns the shared objects, and all objects that they need.
func sharedAmong(objects []Source) []Source {
	shared := slices.DeleteFunc(slices.Clone(objects), func(s Source) bool { return !isShared(s.Object) })
	for i := 0; i < len(shared); i++ {
		for _, in := range objects {
			if !isCluster(in.Object) && !slices.Contains(shared, in) && refersTo(shared[i].Object, in.Object.GetKind(), in.Object.GetName()) {
				shared = append(shared, in)
			}
		}
	}
	return shared
}

// takeShared keeps the shared objects and returns the others.
func (m *Manifests) takeShared(objects []Source) (others []Source, err error) {
	shared := sharedAmong(objects)
	for _, in := range shared {
		src := Source{Object: in.Object.DeepCopy(), From: in.From}
		switch of := nested.String(src.Object.Object, "spec", "clusterName"); {
		case of != "" && src.Object.GroupVersionKind().Group == classKind.Group:
			return nil, fault(src, "belongs to Cluster %s (spec.clusterName), so it cannot be shared; remove the annotation %s",
				of, keys.AnnotationShared)
		case m.mayCreate(src.Object) && signingKeyIn(src.Object) == m.Name:
			return nil, fault(src, "would be a signing key of the cluster, also after this commit is reverted, so it cannot be shared; "+
				"remove or rename it")
		case m.mayCreate(src.Object):
			if err := accept(src, m.Namespace); err != nil {
				return nil, err
			}
		default:
			m.Notes = append(m.Notes, fault(src, "Refloat does not create it; apply it to the management cluster yourself").Error())
		}
		m.shared = append(m.shared, src)
	}
	slices.SortStableFunc(m.shared, byRank)
	return slices.DeleteFunc(slices.Clone(objects), func(s Source) bool { return slices.Contains(shared, s) }), nil
}

// shareWith adds the shared objects to the manifests of a drill. They outlive the drill, so they keep
// the values of the live cluster.
func (m *Manifests) shareWith(drill *Manifests, r *renamer, live []Source) {
	for _, src := range m.shared {
		if at := slices.IndexFunc(live, func(l Source) bool { return keyOf(l.Object) == keyOf(src.Object) }); at >= 0 {
			src = live[at]
		}
		src.Object = src.Object.DeepCopy()
		_, addOn, _ := unstructured.NestedMap(src.Object.Object, "spec", "clusterSelector")
		switch {
		case !m.mayCreate(src.Object):
			drill.shared = append(drill.shared, src)
		case strings.Contains(src.Object.GetName(), drill.Name): // only this drill uses it
			r.confine(src.Object)
			drill.others = append(drill.others, src)
		case !addOn && accept(src, m.Namespace) == nil: // a new add-on would change live clusters
			drill.shared = append(drill.shared, src)
		}
	}
}

// sharedStay returns a RefusedError if an object was marked as shared after Refloat tied it to the cluster.
func (c *Clusters) sharedStay(ctx context.Context, m *Manifests) error {
	for _, src := range m.shared {
		if !m.mayCreate(src.Object) {
			continue
		}
		live, err := c.metadataOf(ctx, src.Object)
		if err != nil && !apierrors.IsForbidden(err) {
			return err
		}
		if live != nil && live.Labels[keys.LabelCluster] == m.Name {
			return refusedf(v1beta1.ReasonObjectInUse, "%s (%s) is shared, but would still be deleted with Cluster %s. Release it: %s",
				describe(live), src.From, m.Name, releaseCommand(strings.ToLower(keyOf(src.Object).GroupKind.String()), m.Namespace, live.Name))
		}
	}
	return nil
}

func releaseCommand(resource, namespace, name string) string {
	return fmt.Sprintf(`kubectl patch %s %s -n %s --type merge -p '{"metadata":{"ownerReferences":null,"labels":{%q:null}}}'`,
		resource, name, namespace, keys.LabelCluster)
}

// mayCreate reports whether Refloat creates a shared object if it is missing. Users who can push to
// the repository must not create anything else on the management cluster.
func (m *Manifests) mayCreate(u *unstructured.Unstructured) bool {
	gvk := u.GroupVersionKind()
	allowed := inClusterAPI(gvk.Group) || gvk.Group == "" && (gvk.Kind == "Secret" || gvk.Kind == "ConfigMap")
	return allowed && !clusterScoped(u) && cmp.Or(u.GetNamespace(), m.Namespace) == m.Namespace
}

// missingShared returns the shared objects that Refloat has to create. A missing one that it may not
// create is an InputError.
func (c *Clusters) missingShared(ctx context.Context, m *Manifests) (missing []Source, err error) {
	for _, src := range m.shared {
		if src.Object.GetKind() == "Namespace" { // the plan is in it
			continue
		}
		mapping, err := c.mapping(src)
		if err != nil {
			return nil, err
		}
		live, err := c.sharedObject(ctx, m, src)
		switch {
		case live != nil || apierrors.IsForbidden(err): // an installation for one namespace cannot check
		case err != nil:
			return nil, err
		case mapping.Scope.Name() != meta.RESTScopeNameNamespace || !m.mayCreate(src.Object):
			return nil, fault(src, "does not exist on the management cluster, and Refloat does not create it; apply it once with kubectl")
		default:
			missing = append(missing, src)
		}
	}
	return missing, nil
}

// createShared creates missing shared objects without a stamp or an owner, so that they stay. It
// returns the UIDs of all that it could create again: Cluster API deletes a template with the last
// cluster that uses it.
func (c *Clusters) createShared(ctx context.Context, m *Manifests) (uids []string, err error) {
	missing, err := c.missingShared(ctx, m)
	if err != nil {
		return nil, err
	}
	for _, src := range missing {
		if err := c.Client.Create(ctx, src.Object.DeepCopy()); client.IgnoreAlreadyExists(err) != nil {
			return nil, notCreated(src, err)
		}
	}
	for _, src := range m.shared {
		if !m.mayCreate(src.Object) {
			continue
		}
		live, err := c.sharedObject(ctx, m, src)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		if live != nil {
			uids = append(uids, string(live.UID))
		}
	}
	return uids, nil
}

// metadataOf reads the metadata of the live object for a manifest; nil if there is none.
func (c *Clusters) metadataOf(ctx context.Context, u *unstructured.Unstructured) (*metav1.PartialObjectMetadata, error) {
	live := newMetadata(u.GroupVersionKind())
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

// sharedObject reads the metadata of a shared object, whose manifest may have no namespace; nil if
// there is none.
func (c *Clusters) sharedObject(ctx context.Context, m *Manifests, src Source) (*metav1.PartialObjectMetadata, error) {
	u := src.Object.DeepCopy()
	u.SetNamespace(cmp.Or(u.GetNamespace(), m.Namespace))
	return c.metadataOf(ctx, u)
}
