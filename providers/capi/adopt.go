package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/owners"
)

// ReasonObjectInUse is the reason of a RefusedError if an object that has to stay would be deleted
// with the Cluster.
const ReasonObjectInUse = "ObjectInUse"

// Adopt makes a Cluster the owner of the objects in its cluster path that a user or a GitOps tool
// created, so that they are deleted with it. Call it right before the deletion. Its errors are those
// of Obstacles.
func (c *Clusters) Adopt(ctx context.Context, m *Manifests, obs Observation) error {
	if obs.Foreign != nil || !obs.Adopted && obs.Owner == (owners.Ref{}) {
		return nil
	}
	adopted, err := c.toAdopt(ctx, m, obs)
	for _, src := range adopted {
		if err := c.own(ctx, src, obs.Incarnation); err != nil {
			return err
		}
	}
	return err
}

// toAdopt returns the objects of the manifests that exist and would outlive the Cluster. It returns
// an error if Refloat may not delete one of them.
func (c *Clusters) toAdopt(ctx context.Context, m *Manifests, obs Observation) ([]Source, error) {
	var sources []Source
	var staying []*metav1.PartialObjectMetadata
	line, after := c.lineage(obs.Incarnation), c.lineage(obs.Incarnation)
	for _, src := range m.others {
		live, err := c.metadataOf(ctx, src.Object)
		if err != nil {
			return nil, err
		}
		if live == nil {
			continue
		}
		item := itemOf(live, live.GroupVersionKind())
		if item.Owned, err = line.goes(ctx, live); err != nil {
			return nil, err
		}
		after.verdicts[live.UID] = true
		if leftover := item.Abandoned() && live.Labels[LabelCluster] == m.Name; !item.Goes() && !leftover {
			sources, staying = append(sources, src), append(staying, live)
		}
	}
	for i, live := range staying {
		if err := adoptable(ctx, sources[i], live, obs, after); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(c.complete(ctx, m, obs, after), c.unusedByOthers(ctx, sources, after)); err != nil {
		return nil, err
	}
	return sources, nil
}

// adoptable returns an error if Refloat may not delete a live object with the Cluster.
func adoptable(ctx context.Context, src Source, live *metav1.PartialObjectMetadata, obs Observation, after *lineage) error {
	goes, err := after.goes(ctx, live)
	switch stamp, _ := stampOf(live.Annotations); {
	case err != nil:
		return err
	case !comesWith(live, obs) || len(live.OwnerReferences) > 0 && !goes:
		return &ForeignError{Object: describe(live), Run: stamp.Run}
	case appliedByAnother(live, obs):
		return inUse(src, obs.Name, owners.Of(live).String()+" applies it")
	case owners.Protected(live) && src.Object.GetAnnotations()[AnnotationShared] != "false":
		return &RefusedError{Reason: ReasonObjectInUse, Message: fmt.Sprintf(`%s (%s) is protected from pruning. To keep it, %s; to delete it with the Cluster, use "false"`,
			describe(live), src.From, markShared)}
	}
	return nil
}

// appliedByAnother reports whether an object has another GitOps owner than the Cluster.
func appliedByAnother(live *metav1.PartialObjectMetadata, obs Observation) bool {
	owner := owners.Of(live)
	return owner != (owners.Ref{}) && owner != obs.Owner
}

func inUse(src Source, cluster, because string) error {
	return &RefusedError{Reason: ReasonObjectInUse, Message: fmt.Sprintf("%s (%s) would be deleted with Cluster %s, but %s; %s", describe(src.Object), src.From, cluster, because, markShared)}
}

// UnusedBy returns a RefusedError if the spec of an object, such as a plan, names a Secret that is
// deleted with the cluster.
func (m *Manifests) UnusedBy(user string, object map[string]any) error {
	for _, src := range m.others {
		if src.Object.GetKind() == "Secret" && refersTo(&unstructured.Unstructured{Object: object}, "Secret", src.Object.GetName()) {
			return inUse(src, m.Name, user+" uses it")
		}
	}
	return nil
}

// comesWith reports whether the permission to delete a Cluster includes an object of its cluster
// path: a user adopted the Cluster or has to, or the same GitOps object applies both.
func comesWith(live *metav1.PartialObjectMetadata, obs Observation) bool {
	if of := cmp.Or(live.Labels[LabelCluster], live.Labels[clusterv1.ClusterNameLabel], obs.Name); of != obs.Name {
		return false
	}
	return obs.Adopted || obs.Foreign != nil || obs.Owner != (owners.Ref{}) && owners.Of(live) == obs.Owner
}

// unusedByOthers returns a RefusedError if a Cluster API object that stays refers to one of the
// objects, such as another cluster to a Secret with credentials.
func (c *Clusters) unusedByOthers(ctx context.Context, adopted []Source, after *lineage) error {
	if len(adopted) == 0 {
		return nil
	}
	users, err := c.classUsers(ctx, after.inc)
	if err != nil {
		return err
	}
	for _, src := range adopted {
		if user := users[src.Object.GetName()]; user != "" && src.Object.GetKind() == classKind.Kind {
			return inUse(src, after.inc.Name, "Cluster "+user+" uses it")
		}
	}
	return c.eachObject(ctx, after.inc.Namespace, func(u *unstructured.Unstructured) error {
		at := slices.IndexFunc(adopted, func(src Source) bool { return refersTo(u, src.Object.GetKind(), src.Object.GetName()) })
		if at < 0 || u.GetUID() == after.inc.UID || after.verdicts[u.GetUID()] {
			return nil
		}
		of, _, _ := unstructured.NestedString(u.Object, "spec", "clusterName")
		of = cmp.Or(u.GetLabels()[clusterv1.ClusterNameLabel], of)
		if goes, err := after.allGo(ctx, u.GetOwnerReferences(), 0); err != nil || of == after.inc.Name || of == "" && goes {
			return err
		}
		return inUse(adopted[at], after.inc.Name, describe(u)+" uses it")
	})
}

// eachObject calls each for all Cluster API objects of a namespace.
func (c *Clusters) eachObject(ctx context.Context, namespace string, each func(*unstructured.Unstructured) error) error {
	kinds, err := c.kinds(ctx)
	for _, gvk := range kinds {
		for next := ""; gvk.Group != ""; {
			page := &unstructured.UnstructuredList{}
			page.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
			if err := c.lister().List(ctx, page, client.InNamespace(namespace), client.Limit(listPage), client.Continue(next)); err != nil {
				return fmt.Errorf("list %s: %w", gvk.Kind, err)
			}
			for i := range page.Items {
				if err := each(&page.Items[i]); err != nil {
					return err
				}
			}
			if next = page.GetContinue(); next == "" {
				break
			}
		}
	}
	return err
}

// complete returns an InputError if the manifests refer to an object that is not among them and
// would be deleted with the Cluster. The new cluster would wait for it forever.
func (c *Clusters) complete(ctx context.Context, m *Manifests, obs Observation, after *lineage) error {
	if !obs.Exists {
		return nil
	}
	for _, src := range m.Sources() {
		for _, key := range m.neededBy(src) {
			mapping, err := c.Client.RESTMapper().RESTMapping(key.GroupKind)
			if meta.IsNoMatchError(err) {
				continue
			}
			if err != nil {
				return fmt.Errorf("look up %s: %w", key.GroupKind, err)
			}
			live := &metav1.PartialObjectMetadata{}
			live.SetGroupVersionKind(mapping.GroupVersionKind)
			err = c.Reader.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: key.Name}, live)
			if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
				return fmt.Errorf("look for %s %s: %w", key.Kind, key.Name, err)
			}
			switch goes, err := after.goes(ctx, live); {
			case err != nil:
				return err
			case appliedByAnother(live, obs) && live.Labels[clusterv1.ClusterNameLabel] == "": // its owner recreates it
			case goes:
				return fault(src, "refers to %s %s, which would be deleted with the Cluster and is not in the cluster path; add it there", key.Kind, key.Name)
			case ownedOnlyBy(live, clusterv1.ClusterKind, src.Object.GetKind()):
				return fault(src, "refers to %s %s, which would be deleted with the last cluster that uses it. Add it to the cluster path, and %s", key.Kind, key.Name, markShared)
			}
		}
	}
	return nil
}

func ownedOnlyBy(live *metav1.PartialObjectMetadata, kinds ...string) bool {
	return len(live.OwnerReferences) > 0 && !slices.ContainsFunc(live.OwnerReferences, func(o metav1.OwnerReference) bool { return !slices.Contains(kinds, o.Kind) })
}

// neededBy returns the Cluster API objects, add-ons and credentials that an object refers to and that are not
// in the manifests. Providers generate other Secrets themselves.
func (m *Manifests) neededBy(src Source) (keys []objectKey) {
	find("spec", src.Object.Object["spec"], func(_, field string, value any) (string, string) {
		ref, _ := value.(map[string]any)
		group, _ := groupOf(ref)
		key := objectKey{schema.GroupKind{Group: group, Kind: cmp.Or(text(ref["kind"]), kindOfField(field))}, text(ref["name"])}
		wanted := inClusterAPI(group) && key.Kind != "Cluster" || key.Kind == "Secret" && slices.Contains(known.secretRefs, field) ||
			key.Kind != "" && src.Object.GetKind() == resourceSetKind
		if wanted && key.Name != "" && cmp.Or(text(ref["namespace"]), m.Namespace) == m.Namespace && !m.holds(key.Kind, key.Name) {
			keys = append(keys, key)
		}
		return "", ""
	})
	return keys
}

// NotInPath returns the workers and health checks of a live cluster that are not in its manifests,
// as "Kind name". A rebuilt cluster would not have them.
func (c *Clusters) NotInPath(ctx context.Context, m *Manifests) (missing []string, err error) {
	for _, kind := range []string{"MachineDeployment", "MachinePool", "MachineHealthCheck"} {
		list, err := c.listKind(ctx, clusterv1.GroupVersion.WithKind(kind), m.Namespace)
		if err != nil {
			return nil, err
		}
		for _, o := range list.Items {
			if o.Labels[clusterv1.ClusterNameLabel] == m.Name && !hasKey(o.Labels, clusterv1.ClusterTopologyOwnedLabel) && !m.holds(kind, o.Name) {
				missing = append(missing, kind+" "+o.Name)
			}
		}
	}
	return missing, nil
}
