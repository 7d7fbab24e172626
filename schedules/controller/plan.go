package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/schedules"
)

// maxRounds limits the actions of one reconcile.
const maxRounds = 4

// planPass is one reconcile of a plan for one of its schedules.
type planPass struct {
	*Reconciler
	schedule *v1beta1.RecoverySchedule
	plan     *v1beta1.RecoveryPlan
	table    *schedules.Timetable
	// countsWakes is true for the first schedule of the plan that has nights. It gets the savings of those that users end.
	countsWakes bool
	// seen is observed once, and then updated with each action.
	seen schedules.Observed
	// skew is why a run that is due was not created; empty if the clocks agree.
	skew string
	// reports are events and metrics. They are sent after the record was written, so that none is sent twice.
	reports []func()
}

// ReconcilePlan does what the schedules of a plan have due, and stores it in the record of the cluster.
func (r *Reconciler) ReconcilePlan(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	plan := &v1beta1.RecoveryPlan{}
	err := r.Client.Get(ctx, request.NamespacedName, plan)
	if apierrors.IsNotFound(err) || err == nil && plan.DeletionTimestamp != nil {
		return ctrl.Result{}, nil // its entries stay for the next plan of the cluster
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("read the plan: %w", err)
	}
	all, err := schedulesOf(ctx, r.Client, plan)
	if err != nil {
		return ctrl.Result{}, err
	}
	record, err := r.cachedRecord(ctx, plan)
	if err != nil {
		return ctrl.Result{}, err
	}
	status := record.Status.DeepCopy()
	var again time.Time
	var reports []func()
	var failed error
	slices.SortFunc(all, func(a, b *v1beta1.RecoverySchedule) int { return cmp.Compare(a.Name, b.Name) })
	nights := slices.IndexFunc(all, func(s *v1beta1.RecoverySchedule) bool { return s.Spec.Teardown != nil && !s.Spec.Suspend })
	for i, schedule := range all { // an error in one does not hold up the others
		p := &planPass{Reconciler: r, schedule: schedule, plan: plan, countsWakes: i == nights}
		at, err := p.run(ctx, status)
		again, reports = deadline.Earlier(again, at), append(reports, p.reports...)
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("schedule %s: %w", schedule.Name, err))
		}
	}
	if err := r.prune(ctx, status, plan, all); err != nil {
		return ctrl.Result{}, err
	}
	err = r.saveStatus(ctx, record, *status)
	if outdated(err) {
		return r.requeueAt(r.Clock.Now().Add(cacheLag)), nil
	}
	if err != nil {
		return ctrl.Result{}, errors.Join(failed, err)
	}
	for _, report := range reports {
		report()
	}
	if failed != nil || len(all) == 0 {
		return ctrl.Result{}, failed
	}
	return r.requeueAt(again), nil
}

// prune removes the entries of schedules that no longer select a plan, and those of earlier plans of its cluster.
func (r *Reconciler) prune(
	ctx context.Context, status *v1beta1.ClusterRecordStatus, plan *v1beta1.RecoveryPlan, selecting []*v1beta1.RecoverySchedule,
) error {
	plans, err := plansOfCluster(ctx, r.Client, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		return err
	}
	var kept []v1beta1.ScheduleRecord
	for _, entry := range status.Schedules {
		selects := slices.ContainsFunc(selecting, func(s *v1beta1.RecoverySchedule) bool { return s.Name == entry.Name })
		keep := selects
		if entry.PlanUID != plan.UID {
			exists := slices.ContainsFunc(plans, func(other v1beta1.RecoveryPlan) bool { return other.UID == entry.PlanUID })
			toInherit := selects && status.Schedule(entry.Name, plan.UID) == nil
			keep = exists || toInherit
		}
		if keep {
			kept = append(kept, entry)
		}
	}
	status.Schedules = kept
	return nil
}

// run does what is due, and updates the entry in status. It returns when the result can change without an event.
func (p *planPass) run(ctx context.Context, status *v1beta1.ClusterRecordStatus) (time.Time, error) {
	key, now := client.ObjectKeyFromObject(p.schedule), p.Clock.Now()
	if entry := status.Schedule(key.Name, p.plan.UID); entry != nil && p.schedule.Spec.Suspend {
		entry.Transitions = slices.DeleteFunc(entry.Transitions, func(t v1beta1.Transition) bool { return t.Outcome == v1beta1.OutcomePostponed })
	}
	current := p.rosterOf(key)
	at, listed := current.places[p.plan.Name]
	if !listed || current.from.uid != p.schedule.UID || current.from.generation != p.schedule.Generation {
		return time.Time{}, nil // the next roster triggers the plan
	}
	p.schedule.Status = current.status
	c, err := p.compile(ctx, p.schedule, now)
	if err := cmp.Or(err, c.invalid); err != nil {
		return time.Time{}, err
	}
	p.table = c.table
	entry := p.entryIn(status, at, now)
	if err := p.observe(ctx, entry, at, now); err != nil {
		return time.Time{}, err
	}
	defer func() {
		p.seen.Save(entry)
		if p.skews.set(key, p.plan.Name, p.skew) {
			p.wakeSchedule(key)
		}
	}()
	drill, err := p.drill(ctx)
	if err != nil {
		return time.Time{}, err
	}
	again, err := p.upAndDown(ctx)
	return deadline.Earlier(again, drill), err
}

// entryIn returns the entry of the schedule and the plan, and adds it if there is none. A renamed plan continues
// with a copy of the entry that it had. If a time has passed while the cluster had no plan, no earlier time counts.
func (p *planPass) entryIn(status *v1beta1.ClusterRecordStatus, at place, now time.Time) *v1beta1.ScheduleRecord {
	entry := v1beta1.ScheduleRecord{Name: p.schedule.Name, PlanUID: p.plan.UID, Since: schedules.Micro(now)}
	if own := status.Schedule(entry.Name, entry.PlanUID); own != nil {
		if schedules.Mistaken(own.Since.Time, now) {
			*own = entry
		}
		return own
	}
	if i := slices.IndexFunc(status.Schedules, func(e v1beta1.ScheduleRecord) bool { return e.Name == entry.Name }); i >= 0 {
		entry = *status.Schedules[i].DeepCopy()
		entry.PlanUID = p.plan.UID
		if p.table.Unnoticed(p.recall(&entry, at, now)) {
			entry.Since = schedules.Micro(now)
			entry.Saved.Duration = 0
		}
	}
	status.Schedules = append(status.Schedules, entry)
	return &status.Schedules[len(status.Schedules)-1]
}

func (p *planPass) recall(entry *v1beta1.ScheduleRecord, at place, now time.Time) schedules.Observed {
	seen := p.table.Recall(p.schedule, p.plan, entry, now)
	seen.Pace.Behind = at.behind(seen.Pace.Expected)
	return seen
}

// drill starts a drill that is due. If a rebuild or teardown starts at the same time, it has
// priority and ends the drill.
func (p *planPass) drill(ctx context.Context) (time.Time, error) {
	for range maxRounds {
		d := p.table.DecideDrill(p.seen)
		for _, handled := range d.Handled {
			p.result(handled)
		}
		if d.Action != schedules.Request {
			return d.Again, nil
		}
		if !p.agreed(d, p.table.DecideDrill) {
			return p.seen.Now.Add(time.Minute), nil
		}
		if err := p.act(ctx, d); err != nil {
			return time.Time{}, err
		}
	}
	return p.seen.Now.Add(time.Second), nil
}

// upAndDown starts the teardowns and rebuilds that are due.
func (p *planPass) upAndDown(ctx context.Context) (time.Time, error) {
	for range maxRounds {
		d := p.table.Decide(p.seen)
		for _, handled := range d.Handled {
			p.result(handled)
		}
		p.seen.Postponed = d.Postponed
		if d.Retract {
			p.seen.Notified = ""
		}
		if d.Action == schedules.Rest || d.Action == schedules.Record || d.Action == schedules.Postpone {
			p.observePlan()
			return deadline.Earlier(d.Again, p.foresee()), nil
		}
		if d.Action == schedules.Request && !p.agreed(d, p.table.Decide) {
			return p.seen.Now.Add(time.Minute), nil
		}
		err := p.act(ctx, d)
		if errors.Is(err, errLooking) {
			return p.seen.Now.Add(lookLasts), nil // the check triggers an earlier one
		}
		if err != nil {
			return time.Time{}, err
		}
	}
	return p.seen.Now.Add(time.Second), nil
}
