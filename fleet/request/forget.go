package request

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Abandoned returns the newest point of the last cluster that a plan has had. It fails if a plan or a ClusterRecord of the
// namespace may still need the points of that cluster.
func Abandoned(ctx context.Context, c client.Reader, points *point.Library, plan types.NamespacedName) (point.Entry, error) {
	clusters, err := points.Clusters(ctx, point.Query{Plan: plan, Newest: true}, "")
	if err != nil {
		return point.Entry{}, err
	}
	last := clusters[0]
	plans, records := &v1beta1.RecoveryPlanList{}, &v1beta1.ClusterRecordList{}
	for _, list := range []client.ObjectList{plans, records} {
		if err := c.List(ctx, list, client.InNamespace(plan.Namespace)); err != nil {
			return last, err
		}
	}
	uses := func(p v1beta1.RecoveryPlan) bool { return p.Name == plan.Name || p.Spec.Cluster.Name == last.Cluster }
	if i := slices.IndexFunc(plans.Items, uses); i >= 0 {
		return last, fmt.Errorf("plan %s still exists; delete it first", plans.Items[i].Name)
	}
	for _, record := range records.Items {
		if record.Spec.StoreID == string(last.ID) {
			return last, fmt.Errorf("a record still refers to its points. If no plan needs them: kubectl delete clusterrecord %s -n %s",
				record.Name, record.Namespace)
		}
	}
	return last, nil
}
