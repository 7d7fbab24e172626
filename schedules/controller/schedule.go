package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/schedules"
)

// roster is what the plans of an active schedule need from its reconcile. They start no run without it.
type roster struct {
	from revision
	// status is the one that was written, which the cache may not have yet.
	status v1beta1.RecoveryScheduleStatus
	// places has an entry for each plan, by name.
	places map[string]place
}

// place is how much sooner the rebuild of a plan starts because of the other plans of its schedule.
type place struct {
	// rounds is the number of rounds of rebuilds that come after it, and chained the time for the plans that wait for it.
	rounds  int
	chained time.Duration
}

func (at place) behind(expected time.Duration) time.Duration {
	return max(schedules.Behind(at.rounds, expected), at.chained)
}

// schedulePass is one reconcile of a schedule.
type schedulePass struct {
	*Reconciler
	// schedule is the copy whose status is updated.
	schedule *v1beta1.RecoverySchedule
	table    *schedules.Timetable
	now      time.Time
	// beyond is how many selected plans are ignored because of MaxPlans.
	beyond int
	// again is when the status can change without an event.
	again time.Time
}

// ReconcileSchedule writes the status of a schedule, and triggers the plans for which something has changed.
func (r *Reconciler) ReconcileSchedule(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	key, schedule := request.NamespacedName, &v1beta1.RecoverySchedule{}
	err := r.Client.Get(ctx, key, schedule)
	if apierrors.IsNotFound(err) || err == nil && schedule.DeletionTimestamp != nil {
		r.forget(key)
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("read the schedule: %w", err)
	}
	p := &schedulePass{Reconciler: r, schedule: schedule.DeepCopy(), now: r.Clock.Now()}
	next, err := p.run(ctx)
	if errors.Is(err, errBeingFetched) {
		return r.requeueAt(p.again), nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if !equality.Semantic.DeepEqual(&schedule.Status, &p.schedule.Status) {
		err := r.Client.Status().Update(ctx, p.schedule)
		if outdated(err) {
			return r.requeueAt(p.now.Add(cacheLag)), nil
		}
		if err != nil {
			return ctrl.Result{}, fmt.Errorf("update the status of schedule %s: %w", key.Name, err)
		}
	}
	next.status = p.schedule.Status
	r.publish(key, next)
	return r.requeueAt(p.again), nil
}

// publish replaces the roster of a schedule, and triggers the plans that it treats differently.
func (r *Reconciler) publish(key client.ObjectKey, next *roster) {
	last := r.rosterOf(key)
	r.rosters.Store(key, next)
	same := last.from == next.from && last.status.Since.Equal(next.status.Since)
	for name, at := range next.places {
		if was, known := last.places[name]; !same || !known || was != at {
			r.wakePlan(client.ObjectKey{Namespace: key.Namespace, Name: name})
		}
	}
	for name := range last.places {
		if _, stays := next.places[name]; !stays {
			unobservePlan(key, name)
			r.skews.set(key, name, "")
			r.wakePlan(client.ObjectKey{Namespace: key.Namespace, Name: name})
		}
	}
}

// rosterOf returns the roster of a schedule. It is empty before the first reconcile.
func (r *Reconciler) rosterOf(key client.ObjectKey) *roster {
	if stored, ok := r.rosters.Load(key); ok {
		return stored.(*roster)
	}
	return &roster{}
}

func (r *Reconciler) forget(key client.ObjectKey) {
	r.publish(key, &roster{})
	r.rosters.Delete(key)
	unobserve(key.Namespace, key.Name)
	r.tables.Delete(key)
	r.calendars.forget(key)
	if r.looks != nil {
		r.looks.forget(key)
	}
}

// run updates the status and returns the roster, which is empty for a schedule that starts no runs.
func (p *schedulePass) run(ctx context.Context) (*roster, error) {
	p.schedule.Status.ObservedGeneration = p.schedule.Generation
	selects, err := schedules.Selector(&p.schedule.Spec)
	if err != nil {
		p.inactive(v1beta1.ReasonInvalid, err.Error())
		return &roster{}, nil
	}
	c, err := p.compile(ctx, p.schedule, p.now)
	p.table, p.again = c.table, c.again
	if err != nil {
		return nil, err
	}
	p.calendarState(c.unreadable)
	if c.invalid != nil {
		p.inactive(v1beta1.ReasonInvalid, c.invalid.Error())
		return &roster{}, nil
	}
	plans, err := p.plans(ctx, selects)
	if err != nil {
		return nil, err
	}
	p.begin(ctx, plans)
	if p.schedule.Spec.Suspend { // its runs that have not started end by themselves
		p.inactive(v1beta1.ReasonSuspended, "the schedule is suspended. Times that pass meanwhile are skipped")
		return &roster{}, nil
	}
	if err := p.ready(ctx, plans); err != nil {
		return nil, err
	}
	places, err := p.summarize(ctx, plans)
	return &roster{from: c.from, places: places}, err
}

// plans returns the schedule's plans by name. They must not be changed.
func (p *schedulePass) plans(ctx context.Context, selects func(*v1beta1.RecoveryPlan) bool) ([]*v1beta1.RecoveryPlan, error) {
	list := &v1beta1.RecoveryPlanList{}
	options := []client.ListOption{client.InNamespace(p.schedule.Namespace), client.UnsafeDisableDeepCopy}
	if ref := p.schedule.Spec.PlanRef; ref != nil {
		options = append(options, client.MatchingFields{indexPlan: ref.Name})
	}
	if err := p.Client.List(ctx, list, options...); err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	var plans []*v1beta1.RecoveryPlan
	for i := range list.Items {
		if plan := &list.Items[i]; plan.DeletionTimestamp == nil && selects(plan) {
			plans = append(plans, plan)
		}
	}
	slices.SortFunc(plans, func(a, b *v1beta1.RecoveryPlan) int { return cmp.Compare(a.Name, b.Name) })
	p.beyond = max(len(plans)-schedules.MaxPlans, 0)
	return plans[:len(plans)-p.beyond], nil
}

// begin sets since when times count. Those before a change of the timetable or the end of a suspension do not.
func (p *schedulePass) begin(ctx context.Context, plans []*v1beta1.RecoveryPlan) {
	status, digest := &p.schedule.Status, schedules.Digest(&p.schedule.Spec)
	switch {
	case p.schedule.Spec.Suspend:
		status.Since = nil
	case status.Timetable == "":
		status.Since = new(schedules.Micro(p.schedule.CreationTimestamp.Time))
		p.enroll(ctx, plans)
	case status.Timetable != digest, status.Since == nil, schedules.Mistaken(status.Since.Time, p.now):
		status.Since = new(schedules.Micro(p.now))
	}
	status.Timetable = digest
	status.PlanCount = int32(min(len(plans), schedules.MaxPlans)) //nolint:gosec // bounded
}

// summarize puts the next times of all plans into the status, and returns the places of the plans.
func (p *schedulePass) summarize(ctx context.Context, plans []*v1beta1.RecoveryPlan) (map[string]place, error) {
	places, ahead, chains := make(map[string]place, len(plans)), upcoming{}, schedules.Chains{}
	for _, i := range schedules.DependentsFirst(plans) {
		plan, at := plans[i], place{}
		record, err := p.cachedRecord(ctx, plan)
		if err != nil {
			return nil, err
		}
		entry := record.Status.Schedule(p.schedule.Name, plan.UID)
		if p.table.ReadyBy() {
			at.rounds = schedules.Rounds(i, len(plans), schedules.Concurrency(&p.schedule.Spec), p.MaxActive)
			at.chained = chains[plan.Name]
		}
		seen := p.table.Recall(p.schedule, plan, entry, p.now)
		seen.Pace.Behind = at.behind(seen.Pace.Expected)
		if seen.Holds, err = p.holds(ctx, plan); err != nil {
			return nil, err
		}
		places[plan.Name] = at
		chains.Add(plan, seen.Pace)
		ahead.add(p.table, seen)
	}
	ahead.into(&p.schedule.Status)
	ahead.observe(p.schedule)

	// With jitter, each plan has its own times, and a reconcile at each would cost the square of their number.
	soonest := p.now.Add(time.Duration(len(plans)) * delayPerPlan)
	for _, at := range ahead {
		if at.Before(soonest) {
			at = soonest
		}
		p.again = deadline.Earlier(p.again, at)
	}
	return places, nil
}
