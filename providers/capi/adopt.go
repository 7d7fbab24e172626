package capi

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Adopt makes a Cluster the owner of the objects in its cluster path that a user or a GitOps tool
// created, so that they are deleted with it. Call it right before the deletion. Its errors are those
// of Obstacles and Prove.
func (c *Clusters) Adopt(ctx context.Context, m *template.Manifests, obs Observation) error {
	if obs.Foreign != nil || !obs.Adopted && obs.Owner == (owners.Ref{}) {
		return nil
	}
	adopted, err := c.Checks().toAdopt(ctx, m, obs)
	if err != nil || len(adopted) == 0 {
		return err
	}
	if _, err := c.Catalog().Prove(ctx, obs, m); err != nil {
		return err
	}
	for _, src := range adopted {
		if err := c.own(ctx, src, obs.Incarnation); err != nil {
			return err
		}
	}
	return nil
}

// toAdopt returns the objects of the manifests that exist and would outlive the Cluster. It returns
// an error if Refloat may not delete one of them.
func (c *Checks) toAdopt(ctx context.Context, m *template.Manifests, obs Observation) ([]template.Source, error) {
	var sources []template.Source
	var staying []*metav1.PartialObjectMetadata
	line, after := c.catalog.lineage(obs.Incarnation), c.catalog.lineage(obs.Incarnation)
	for _, src := range m.Others {
		live, err := c.catalog.metadataOf(ctx, src.Object)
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
		if leftover := item.Abandoned() && live.Labels[keys.LabelCluster] == m.Name; !item.Goes() && !leftover {
			sources, staying = append(sources, src), append(staying, live)
		}
	}
	for i, live := range staying {
		if err := adoptable(ctx, sources[i], live, obs, after); err != nil {
			return nil, err
		}
	}
	if err := c.complete(ctx, m, obs, after); err != nil {
		return nil, err
	}
	return sources, nil
}

// adoptable returns an error if Refloat may not delete a live object with the Cluster.
func adoptable(ctx context.Context, src template.Source, live *metav1.PartialObjectMetadata, obs Observation, after *lineage) error {
	goes, err := after.goes(ctx, live)
	switch stamp, _ := stampOf(live.Annotations); {
	case err != nil:
		return err
	case !comesWith(live, obs) || len(live.OwnerReferences) > 0 && !goes:
		return &ForeignError{Object: describe(live), Run: stamp.Run}
	case appliedByAnother(live, obs):
		return inUse(src, obs.Name, owners.Of(live).String()+" applies it")
	case owners.Protected(live) && src.Object.GetAnnotations()[keys.AnnotationShared] != "false":
		return refusedf(v1beta1.ReasonObjectInUse,
			`%s (%s) is protected from pruning. To keep it, %s; to delete it with the Cluster, use "false"`,
			describe(live), src.From, template.ShareAdvice)
	}
	return nil
}

// appliedByAnother reports whether an object has another GitOps owner than the Cluster.
func appliedByAnother(live *metav1.PartialObjectMetadata, obs Observation) bool {
	owner := owners.Of(live)
	return owner != (owners.Ref{}) && owner != obs.Owner
}

func inUse(src template.Source, cluster, because string) error {
	return refusedf(v1beta1.ReasonObjectInUse, "%s (%s) would be deleted with Cluster %s, but %s; %s",
		describe(src.Object), src.From, cluster, because, template.ShareAdvice)
}

// comesWith reports whether the permission to delete a Cluster includes an object of its cluster
// path: a user adopted the Cluster or has to, or the same GitOps object applies both.
func comesWith(live *metav1.PartialObjectMetadata, obs Observation) bool {
	if of := cmp.Or(live.Labels[keys.LabelCluster], live.Labels[clusterv1.ClusterNameLabel], obs.Name); of != obs.Name {
		return false
	}
	return obs.Adopted || obs.Foreign != nil || obs.Owner != (owners.Ref{}) && owners.Of(live) == obs.Owner
}
