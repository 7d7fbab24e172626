package status

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// FailoversOfOthers returns the recent failovers that work with a plan, but are runs of a primary plan. They
// belong to the history of both.
func FailoversOfOthers(ctx context.Context, c client.Reader, plan client.ObjectKey) (runs []v1beta1.RecoveryRun, err error) {
	all := &v1beta1.RecoveryRunList{}
	err = c.List(ctx, all, client.InNamespace(plan.Namespace), queue.Of(v1beta1.OperationFailover), queue.Present())
	for _, run := range all.Items {
		if run.Spec.PlanRef.Name != plan.Name && failover.Involves(&run, plan.Name) {
			runs = append(runs, run)
		}
	}
	return runs, err
}
