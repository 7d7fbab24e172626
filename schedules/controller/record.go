package controller

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// cachedRecord returns the record of a plan's cluster, which must not be changed. It is empty if there is none yet.
func (r *Reconciler) cachedRecord(ctx context.Context, plan *v1beta1.RecoveryPlan) (*v1beta1.ClusterRecord, error) {
	record := &v1beta1.ClusterRecord{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(record), record, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read ClusterRecord %s: %w", plan.Spec.Cluster.Name, err)
	}
	return record, nil
}

// saveStatus replaces the status of a record that was read, and creates the record if there was none. It fails if
// the status has changed since. A change of the spec, such as a run that took the lock, is no obstacle and is kept.
func (r *Reconciler) saveStatus(ctx context.Context, read *v1beta1.ClusterRecord, status v1beta1.ClusterRecordStatus) error {
	if equality.Semantic.DeepEqual(read.Status, status) {
		return nil
	}
	write := func(record *v1beta1.ClusterRecord) error {
		if record.ResourceVersion == "" {
			if err := r.Records.Create(ctx, record); err != nil {
				return err
			}
		}
		record.Status = *status.DeepCopy()
		return r.Client.Status().Update(ctx, record)
	}
	err := write(read.DeepCopy())
	if outdated(err) {
		live := &v1beta1.ClusterRecord{}
		if r.Records.Get(ctx, client.ObjectKeyFromObject(read), live) == nil && equality.Semantic.DeepEqual(live.Status, read.Status) {
			err = write(live)
		}
	}
	if err != nil {
		return fmt.Errorf("write the status of ClusterRecord %s: %w", read.Name, err)
	}
	return nil
}

// enroll records that a new schedule has applied to its plans since they were created. So a time counts even if the
// controller was not running then. A plan for which this fails begins with its first reconcile, like one that is added later.
func (p *schedulePass) enroll(ctx context.Context, plans []*v1beta1.RecoveryPlan) {
	for _, plan := range plans {
		record, err := p.cachedRecord(ctx, plan)
		if err == nil && record.Status.Schedule(p.schedule.Name, plan.UID) == nil {
			entry := v1beta1.ScheduleRecord{Name: p.schedule.Name, PlanUID: plan.UID, Since: schedules.Micro(plan.CreationTimestamp.Time)}
			err = p.saveStatus(ctx, record, v1beta1.ClusterRecordStatus{Schedules: append(slices.Clone(record.Status.Schedules), entry)})
		}
		if err != nil && !outdated(err) {
			ctrl.LoggerFrom(ctx).Error(err, "earlier times of the schedule do not count for the plan", "plan", plan.Name)
		}
	}
}
