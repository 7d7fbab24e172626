package observe

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/schedules"
)

// resultAwaited reports whether a schedule or a policy has yet to record the result of a finished run.
func (r *Observer) resultAwaited(ctx context.Context, o recovery.Observation) (bool, error) {
	run, plan := o.Run, o.Plan
	onlyFinalizerLeft := o.PlanInformed && o.Lock.State != recovery.LockMine && queue.HasWork(run)
	if !onlyFinalizerLeft || plan == nil || o.Now.Sub(run.Status.FinishedAt.Time).Abs() >= recovery.AwaitedFor {
		return false, nil
	}
	policies := &v1beta1.FailoverPolicyList{}
	if err := r.Client.List(ctx, policies, client.InNamespace(run.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("list the policies that need the result of run %s: %w", run.Name, err)
	}
	for i := range policies.Items {
		if detect.Awaits(&policies.Items[i], run) {
			return true, nil
		}
	}
	record, err := r.ReadClusterRecord(ctx, run.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		return false, err
	}
	for _, entry := range record.Status.Schedules {
		if entry.PlanUID != plan.UID || !schedules.Lacks(&entry, run, o.Now) {
			continue
		}
		s, err := access.Optional[v1beta1.RecoverySchedule](ctx, r.Client, "schedule", run.Namespace, entry.Name)
		if err != nil {
			return false, err
		}
		if s != nil && !s.Spec.Suspend && !meta.IsStatusConditionFalse(s.Status.Conditions, v1beta1.ConditionReady) {
			return true, nil
		}
	}
	return false, nil
}
