package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

const (
	// indexPlan indexes plans, runs, holds and schedules by the name of their plan. Holds without a plan, and
	// schedules that select plans by labels, have the value anyPlan.
	indexPlan = "plan"
	anyPlan   = "*"
	// indexCluster indexes plans by the name of their cluster.
	indexCluster = "cluster"
)

// observe records the runs that have finished, and reads what a decision needs.
func (p *planPass) observe(ctx context.Context, entry *v1beta1.ScheduleRecord, at place, now time.Time) error {
	runs, err := p.runs(ctx, entry)
	if err != nil {
		return err
	}
	news := schedules.RecordRuns(entry, p.plan.Name, runs, now, p.countsWakes)
	p.reportNews(news)
	p.seen = p.recall(entry, at, now)
	p.seen.Unlocated = p.Elsewhere != nil
	for i := range runs {
		if !runs[i].Finished() {
			p.observeUnfinished(&runs[i])
		}
	}
	if p.seen.Holds, err = p.holds(ctx, p.plan); err != nil {
		return err
	}
	p.seen.ClusterUID, err = p.ClusterUID(ctx, p.plan)
	switch {
	case err != nil:
		return fmt.Errorf("check whether the cluster exists: %w", err)
	case p.seen.ClusterUID == "":
		p.seen.State = schedules.Down
	case entry.State == schedules.Broken:
		p.seen.State = schedules.Broken
	default:
		p.seen.State = schedules.Up
	}
	return nil
}

// runs returns the runs of the plan, and those from before it was renamed whose result is not recorded yet.
func (p *planPass) runs(ctx context.Context, entry *v1beta1.ScheduleRecord) ([]v1beta1.RecoveryRun, error) {
	list := &v1beta1.RecoveryRunList{}
	ofPlan := client.MatchingFields{indexPlan: p.plan.Name}
	if err := p.Client.List(ctx, list, client.InNamespace(p.plan.Namespace), ofPlan, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the runs: %w", err)
	}
	runs := list.Items
	for _, t := range entry.Transitions {
		if t.Run == "" || t.Result != "" || slices.ContainsFunc(runs, func(run v1beta1.RecoveryRun) bool { return run.Name == t.Run }) {
			continue
		}
		var run v1beta1.RecoveryRun
		err := p.Client.Get(ctx, client.ObjectKey{Namespace: p.plan.Namespace, Name: t.Run}, &run)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read run %s: %w", t.Run, err)
		}
		if err == nil {
			runs = append(runs, run)
		}
	}
	return runs, nil
}

// schedulesOf returns the schedules that select a plan. One with an invalid selector may, so it is among them.
// They are shallow copies.
func schedulesOf(ctx context.Context, cached client.Reader, plan *v1beta1.RecoveryPlan) ([]*v1beta1.RecoverySchedule, error) {
	var all []*v1beta1.RecoverySchedule
	for _, key := range []string{plan.Name, anyPlan} {
		list := &v1beta1.RecoveryScheduleList{}
		err := cached.List(ctx, list, client.InNamespace(plan.Namespace), client.MatchingFields{indexPlan: key}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return nil, fmt.Errorf("list the schedules: %w", err)
		}
		for i := range list.Items {
			s := &list.Items[i]
			if selects, err := schedules.Selector(&s.Spec); s.DeletionTimestamp == nil && (err != nil || selects(plan)) {
				all = append(all, s)
			}
		}
	}
	return all, nil
}

func plansOfCluster(ctx context.Context, cached client.Reader, namespace, cluster string) ([]v1beta1.RecoveryPlan, error) {
	list := &v1beta1.RecoveryPlanList{}
	err := cached.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{indexCluster: cluster}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	return list.Items, nil
}

// holds returns the holds on all plans for the same cluster, because its runs respect them all, and
// those without a plan.
func (r *Reconciler) holds(ctx context.Context, plan *v1beta1.RecoveryPlan) ([]schedules.Hold, error) {
	plans, err := plansOfCluster(ctx, r.Client, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		return nil, err
	}
	on := []client.ObjectKey{{Namespace: plan.Namespace, Name: anyPlan}}
	if r.System != "" && r.System != plan.Namespace {
		on = append(on, client.ObjectKey{Namespace: r.System, Name: anyPlan})
	}
	for i := range plans {
		on = append(on, client.ObjectKeyFromObject(&plans[i]))
	}
	var found []schedules.Hold
	for _, key := range on {
		holds := &v1beta1.HoldList{}
		forPlan := client.MatchingFields{indexPlan: key.Name}
		if err := r.Client.List(ctx, holds, client.InNamespace(key.Namespace), forPlan, client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("list the holds: %w", err)
		}
		for i := range holds.Items {
			hold, foreign := schedules.HoldOf(&holds.Items[i]), key.Name != plan.Name
			if holds.Items[i].DeletionTimestamp != nil || foreign && hold.Sleep {
				continue
			}
			if foreign { // the right to wake another plan must not start a run of this one
				hold.Snooze, hold.Wake = false, false
			}
			found = append(found, hold)
		}
	}
	return found, nil
}

func (p *planPass) busyOf(run *v1beta1.RecoveryRun) *schedules.Busy {
	b := &schedules.Busy{Run: run.Name, Started: run.Status.StartedAt != nil, Cancelled: run.Spec.Cancel != nil}
	if by := run.Spec.Schedule; by != nil && by.UID == p.schedule.UID {
		b.Ours, b.Operation, b.Nominal = true, v1beta1.Direction(run.Spec.Operation), by.Nominal
	}
	return b
}

// observeUnfinished stores an unfinished run. A started run takes precedence over a queued one. Other runs of
// the schedule that have not started are stored in Queued.
func (p *planPass) observeUnfinished(run *v1beta1.RecoveryRun) {
	seen, b := &p.seen, p.busyOf(run)
	if schedules.Changes(run) {
		seen.Failed, seen.Fixed = time.Time{}, false // the failed rebuild is no longer the last change
	}
	switch run.Spec.Operation {
	case v1beta1.OperationDrill:
		// Only the copy of such a drill is left, which may stay for long.
		onlyCopy := meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionCleanedUp) ||
			slices.ContainsFunc(run.Status.Phases, func(p v1beta1.PhaseRecord) bool { return p.Name == v1beta1.PhaseKeep })
		// Drills of the schedule itself take precedence.
		if !onlyCopy && (seen.Drilling == nil || b.Ours && b.Nominal > seen.Drilling.Nominal) {
			seen.Drilling = b
		}
	case v1beta1.OperationRebuild, v1beta1.OperationTeardown:
		if seen.Busy == nil || b.Started && !seen.Busy.Started {
			seen.Busy, b = b, seen.Busy
		}
		if b != nil && b.Ours && !b.Started && !b.Cancelled {
			seen.Queued = append(seen.Queued, *b)
		}
	}
}
