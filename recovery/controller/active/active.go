// Package active records which cluster is active for a plan, and changes the record in a failover.
package active

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Records reads and writes active-cluster records.
type Records struct{ *access.Access }

// The active-cluster record is a Lease. Its holder is the active plan, its transitions are the epoch, and
// the rest is in annotations.
const (
	annotationActiveCluster = "refloat.dev/active-cluster"
	annotationActiveUID     = "refloat.dev/active-uid"
	annotationActiveRun     = "refloat.dev/active-run"
	annotationActiveDone    = "refloat.dev/active-run-uid"
	annotationPending       = "refloat.dev/pending-plan"
	annotationPendingOn     = "refloat.dev/pending-cluster"
	annotationPendingRun    = "refloat.dev/pending-run"
	annotationPendingUID    = "refloat.dev/pending-run-uid"
	annotationPendingDigest = "refloat.dev/pending-digest"
	annotationPendingSince  = "refloat.dev/pending-since"
	annotationPendingIdle   = "refloat.dev/pending-idle"
)

// primary is a cluster for which others can take over, and its current plan. The record belongs to the
// cluster, so that it outlives a plan that is renamed.
type primary struct{ plan, cluster string }

func primaryOf(plan *v1alpha1.RecoveryPlan) primary {
	return primary{plan: plan.Name, cluster: plan.Spec.Cluster.Name}
}

// primaryOfRun returns the primary of a failover that has started.
func primaryOfRun(run *v1alpha1.RecoveryRun) primary {
	return primary{plan: run.Spec.PlanRef.Name, cluster: run.Status.Failover.PrimaryCluster}
}

// lease returns the Lease of a primary and its content; nil if there is none.
func (r *Records) lease(ctx context.Context, namespace string, of primary) (*coordinationv1.Lease, *recovery.Active, error) {
	key := client.ObjectKey{Namespace: namespace, Name: failover.ActiveLeaseName(of.cluster)}
	lease, err := access.Optional(ctx, r.Reader, "Lease", key, &coordinationv1.Lease{})
	if err != nil || lease == nil {
		return nil, nil, err
	}
	a := lease.Annotations
	if lease.Spec.HolderIdentity == nil || *lease.Spec.HolderIdentity == "" || lease.Spec.LeaseTransitions == nil {
		return nil, nil, recovery.Faultf(v1alpha1.ReasonActiveUnknown,
			"Lease %s, which records the active cluster of plan %s, has no holder or no transitions, probably because it was edited. "+
				"Restore both, or delete it if the cluster of plan %s itself is active",
			key, of.plan, of.plan)
	}
	s := &recovery.Active{
		Lease:          key.Name,
		Plan:           *lease.Spec.HolderIdentity,
		Cluster:        a[annotationActiveCluster],
		Epoch:          int64(*lease.Spec.LeaseTransitions),
		Run:            a[annotationActiveRun],
		Done:           types.UID(a[annotationActiveDone]),
		Pending:        a[annotationPending],
		PendingCluster: a[annotationPendingOn],
		PendingName:    a[annotationPendingRun],
		PendingRun:     types.UID(a[annotationPendingUID]),
		PendingDigest:  a[annotationPendingDigest],
		PendingIdle:    a[annotationPendingIdle] == "true",
	}
	if s.Cluster == of.cluster {
		s.Plan = of.plan
	}
	if s.PendingCluster == of.cluster {
		s.Pending = of.plan
	}
	if since, err := time.Parse(time.RFC3339Nano, a[annotationPendingSince]); err == nil {
		s.PendingSince = since
	}
	return lease, s, nil
}

// recordOf reads the record of a plan's cluster; nil if there is none. It returns a Fault if the plan was
// given another cluster while a standby is active for it, because the new name has no record of that.
func (r *Records) recordOf(ctx context.Context, plan *v1alpha1.RecoveryPlan) (*recovery.Active, error) {
	_, record, err := r.lease(ctx, plan.Namespace, primaryOf(plan))
	last := plan.Status.Active
	if err != nil || last == nil || last.Plan == plan.Name || record != nil && record.Run == last.Run {
		return record, err
	}
	standby, err := r.ClusterRecord(ctx, plan.Namespace, last.Cluster)
	if err != nil {
		return nil, err
	}
	former, err := r.ofClusters(ctx, plan.Namespace, standby.Primaries)
	if fault := failover.ClusterRenamed(plan, former); fault != nil {
		return nil, fault
	}
	return record, err
}

// ofClusters reads the records of primary clusters, whose plans may be gone; nil for those without one.
func (r *Records) ofClusters(ctx context.Context, namespace string, clusters []string) (_ map[string]*recovery.Active, err error) {
	records := map[string]*recovery.Active{}
	for _, name := range clusters {
		if _, records[name], err = r.lease(ctx, namespace, primary{plan: name, cluster: name}); err != nil {
			return nil, err
		}
	}
	return records, nil
}

// NewReplaced returns a function that returns why a rebuild of a plan would be refused: another
// plan's cluster is active in its place, or the record is unreadable.
func NewReplaced(reader client.Reader) func(context.Context, *v1alpha1.RecoveryPlan) (string, error) {
	r := &Records{Access: &access.Access{Reader: reader}}
	return func(ctx context.Context, plan *v1alpha1.RecoveryPlan) (string, error) {
		fault, err := r.Replaced(ctx, plan)
		if err != nil || fault == nil {
			return "", err
		}
		return fault.Message, nil
	}
}

// Replaced returns why a plan's cluster must not be created: another one is active in its place; nil
// if it may be.
func (r *Records) Replaced(ctx context.Context, plan *v1alpha1.RecoveryPlan) (*recovery.Fault, error) {
	record, err := r.recordOf(ctx, plan)
	if fault := recovery.AsFault(err); fault != nil {
		return fault, nil
	}
	if err != nil {
		return nil, err
	}
	return failover.ActiveElsewhere(plan.Name, record), nil
}

// ObserveSides reads what a run needs to know about the active cluster before it starts.
func (r *Records) ObserveSides(ctx context.Context, o *recovery.Observation) error {
	run := o.Run
	if !recovery.FailsOver(run) {
		var err error
		if run.Spec.Operation == v1alpha1.OperationRebuild {
			o.Sides.Fault, err = r.Replaced(ctx, o.Plan)
		} else if of := run.Spec.Rehearses; of != nil {
			o.Sides.From, err = r.PlanNamed(ctx, run.Namespace, of.Name)
		}
		return err
	}
	record, err := r.recordOf(ctx, o.Plan)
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
	if o.Sides.FromName, o.Sides.Fault = failover.Outgoing(o.Plan.Name, record, to); o.Sides.Fault != nil {
		return nil
	}
	if record != nil && record.Pending != "" && record.Pending == o.Sides.FromName {
		opened, err := r.opener(ctx, run.Namespace, record)
		if err != nil {
			return err
		}
		o.Sides.FromIdle = failover.Idle(record, o.Sides.FromName, opened)
	}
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
func (r *Records) findPlans(ctx context.Context, of *v1alpha1.RecoveryPlan, record *recovery.Active) error {
	find := func(plan *string, cluster string) error {
		if cluster == "" || cluster == of.Spec.Cluster.Name {
			return nil
		}
		plans, err := r.SharingPlans(ctx, of.Namespace, of.Name, cluster)
		if err != nil {
			return err
		}
		name, fault := failover.PlanOfActive(cluster, *plan, plans)
		if fault != nil {
			return fault
		}
		*plan = name
		return nil
	}
	return cmp.Or(find(&record.Plan, record.Cluster), find(&record.Pending, record.PendingCluster))
}

// refuseTaken refuses clusters that are active, or about to be, for other primary clusters.
func (r *Records) refuseTaken(ctx context.Context, o *recovery.Observation) error {
	for _, side := range []*v1alpha1.RecoveryPlan{o.Sides.From, o.Sides.To} {
		if side == nil {
			continue
		}
		cluster := side.Spec.Cluster.Name
		primaries, err := r.primariesOf(ctx, side.Namespace, cluster)
		if err != nil {
			return err
		}
		others := slices.DeleteFunc(append(primaries, cluster), func(name string) bool { return name == o.Plan.Spec.Cluster.Name })
		records, err := r.ofClusters(ctx, side.Namespace, others)
		if o.Sides.Fault = cmp.Or(recovery.AsFault(err), failover.Bound(cluster, records)); o.Sides.Fault != nil {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// primariesOf returns the clusters for which a cluster may have taken over. A user can delete its record,
// so without one it asks the plans.
func (r *Records) primariesOf(ctx context.Context, namespace, cluster string) (primaries []string, err error) {
	record, err := r.ClusterRecord(ctx, namespace, cluster)
	if err != nil || len(record.Primaries) > 0 {
		return record.Primaries, err
	}
	plans := &v1alpha1.RecoveryPlanList{}
	err = r.Pages(ctx, namespace, plans, func() {
		for i := range plans.Items {
			if s := plans.Items[i].Status.Active; s != nil && s.Cluster == cluster {
				primaries = append(primaries, plans.Items[i].Spec.Cluster.Name)
			}
		}
	}, queue.PlansServedBy(cluster))
	return primaries, err
}

// Of reads the active-cluster record of a primary plan, with the plans that its clusters have now; nil if
// no plan ever took over from it. A user who may not read the record gets what the plan's status says.
func Of(ctx context.Context, c client.Reader, plan *v1alpha1.RecoveryPlan) (*recovery.Active, error) {
	r := &Records{Access: &access.Access{Reader: c}}
	_, record, err := r.lease(ctx, plan.Namespace, primaryOf(plan))
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	if s := plan.Status.Active; err != nil && s != nil {
		record = &recovery.Active{Plan: s.Plan, Cluster: s.Cluster, Epoch: s.Epoch, Run: s.Run}
	}
	if record == nil {
		return nil, nil
	}
	return record, r.findPlans(ctx, plan, record)
}

// OpenedBy returns the run that left the active-cluster record open, from the record if the run was
// deleted; nil if there is none.
func (r *Records) OpenedBy(ctx context.Context, run *v1alpha1.RecoveryRun) (*v1alpha1.RecoveryRun, error) {
	_, s, err := r.lease(ctx, run.Namespace, primaryOfRun(run))
	if err != nil || s == nil || s.PendingCluster != run.Status.Failover.To.Cluster {
		return nil, err
	}
	opened, err := r.opener(ctx, run.Namespace, s)
	if err == nil && opened == nil {
		opened = failover.Remembered(s, run.Status.Failover.To)
	}
	return opened, err
}

// opener returns the run that began the open transition; nil if it is gone.
func (r *Records) opener(ctx context.Context, namespace string, s *recovery.Active) (*v1alpha1.RecoveryRun, error) {
	failed := &v1alpha1.RecoveryRun{}
	err := r.Reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: s.PendingName}, failed)
	switch {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read run %s, which began the unfinished failover: %w", s.PendingName, err)
	case failed.UID != s.PendingRun:
		return nil, nil
	}
	return failed, nil
}
