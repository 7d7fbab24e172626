package history

import (
	"context"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// RememberOrder stores the run in its plan before anything else. A plan that knows no run may have
// been created again, so it first reads its runs from its Cluster.
func (s *Store) RememberOrder(ctx context.Context, o recovery.Observation) error {
	plan := o.Plan.DeepCopy()
	if len(plan.Status.Orders) == 0 {
		written, err := s.writtenOrders(ctx, plan)
		if capi.Silent(err) && recovery.TakenForDead(o.Run) && ctx.Err() == nil {
			err = nil // the management cluster died with the cluster, so nothing can be deleted there
		}
		if err != nil {
			return err
		}
		gates.LearnOrders(plan, written)
	}
	gates.Remember(plan, o.Run)
	if err := s.Client.Status().Update(ctx, plan); err != nil {
		return fmt.Errorf("enter run %s in plan %s: %w", o.Run.Name, plan.Name, err)
	}
	return nil
}

// writtenOrders returns the runs that are stored on the plan's Cluster; empty without one. The
// preflight reports why a management cluster cannot be used.
func (s *Store) writtenOrders(ctx context.Context, plan *v1alpha1.RecoveryPlan) (string, error) {
	clusters, err := s.ManagementOf(ctx, plan)
	if err == nil {
		var obs capi.Observation
		obs, err = clusters.Observe(ctx, plan.Namespace, plan.Spec.Cluster.Name)
		if err == nil {
			return obs.Orders, nil
		}
	}
	if recovery.AsFault(err) != nil && ctx.Err() == nil {
		return "", nil
	}
	return "", err
}

// WithOrders stores on the Cluster which runs its plan had. The cluster of a drill does not need
// that.
func (s *Store) WithOrders(ctx context.Context, run *v1alpha1.RecoveryRun, m *capi.Manifests) (*capi.Manifests, error) {
	if run.Spec.Operation == v1alpha1.OperationDrill {
		return m, nil
	}
	plan, err := s.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if err != nil || plan == nil {
		return m, err
	}
	return m.Annotated(capi.AnnotationOrders, gates.WriteOrders(plan)), nil
}
