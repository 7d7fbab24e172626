package capi

import (
	"context"
	"strconv"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
)

// MarkActive records on one incarnation whether it is active since an epoch. A higher epoch is not
// overwritten. It makes one attempt. After a NotFoundError or IdentityChangedError, there is no
// Cluster to update. If the Cluster changed meanwhile, it returns a NotReadyError.
func (c *Clusters) MarkActive(ctx context.Context, inc Incarnation, epoch int64, serves bool) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	cluster, err := c.getCluster(ctx, inc)
	if err != nil {
		return err
	}
	found, err := strconv.ParseInt(cluster.Annotations[keys.AnnotationActiveEpoch], 10, 64)
	marked := found == epoch && cluster.Annotations[keys.AnnotationActive] == strconv.FormatBool(serves)
	if err == nil && (found > epoch || marked) {
		return nil
	}
	before := cluster.DeepCopy()
	if cluster.Annotations == nil {
		cluster.Annotations = map[string]string{}
	}
	cluster.Annotations[keys.AnnotationActiveEpoch] = strconv.FormatInt(epoch, 10)
	cluster.Annotations[keys.AnnotationActive] = strconv.FormatBool(serves)
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	return unlessChanged(c.Destroyer.Patch(ctx, cluster, patch), inc, "mark")
}
