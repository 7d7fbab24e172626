package check

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/recovery"
)

// jobsRunAgain lists the Jobs that are no hooks. The running cluster has completed them, and nothing tells whether they may run twice.
func jobsRunAgain(_ context.Context, s *Subject) []Finding {
	var jobs []string
	for _, o := range s.Manifests.Rendered.State {
		if o.GroupKind() == index.Job && !o.IsHook() && !o.NeverWritten() && !nested.Bool(o.Object, "spec", "suspend") {
			jobs = append(jobs, o.ID().String())
		}
	}
	if len(jobs) == 0 {
		return nil
	}
	return warning("each rebuild starts these again: "+recovery.Some(jobs), "remove those that were meant to run once from the repository")
}

// actsTwice lists what acts outside of the cluster in a standby that runs beside the active cluster.
func actsTwice(ctx context.Context, s *Subject) []Finding {
	if s.present == nil {
		return nil
	}
	var plans v1beta1.RecoveryPlanList
	if err := s.Client.List(ctx, &plans, client.InNamespace(s.plan.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return failure(fmt.Errorf("find the plans that fail over to this one: %w", err))
	}
	at := slices.IndexFunc(plans.Items, func(p v1beta1.RecoveryPlan) bool {
		return p.Spec.Failover != nil && p.Spec.Failover.To != nil && p.Spec.Failover.To.Name == s.plan.Name
	})
	if at < 0 || plans.Items[at].Status.Active != nil && plans.Items[at].Status.Active.Plan == s.plan.Name {
		return nil
	}
	acting := drill.Acting(s.Manifests.Rendered.State)
	if len(acting) == 0 {
		return nil
	}
	return warning(fmt.Sprintf("this standby of plan %s runs, so these may act twice: %s", plans.Items[at].Name, recovery.Some(acting)),
		"stop them in the manifests of the standby, or keep it down")
}
