package record

import (
	"cmp"
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Records reads and writes active-cluster records.
type Records struct{ *access.Access }

// activeFor returns the active role of a plan's cluster; nil if it never failed over. It returns a Fault if the record
// and the plan contradict each other.
func (r *Records) activeFor(ctx context.Context, plan *v1beta1.RecoveryPlan) (*v1beta1.ActiveRole, error) {
	cluster, last := plan.Spec.Cluster.Name, plan.Status.Active
	record, err := r.ClusterRecord(ctx, plan.Namespace, cluster)
	if err != nil {
		return nil, err
	}
	s := record.Active
	replaced := last != nil && last.Plan != plan.Name
	if replaced && (s == nil || s.Run != last.Run) {
		standby, err := r.ClusterRecord(ctx, plan.Namespace, last.Cluster)
		if err != nil {
			return nil, err
		}
		former, err := r.ofClusters(ctx, plan.Namespace, standby.Primaries)
		if err != nil {
			return nil, err
		}
		if fault := clusterRenamed(plan, former); fault != nil {
			return nil, fault
		}
	}
	if Outdated(plan, s) {
		return nil, lostFailover(plan)
	}
	// The record belongs to the cluster, whose plan may have another name by now.
	if s != nil && s.Cluster == cluster {
		s.Plan = plan.Name
	}
	if s != nil && s.Pending.Cluster == cluster {
		s.Pending.Plan = plan.Name
	}
	return s, nil
}

// ofClusters reads the active roles of primary clusters, whose plans may be gone; nil for those without one.
func (r *Records) ofClusters(ctx context.Context, namespace string, clusters []string) (map[string]*v1beta1.ActiveRole, error) {
	roles := map[string]*v1beta1.ActiveRole{}
	for _, name := range clusters {
		record, err := r.ClusterRecord(ctx, namespace, name)
		if err != nil {
			return nil, err
		}
		roles[name] = record.Active
	}
	return roles, nil
}

// NewReplaced returns a function that returns why a rebuild of a plan would be refused: another
// plan's cluster is active in its place, or the record is outdated.
func NewReplaced(reader client.Reader) func(context.Context, *v1beta1.RecoveryPlan) (string, error) {
	r := &Records{Access: &access.Access{Reader: reader}}
	return func(ctx context.Context, plan *v1beta1.RecoveryPlan) (string, error) {
		fault, err := r.Replaced(ctx, plan)
		if err != nil || fault == nil {
			return "", err
		}
		return fault.Message, nil
	}
}

// Replaced returns why a plan's cluster must not be created: another one is active in its place; nil
// if it may be.
func (r *Records) Replaced(ctx context.Context, plan *v1beta1.RecoveryPlan) (*recovery.Fault, error) {
	record, err := r.activeFor(ctx, plan)
	if fault := recovery.AsFault(err); fault != nil {
		return fault, nil
	}
	if err != nil {
		return nil, err
	}
	return ActiveElsewhere(plan.Name, record), nil
}

// ObserveSides reads what a run needs to know about the active cluster before it starts.
func (r *Records) ObserveSides(ctx context.Context, o *recovery.Observation) error {
	run := o.Run
	if !recovery.FailsOver(run) {
		var err error
		if run.Spec.Operation == v1beta1.OperationRebuild {
			o.Sides.Fault, err = r.Replaced(ctx, o.Plan)
		} else if of := run.Spec.Drill.Rehearses; of != nil {
			o.Sides.From, err = r.PlanNamed(ctx, run.Namespace, of.Name)
		}
		return err
	}
	record, err := r.activeFor(ctx, o.Plan)
	if err == nil && record != nil {
		err = r.findPlans(ctx, o.Plan, record)
	}
	if fault := recovery.AsFault(err); fault != nil {
		o.Sides.Fault = fault
		return nil
	}
	if err != nil {
		return err
	}
	o.Active = record
	if run.Spec.Failover == nil {
		return nil
	}

	// Read the two plans of the failover, and whether their clusters may take part in it.
	to := run.Spec.Failover.To.Name
	if o.Sides.FromName, o.Sides.Fault = Outgoing(o.Plan.Name, record, to); o.Sides.Fault != nil {
		return nil
	}
	if holder := o.Record.Holder; holder != nil && holder.UID == run.UID { // until then, the other run may still record its end
		o.Sides.Fault = blindUndo(o.Plan, record, o.Sides.FromName)
	}
	o.Sides.FromIdle = Idle(record, o.Sides.FromName)
	if o.Sides.From, err = r.PlanNamed(ctx, run.Namespace, o.Sides.FromName); err != nil {
		return err
	}
	if o.Sides.To, err = r.PlanNamed(ctx, run.Namespace, to); err != nil {
		return err
	}
	if err := r.refuseTaken(ctx, o); err != nil || o.Sides.Fault != nil {
		return err
	}
	// A cluster that has itself failed over cannot take over. Only its own failback brings it back.
	if plan := o.Sides.To; plan != nil && plan.Spec.Cluster.Name != o.Plan.Spec.Cluster.Name {
		o.Sides.Fault, err = r.Replaced(ctx, plan)
	}
	return err
}

// findPlans replaces the names in a record with those of the plans that its clusters have now.
func (r *Records) findPlans(ctx context.Context, of *v1beta1.RecoveryPlan, record *v1beta1.ActiveRole) error {
	find := func(plan *string, cluster string) error {
		if cluster == "" || cluster == of.Spec.Cluster.Name {
			return nil
		}
		plans, err := r.SharingPlans(ctx, of.Namespace, of.Name, cluster)
		if err != nil {
			return err
		}
		name, fault := PlanOfActive(cluster, *plan, plans)
		if fault != nil {
			return fault
		}
		*plan = name
		return nil
	}
	return cmp.Or(find(&record.Plan, record.Cluster), find(&record.Pending.Plan, record.Pending.Cluster))
}

// refuseTaken refuses clusters that are active, or about to be, for other primary clusters.
func (r *Records) refuseTaken(ctx context.Context, o *recovery.Observation) error {
	for _, side := range []*v1beta1.RecoveryPlan{o.Sides.From, o.Sides.To} {
		if side == nil {
			continue
		}
		cluster := side.Spec.Cluster.Name
		roles, err := r.rolesNaming(ctx, side.Namespace, cluster)
		if err != nil {
			return err
		}
		delete(roles, o.Plan.Spec.Cluster.Name)
		o.Sides.Fault = cmp.Or(o.Sides.Fault, Bound(cluster, roles))
	}
	return nil
}

// rolesNaming returns the active roles that may name a cluster, by their primary: its own, and those of the clusters
// for which it may have taken over. A user can delete any of the records, so it also asks the plans.
func (r *Records) rolesNaming(ctx context.Context, namespace, cluster string) (map[string]*v1beta1.ActiveRole, error) {
	record, err := r.ClusterRecord(ctx, namespace, cluster)
	if err != nil {
		return nil, err
	}
	var served []v1beta1.RecoveryPlan
	plans := &v1beta1.RecoveryPlanList{}
	err = r.Pages(ctx, namespace, plans, func() {
		for _, plan := range plans.Items {
			if last := plan.Status.Active; last != nil && last.Cluster == cluster {
				served = append(served, plan)
				record.Primaries = append(record.Primaries, plan.Spec.Cluster.Name)
			}
		}
	}, queue.PlansServedBy(cluster))
	if err != nil {
		return nil, err
	}
	roles, err := r.ofClusters(ctx, namespace, record.Primaries)
	if err != nil {
		return nil, err
	}
	roles[cluster] = record.Active
	for _, plan := range served {
		if primary := plan.Spec.Cluster.Name; Outdated(&plan, roles[primary]) {
			roles[primary] = &v1beta1.ActiveRole{ActiveStatus: *plan.Status.Active}
		}
	}
	return roles, nil
}

// Active reads which cluster is active for a primary plan, with the plans that the clusters have now; nil if
// it never failed over. It answers from the plan's status if the record is outdated or the user may not read it,
// so no run may decide by it.
func Active(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) (*v1beta1.ActiveRole, error) {
	r := &Records{Access: &access.Access{Reader: c}}
	role, err := r.activeFor(ctx, plan)
	if err != nil && !apierrors.IsForbidden(err) && recovery.AsFault(err) == nil {
		return nil, err
	}
	if last := plan.Status.Active; err != nil && last != nil {
		role = &v1beta1.ActiveRole{ActiveStatus: *last}
	}
	if role == nil {
		return nil, nil
	}
	return role, r.findPlans(ctx, plan, role)
}

// Unfinished returns the earlier failover that a run would complete; empty if there is none.
func (r *Records) Unfinished(ctx context.Context, run *v1beta1.RecoveryRun) (v1beta1.PendingFailover, error) {
	record, err := r.ClusterRecord(ctx, run.Namespace, run.Status.Failover.PrimaryCluster)
	s := record.Active
	if err != nil || s == nil || s.Pending.Cluster != recovery.IncomingSide(run).Cluster {
		return v1beta1.PendingFailover{}, err
	}
	return s.Pending, nil
}
