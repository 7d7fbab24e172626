package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
	tied, err := c.tiedTo(ctx, m)
	if err := cmp.Or(err, c.complete(ctx, m, obs, after), c.unusedByOthers(ctx, slices.Concat(sources, tied), after)); err != nil {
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
	advice := markShared
	if src.From == "" {
		src.From, advice = "no longer in Git", "release it: "+releaseCommand(src.Object)
	}
	return &RefusedError{Reason: ReasonObjectInUse, Message: fmt.Sprintf("%s (%s) would be deleted with Cluster %s, but %s; %s", describe(src.Object), src.From, cluster, because, advice)}
}

// tiedTo returns the Secrets and ConfigMaps that Refloat created for a cluster, also for earlier commits.
// Unlike templates, they get no second owner when another cluster starts to use them.
func (c *Clusters) tiedTo(ctx context.Context, m *Manifests) (tied []Source, err error) {
	for _, kind := range []string{"Secret", "ConfigMap"} {
		list := &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: kind + "List"}}
		if err := c.lister().List(ctx, list, client.InNamespace(m.Namespace), client.MatchingLabels{LabelCluster: m.Name}); err != nil {
			return nil, fmt.Errorf("list the %ss of Cluster %s: %w", kind, m.Name, err)
		}
		for _, o := range list.Items {
			src := Source{Object: &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": kind, "metadata": map[string]any{"name": o.Name, "namespace": o.Namespace}}}}
			if at := m.indexOf(kind, o.Name); at >= 0 {
				src = m.others[at]
			}
			if slices.ContainsFunc(o.OwnerReferences, func(ref metav1.OwnerReference) bool { return ref.Kind == clusterv1.ClusterKind }) {
				tied = append(tied, src)
			}
		}
	}
	return tied, nil
}

// indexOf returns the position of an object among those that belong to the cluster, or -1.
func (m *Manifests) indexOf(kind, name string) int {
	return slices.IndexFunc(m.others, func(s Source) bool { return s.Object.GetKind() == kind && s.Object.GetName() == name })
}

// SecretsOf returns the Secrets that are deleted with a cluster.
func (c *Clusters) SecretsOf(ctx context.Context, m *Manifests) ([]Source, error) {
	tied, err := c.tiedTo(ctx, m)
	return slices.DeleteFunc(slices.Concat(m.others, tied), func(s Source) bool { return s.Object.GetKind() != "Secret" }), err
}

// UnusedBy returns a RefusedError if the spec of an object, such as a plan, names one of the Secrets.
func (m *Manifests) UnusedBy(user string, object map[string]any, secrets []Source) error {
	for _, src := range secrets {
		if refersTo(&unstructured.Unstructured{Object: object}, "Secret", src.Object.GetName()) {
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
		at := slices.IndexFunc(adopted, func(src Source) bool { return uses(u, src.Object) })
		if at < 0 || u.GetUID() == after.inc.UID || after.verdicts[u.GetUID()] {
			return nil
		}
		of, _, _ := unstructured.NestedString(u.Object, "spec", "clusterName")
		of = cmp.Or(u.GetLabels()[clusterv1.ClusterNameLabel], of)
		if goes, err := after.allGo(ctx, u.GetOwnerReferences(), 0); err != nil || of == after.inc.Name || ThrowAway(of) || of == "" && goes {
			return err
		}
		return inUse(adopted[at], after.inc.Name, describe(u)+" uses it")
	})
}

// uses reports whether an object needs another one. A binding only records the resources that its sets applied.
func uses(user, used *unstructured.Unstructured) bool {
	records := user.GetKind() == resourceSetKind+"Binding" && used.GetKind() != resourceSetKind
	return !records && refersTo(user, used.GetKind(), used.GetName())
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
