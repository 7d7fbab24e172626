package request

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

// MarkCompromised asks the controller to mark a plan as compromised since a time, and then gives the plan the name of
// the new cluster. It updates plan, and can be repeated. It fails if the spec has changed since plan was read.
func MarkCompromised(ctx context.Context, c client.WithWatch, plan *v1beta1.RecoveryPlan, since metav1.Time) error {
	if _, err := planrequest.Ask(ctx, c, plan, v1beta1.RequestMarkCompromised, planrequest.Options{Since: since}); err != nil {
		return err
	}
	uid, generation := plan.UID, plan.Generation
	// The controller can update the status of the plan at any time.
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(plan), plan); err != nil {
			return err
		}
		if plan.UID != uid || plan.Generation != generation || plan.Status.Compromise == nil {
			return fmt.Errorf("plan %s changed meanwhile; repeat the command", plan.Name)
		}
		before, cluster := plan.DeepCopy(), &plan.Spec.Cluster
		cluster.NameInGit, cluster.Name = before.Spec.Cluster.OriginalName(), plan.Status.Compromise.Replacement
		return c.Patch(ctx, plan, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), client.FieldOwner("refloat"))
	})
}

// SameRepository returns the other plans of the namespace that still trust the repository of a plan.
func SameRepository(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (names []string, err error) {
	plans := &v1beta1.RecoveryPlanList{}
	err = c.List(ctx, plans, client.InNamespace(plan.Namespace))
	for i := range plans.Items {
		p := &plans.Items[i]
		if p.Name != plan.Name && p.Spec.Source.URL == plan.Spec.Source.URL && p.Status.Compromise == nil && !p.Temporary() {
			names = append(names, p.Name)
		}
	}
	return names, err
}
