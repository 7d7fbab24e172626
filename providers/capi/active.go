package capi

import (
	"context"
	"strconv"

	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// MarkActive records on one incarnation whether it is active since an epoch. A higher epoch is not
// overwritten. It makes one attempt. After a NotFoundError or IdentityChangedError, there is no
// Cluster to update. If the Cluster changed meanwhile, it returns a NotReadyError.
func (c *Clusters) MarkActive(ctx context.Context, inc Incarnation, epoch int64, serves bool) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	cluster := &clusterv1.Cluster{}
	if err := c.Reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: inc.Name}, cluster); err != nil {
		return ifGone(err, inc, "read")
	}
	if cluster.UID != inc.UID {
		return &IdentityChangedError{Object: "Cluster " + inc.String(), Want: inc.UID, Got: cluster.UID}
	}
	found, err := strconv.ParseInt(cluster.Annotations[AnnotationActiveEpoch], 10, 64)
	if err == nil && found > epoch || err == nil && found == epoch && cluster.Annotations[AnnotationActive] == strconv.FormatBool(serves) {
		return nil
	}
	before := cluster.DeepCopy()
	if cluster.Annotations == nil {
		cluster.Annotations = map[string]string{}
	}
	cluster.Annotations[AnnotationActiveEpoch] = strconv.FormatInt(epoch, 10)
	cluster.Annotations[AnnotationActive] = strconv.FormatBool(serves)
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	return unlessChanged(c.Destroyer.Patch(ctx, cluster, patch), inc, "mark")
}
