package preflight

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/api/v1alpha1/planorder"
	"github.com/refloat-dev/refloat/recovery"
	ownchecks "github.com/refloat-dev/refloat/recovery/checks"
)

// checksDefined refuses a check of the plan whose CronJob is not in the manifests.
func (*Checker) checksDefined(_ context.Context, run *v1alpha1.RecoveryRun, f *Findings) error {
	return ownchecks.Defined(run.Status.Pinned.Plan.Verify.Checks, f.Manifests.Rendered.State)
}

// ordered checks that the plans in spec.after exist, and do not wait for each other.
func (e *evaluation) ordered(ctx context.Context) error {
	if len(e.plan.Spec.After) == 0 {
		return nil
	}
	plans := &v1alpha1.RecoveryPlanList{}
	if err := e.Client.List(ctx, plans, client.InNamespace(e.plan.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the plans: %w", err)
	}
	for i, ref := range e.plan.Spec.After {
		if !slices.ContainsFunc(plans.Items, func(p v1alpha1.RecoveryPlan) bool { return p.Name == ref.Name }) {
			return recovery.Faultf(v1alpha1.ReasonAfterNotMet,
				"spec.after[%d] names plan %s, which does not exist in namespace %s", i, ref.Name, e.plan.Namespace)
		}
	}
	if err := planorder.Of(plans.Items).Cycle(e.plan.Name); err != nil {
		return recovery.Faultf(v1alpha1.ReasonAfterCycle, "%v", err)
	}
	return nil
}
