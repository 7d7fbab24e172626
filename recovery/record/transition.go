package record

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// transition changes the active role in the record of the primary cluster, if this process still has the run.
func (r *Records) transition(ctx context.Context, o recovery.Observation, change func(*v1beta1.ActiveRole) error) error {
	if err := r.OwnsRun(ctx, o); err != nil {
		return err
	}
	return r.ChangeClusterRecord(ctx, o.Run.Namespace, o.Run.Status.Failover.PrimaryCluster, func(record *v1beta1.ClusterRecordSpec) error {
		record.Active = cmp.Or(record.Active, &v1beta1.ActiveRole{})
		return change(record.Active)
	})
}

// Begin begins the transition in the active-cluster record and marks the active cluster, before that
// cluster is touched.
func (r *Records) Begin(ctx context.Context, o recovery.Observation) error {
	run, f := o.Run, o.Run.Status.Failover
	from, to := recovery.SidesOf(run)
	epoch := f.ActiveEpoch
	err := r.transition(ctx, o, func(s *v1beta1.ActiveRole) error {
		if s.Pending.Run.UID == run.UID {
			return nil
		}
		if s.Epoch != epoch-1 {
			return recovery.Faultf(v1beta1.ReasonActiveUnknown,
				"the active cluster of plan %s changed during the preflight (epoch %d, not %d); start another run",
				run.Spec.PlanRef.Name, s.Epoch, epoch-1)
		}
		s.Plan, s.Cluster, s.Epoch = from.Plan, from.Cluster, epoch
		s.Pending = v1beta1.PendingFailover{
			Plan:          to.Plan,
			Cluster:       to.Cluster,
			Run:           v1beta1.RunIdentity{Name: run.Name, UID: run.UID},
			StartedAt:     *run.Status.StartedAt,
			ClusterDigest: run.Status.Pinned.ClusterDigest,
			Stage:         firstStage(s.Pending, to.Cluster),
		}
		if first := run.Status.Retried; first != nil {
			s.Pending.StartedAt = first.StartedAt
		}
		return nil
	})
	if err != nil {
		return err
	}
	// A management cluster that was lost with the cluster does not block the failover, because the
	// record itself is here.
	if err := r.markActive(ctx, run, run.Status.Previous, epoch, false); err != nil && !capi.Silent(err) {
		return err
	}
	return nil
}

// markActive sets the mark on a Cluster, if it still exists.
func (r *Records) markActive(ctx context.Context, run *v1beta1.RecoveryRun, inc *v1beta1.Incarnation, epoch int64, serves bool) error {
	if !inc.HasCluster() {
		return nil
	}
	clusters, err := r.ClustersOf(ctx, recovery.ScopeOf(run), inc.Name)
	if err == nil {
		err = clusters.MarkActive(ctx, access.Incarnation(run.Namespace, inc), epoch, serves)
	}
	if _, ok := errors.AsType[*capi.NotFoundError](err); ok {
		return nil
	}
	return err
}

// Commit ends the transition with the new cluster active, and copies that to the plan's status.
func (r *Records) Commit(ctx context.Context, o recovery.Observation) error {
	run, to, epoch := o.Run, recovery.IncomingSide(o.Run), o.Run.Status.Failover.ActiveEpoch
	active := v1beta1.ActiveStatus{Plan: to.Plan, Cluster: to.Cluster, Epoch: epoch, Run: run.Name}
	if err := r.markActive(ctx, run, run.Status.Target, epoch, true); err != nil {
		return err
	}
	err := r.transition(ctx, o, func(s *v1beta1.ActiveRole) error {
		if s.Run == run.Name && s.Pending.Plan == "" && s.Epoch == epoch {
			return nil
		}
		if s.Pending.Run.UID != run.UID || s.Epoch != epoch {
			return recovery.Faultf(v1beta1.ReasonActiveUnknown,
				"ClusterRecord %s no longer has this failover (epoch %d, not %d), because it was changed or deleted; start the failover again",
				run.Status.Failover.PrimaryCluster, s.Epoch, epoch)
		}
		*s = v1beta1.ActiveRole{ActiveStatus: active}
		return nil
	})
	if err != nil {
		return err
	}
	plan, err := r.Plan(ctx, run)
	if err != nil || plan == nil {
		return err
	}
	if reported := plan.Status.Active; reported != nil && reported.Epoch >= epoch {
		return nil
	}
	return r.show(ctx, plan, active)
}

func (r *Records) show(ctx context.Context, plan *v1beta1.RecoveryPlan, active v1beta1.ActiveStatus) error {
	plan.Status.Active = &active
	if err := r.Client.Status().Update(ctx, plan); err != nil {
		return fmt.Errorf("record the active cluster in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}

// Inform copies the active cluster into the status of a plan that was renamed or created again after a failover.
// Policies read it there. It also follows the name of the standby's plan. A second plan for the cluster may be a mistake,
// and gets no copy.
func (r *Records) Inform(ctx context.Context, plan *v1beta1.RecoveryPlan) error {
	if plan.Status.Active != nil {
		return r.followStandby(ctx, plan)
	}
	role, err := r.activeFor(ctx, plan)
	if err != nil || role == nil || role.Pending.Plan != "" {
		return err
	}
	if others, err := r.SharingPlans(ctx, plan.Namespace, plan.Name, plan.Spec.Cluster.Name); err != nil || len(others) > 0 {
		return err
	}
	// The record has the name that the plan of the standby had during the failover.
	return cmp.Or(r.show(ctx, plan, role.ActiveStatus), r.followStandby(ctx, plan))
}

func (r *Records) followStandby(ctx context.Context, plan *v1beta1.RecoveryPlan) error {
	active := *plan.Status.Active
	if active.Plan == plan.Name {
		return nil
	}
	plans, err := r.SharingPlans(ctx, plan.Namespace, plan.Name, active.Cluster)
	if err != nil || len(plans) != 1 || plans[0].Name == active.Plan {
		return err
	}
	active.Plan = plans[0].Name
	return r.show(ctx, plan, active)
}
