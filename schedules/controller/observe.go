package controller

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

const (
	// indexPlan indexes runs, holds and schedules by the name of their plan. Holds without a plan, and
	// schedules that select plans by labels, have the value anyPlan.
	indexPlan = "plan"
	anyPlan   = "*"
	// indexCluster indexes plans by the name of their cluster.
	indexCluster = "cluster"
)

// plans returns the schedule's plans by name.
func (p *pass) plans(ctx context.Context, selects func(*v1beta1.RecoveryPlan) bool) ([]*v1beta1.RecoveryPlan, error) {
	if ref := p.schedule.Spec.PlanRef; ref != nil {
		plan := &v1beta1.RecoveryPlan{}
		err := p.Client.Get(ctx, client.ObjectKey{Namespace: p.schedule.Namespace, Name: ref.Name}, plan)
		if apierrors.IsNotFound(err) {
			return nil, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read plan %s: %w", ref.Name, err)
		}
		return []*v1beta1.RecoveryPlan{plan}, nil
	}
	list := &v1beta1.RecoveryPlanList{}
	if err := p.Client.List(ctx, list, client.InNamespace(p.schedule.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	var plans []*v1beta1.RecoveryPlan
	for i := range list.Items {
		if plan := &list.Items[i]; plan.DeletionTimestamp == nil && selects(plan) {
			plans = append(plans, plan.DeepCopy())
		}
	}
	slices.SortFunc(plans, func(a, b *v1beta1.RecoveryPlan) int { return cmp.Compare(a.Name, b.Name) })
	p.beyond = max(len(plans)-schedules.MaxPlans, 0)
	return plans[:len(plans)-p.beyond], nil
}

func (p *pass) observe(ctx context.Context, plan *v1beta1.RecoveryPlan, known *v1beta1.ScheduledPlan) (schedules.Observed, error) {
	seen := schedules.Observed{
		Now:       p.now,
		Since:     schedules.Counted(&p.schedule.Status, known),
		Teardown:  known.Teardown,
		Rebuild:   known.Rebuild,
		Drill:     known.Drill,
		Notified:  known.Notified,
		Postponed: known.Postponed,
		Unlocated: p.Elsewhere != nil,
	}
	of := []client.ListOption{client.InNamespace(plan.Namespace), client.MatchingFields{indexPlan: plan.Name}, client.UnsafeDisableDeepCopy}
	runs := &v1beta1.RecoveryRunList{}
	if err := p.Client.List(ctx, runs, of...); err != nil {
		return seen, fmt.Errorf("list the runs: %w", err)
	}
	seen.Pace = p.table.PaceOf(p.schedule, plan, runs.Items)
	seen.Pace.Behind = max(schedules.Behind(p.behind, seen.Pace.Expected), p.chained)
	failed := p.history(runs.Items, plan.Name, &seen)
	if run := failedRebuild(runs.Items, known.Rebuild); run != nil {
		seen.Failed, seen.Fixed = run.Status.FinishedAt.Time, becameRecoverable(plan, run)
	}
	if seen.Fixed {
		seen.Skipped = nil // the next run tries the current commit
	}
	var err error
	if seen.Holds, err = p.holds(ctx, plan); err != nil {
		return seen, err
	}
	seen.ClusterUID, err = p.ClusterUID(ctx, plan)
	switch {
	case err != nil:
		return seen, fmt.Errorf("check whether the cluster exists: %w", err)
	case seen.ClusterUID == "":
		seen.State = schedules.Down
	case failed:
		seen.State = schedules.Broken
	default:
		seen.State = schedules.Up
	}
	return seen, nil
}

// holds returns the holds on all plans for the same cluster, because its runs respect them all, and
// those without a plan.
func (p *pass) holds(ctx context.Context, plan *v1beta1.RecoveryPlan) ([]schedules.Hold, error) {
	planNames := &v1beta1.RecoveryPlanList{}
	ofCluster := client.MatchingFields{indexCluster: plan.Spec.Cluster.Name}
	if err := p.Client.List(ctx, planNames, client.InNamespace(plan.Namespace), ofCluster, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	on := []client.ObjectKey{{Namespace: plan.Namespace, Name: anyPlan}}
	if p.System != "" && p.System != plan.Namespace {
		on = append(on, client.ObjectKey{Namespace: p.System, Name: anyPlan})
	}
	for i := range planNames.Items {
		on = append(on, client.ObjectKeyFromObject(&planNames.Items[i]))
	}
	var found []schedules.Hold
	for _, key := range on {
		holds := &v1beta1.HoldList{}
		forPlan := client.MatchingFields{indexPlan: key.Name}
		if err := p.Client.List(ctx, holds, client.InNamespace(key.Namespace), forPlan, client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("list the holds: %w", err)
		}
		for i := range holds.Items {
			if h := &holds.Items[i]; h.DeletionTimestamp == nil {
				found = append(found, schedules.HoldOf(h))
			}
		}
	}
	return found, nil
}

// history reads the plan's rebuilds and teardowns. It reports whether the last one that changed the
// cluster was a failed rebuild. After a successful failover to the plan, earlier failures do not
// count.
func (p *pass) history(runs []v1beta1.RecoveryRun, plan string, seen *schedules.Observed) (failed bool) {
	last := tookOver(runs, plan)
	for i := range runs {
		run := &runs[i]
		p.notStarted(run, seen)
		// Only the copy of such a drill is left, which may stay for long.
		late := meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionCleanedUp) ||
			slices.ContainsFunc(run.Status.Phases, func(p v1beta1.PhaseRecord) bool { return p.Name == v1beta1.PhaseKeep })
		if run.Spec.Operation == v1beta1.OperationDrill && run.Status.FinishedAt == nil && !late {
			// Drills of the schedule itself take precedence.
			if b := p.busyOf(run); seen.Drilling == nil || b.Ours && b.Nominal > seen.Drilling.Nominal {
				seen.Drilling = b
			}
		}
		if run.Spec.Operation != v1beta1.OperationRebuild && run.Spec.Operation != v1beta1.OperationTeardown {
			continue
		}
		ended := run.Status.FinishedAt
		if ended == nil {
			p.observeUnfinished(run, seen)
			continue
		}
		if ended.After(seen.Finished) {
			seen.Finished, seen.DownSince = ended.Time, time.Time{}
			if run.Spec.Operation == v1beta1.OperationTeardown && run.Status.Failure == nil {
				seen.DownSince = ended.Time
			}
		}
		if touched(run) && ended.After(last) {
			last, failed = ended.Time, run.Spec.Operation == v1beta1.OperationRebuild && run.Status.Failure != nil
		}
	}
	return failed
}

// tookOver returns when the plan's cluster last became active by a successful failover or failback;
// zero for never.
func tookOver(runs []v1beta1.RecoveryRun, plan string) time.Time {
	var last time.Time
	for i := range runs {
		s := runs[i].Status
		if s.Failover != nil && s.Failover.To.Plan == plan && s.Failure == nil && s.FinishedAt != nil && s.FinishedAt.After(last) {
			last = s.FinishedAt.Time
		}
	}
	return last
}

// touched reports whether a run created a cluster or began to delete one. A run that was refused
// before that left the cluster as it was.
func touched(run *v1beta1.RecoveryRun) bool {
	previous, target := run.Status.Previous, run.Status.Target
	succeeded := run.Status.FinishedAt != nil && run.Status.Failure == nil
	created := target != nil && target.UID != ""
	deleted := previous != nil && previous.DeleteRequestedAt != nil
	return succeeded || created || deleted
}

func (p *pass) busyOf(run *v1beta1.RecoveryRun) *schedules.Busy {
	b := &schedules.Busy{Run: run.Name, Started: run.Status.StartedAt != nil, Cancelled: run.Spec.Cancel != nil}
	if by := run.Spec.Schedule; by != nil && by.UID == p.schedule.UID {
		b.Ours, b.Operation, b.Nominal = true, v1beta1.Direction(run.Spec.Operation), by.Nominal
	}
	return b
}

// observeUnfinished stores an unfinished run. A started run takes precedence over a queued one. Other runs of
// the schedule that have not started are stored in Queued.
func (p *pass) observeUnfinished(run *v1beta1.RecoveryRun, seen *schedules.Observed) {
	b := p.busyOf(run)
	if seen.Busy == nil || b.Started && !seen.Busy.Started {
		seen.Busy, b = b, seen.Busy
	}
	if b != nil && b.Ours && !b.Started && !b.Cancelled {
		seen.Queued = append(seen.Queued, *b)
	}
}

// begin updates the list of plans in the status. Times before a plan was added, before the
// timetable changed, or before a suspension ended do not count.
func (p *pass) begin(plans []*v1beta1.RecoveryPlan) {
	status := &p.schedule.Status
	now := metav1.NewMicroTime(p.now.UTC().Truncate(time.Microsecond))
	digest := schedules.Digest(&p.schedule.Spec)
	first := status.Timetable == ""
	switch {
	case first:
		created := metav1.NewMicroTime(p.schedule.CreationTimestamp.UTC())
		status.Timetable, status.Since = digest, &created
	case status.Timetable != digest || status.Suspended && !p.schedule.Spec.Suspend,
		status.Since != nil && schedules.Mistaken(status.Since.Time, p.now):
		status.Timetable, status.Since = digest, &now
	}
	status.Suspended = p.schedule.Spec.Suspend
	old := map[string]v1beta1.ScheduledPlan{}
	for _, known := range status.Plans {
		old[known.Name] = known
	}
	status.Plans = make([]v1beta1.ScheduledPlan, 0, len(plans))
	for _, plan := range plans {
		created := now
		if first {
			created = metav1.NewMicroTime(plan.CreationTimestamp.UTC())
		}
		known := p.known(old[plan.Name], plan, created)
		status.Plans = append(status.Plans, known)
		delete(old, plan.Name)
	}
	for name := range old {
		unobservePlan(p.schedule, name)
	}
	status.PlanCount = int32(min(len(plans), schedules.MaxPlans)) //nolint:gosec // bounded
}

// known returns what the status contains about a plan, unless it is about a deleted plan of the
// same name.
func (p *pass) known(old v1beta1.ScheduledPlan, plan *v1beta1.RecoveryPlan, since metav1.MicroTime) v1beta1.ScheduledPlan {
	if old.UID != plan.UID || old.Since != nil && schedules.Mistaken(old.Since.Time, p.now) {
		old = v1beta1.ScheduledPlan{Name: plan.Name, UID: plan.UID, Since: &since}
	}
	if from := p.schedule.Status.Since; old.Since != nil && from != nil && !old.Since.After(from.Time) {
		old.Since = nil // the schedule's own time is not earlier and applies
	}
	return old
}
