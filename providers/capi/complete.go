package capi

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/template"
)

// complete returns an InputError if the manifests refer to an object that is not among them and is
// missing or would be deleted with the Cluster. The new cluster would wait for it forever.
func (c *Checks) complete(ctx context.Context, m *template.Manifests, obs Observation, after *lineage) error {
	for _, src := range m.Sources() {
		for _, key := range m.NeededBy(src) {
			if err := c.remains(ctx, m.Namespace, src, key, obs, after); err != nil {
				return err
			}
		}
	}
	return nil
}

// remains returns an InputError unless the next cluster can count on the object that src refers to.
func (c *Checks) remains(
	ctx context.Context, namespace string, src template.Source, key template.Key, obs Observation, after *lineage,
) error {
	mapping, err := c.clusters.Client.RESTMapper().RESTMapping(key.GroupKind)
	if meta.IsNoMatchError(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("look up %s: %w", key.GroupKind, err)
	}
	live := newMetadata(mapping.GroupVersionKind)
	err = c.clusters.Reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: key.Name}, live)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return fmt.Errorf("look for %s %s: %w", key.Kind, key.Name, err)
	}
	if apierrors.IsNotFound(err) && template.InClusterAPI(key.Group) && key.Kind != template.ClassKind.Kind {
		return src.Errorf("refers to %s %s, which is neither in the cluster path nor on the management cluster; "+
			"correct the name, or add the object", key.Kind, key.Name)
	}
	goes, err := after.goes(ctx, live)
	if err != nil {
		return err
	}
	// The object must go neither with this cluster nor with the last one that uses it.
	switch {
	case appliedByAnother(live, obs) && live.Labels[clusterv1.ClusterNameLabel] == "": // its owner recreates it
	case live.UID != "" && len(live.OwnerReferences) == 0 &&
		(strings.HasSuffix(key.Kind, "Template") || src.Object.GetKind() == template.ResourceSetKind):
		fallthrough // Cluster API is going to make this cluster its only owner
	case goes:
		return src.Errorf("refers to %s %s, which would be deleted with the Cluster and is not in the cluster path; add it there",
			key.Kind, key.Name)
	case ownedOnlyBy(live, clusterv1.ClusterKind, src.Object.GetKind()):
		return src.Errorf("refers to %s %s, which would be deleted with the last cluster that uses it. Add it to the cluster path, and %s",
			key.Kind, key.Name, template.ShareAdvice)
	}
	return nil
}

func ownedOnlyBy(live *metav1.PartialObjectMetadata, kinds ...string) bool {
	return len(live.OwnerReferences) > 0 &&
		!slices.ContainsFunc(live.OwnerReferences, func(o metav1.OwnerReference) bool { return !slices.Contains(kinds, o.Kind) })
}

// NotInPath returns the workers and health checks of a live cluster that are not in its manifests,
// as "Kind name". A rebuilt cluster would not have them.
func (c *Checks) NotInPath(ctx context.Context, m *template.Manifests) (missing []string, err error) {
	for _, kind := range []string{"MachineDeployment", "MachinePool", "MachineHealthCheck"} {
		list, err := c.catalog.metadataOfKind(ctx, clusterv1.GroupVersion.WithKind(kind), m.Namespace)
		if err != nil {
			return nil, err
		}
		for _, o := range list {
			if o.Labels[clusterv1.ClusterNameLabel] == m.Name && !hasKey(o.Labels, clusterv1.ClusterTopologyOwnedLabel) && !m.Holds(kind, o.Name) {
				missing = append(missing, kind+" "+o.Name)
			}
		}
	}
	return missing, nil
}
