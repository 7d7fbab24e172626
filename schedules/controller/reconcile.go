// Package controller creates runs at the times of schedules, only through the API. Package
// schedules decides what to do. This package observes, acts and records.
package controller

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/schedules"
)

// Reconciler reconciles schedules.
type Reconciler struct {
	// Client reads from a cache with the indexes of SetupWithManager.
	Client client.Client
	// Reader reads ConfigMaps with calendars from the API server. They are not watched, so that the
	// controller does not need permission to list ConfigMaps.
	Reader   client.Reader
	Recorder events.EventRecorder
	Clock    clock.PassiveClock
	// ClusterUID returns the UID of the Cluster of a plan, no matter who created it; empty if there is none.
	ClusterUID func(ctx context.Context, plan *v1beta1.RecoveryPlan) (types.UID, error)
	// Elsewhere returns why another plan's cluster is active instead of this one's; empty when it
	// is not. It is called before a rebuild, and nil without failovers.
	Elsewhere func(ctx context.Context, plan *v1beta1.RecoveryPlan) (string, error)
	// MaxActive is the controller's limit for concurrent runs; 0 for none.
	MaxActive int
	// System is the controller's own namespace. Its holds can apply to all namespaces. Empty for
	// none.
	System    string
	tables    sync.Map // client.ObjectKey to compiled
	calendars *fetched
	// looks checks whether clusters are in use. It is nil when that is not possible; then no
	// teardown is postponed because of use.
	looks *looks
	me    username.Once
	// call schedules the next reconcile; zero for never.
	call func(key client.ObjectKey, at time.Time)
}

// refresh is how often a schedule is reconciled without an event, because clusters are not watched.
// It updates metrics and writes nothing.
const refresh = 10 * time.Minute

const maxRounds = 4

// Reconcile does what is due and schedules the next reconcile.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	schedule := &v1beta1.RecoverySchedule{}
	err := r.Client.Get(ctx, request.NamespacedName, schedule)
	if apierrors.IsNotFound(err) || err == nil && schedule.DeletionTimestamp != nil {
		r.forget(request.NamespacedName)
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("read the schedule: %w", err)
	}
	next := &pass{Reconciler: r, schedule: schedule.DeepCopy(), now: r.Clock.Now()}
	schedules.Unpack(&next.schedule.Status, schedule.UID)
	again, err := next.run(ctx)
	schedules.Pack(&next.schedule.Status, schedule.UID)
	if recorded := r.record(ctx, schedule, next.schedule); recorded != nil {
		return ctrl.Result{}, recorded
	}
	for _, emit := range next.pendingEvents { // only after the status was written
		emit()
	}
	r.call(request.NamespacedName, deadline.Earlier(again, next.now.Add(refresh)))
	return ctrl.Result{}, err
}

func (r *Reconciler) forget(key client.ObjectKey) {
	r.call(key, time.Time{})
	unobserve(key.Namespace, key.Name)
	r.tables.Delete(key)
	r.calendars.forget(key)
	if r.looks != nil {
		r.looks.forget(key)
	}
}

func (r *Reconciler) record(ctx context.Context, before, after *v1beta1.RecoverySchedule) error {
	if equality.Semantic.DeepEqual(&before.Status, &after.Status) {
		return nil
	}
	if err := r.Client.Status().Update(ctx, after); err != nil {
		return fmt.Errorf("update the status of schedule %s: %w", after.Name, err)
	}
	return nil
}

type pass struct {
	*Reconciler
	// schedule is the copy whose status is updated.
	schedule *v1beta1.RecoverySchedule
	table    *schedules.Timetable
	now      time.Time
	// behind is the number of rounds of rebuilds that come after the current plan.
	behind int
	// chained is the time for the plans that wait for it.
	chained time.Duration
	// beyond is how many selected plans are ignored because of MaxPlans.
	beyond int
	// pendingEvents are events that are sent after the status was written.
	pendingEvents []func()
}

// run reconciles the schedule. It returns when the result can change without an event.
func (p *pass) run(ctx context.Context) (time.Time, error) {
	selects, err := schedules.Selector(&p.schedule.Spec)
	if err != nil {
		p.refuse(err)
		return time.Time{}, nil
	}
	table, again, err := p.compile(ctx)
	var later *laterError
	switch {
	case errors.Is(err, errBeingFetched):
		return again, nil
	case errors.As(err, &later):
		return again, err
	case err != nil:
		p.refuse(err)
		return again, nil
	}
	p.schedule.Status.ObservedGeneration = p.schedule.Generation
	p.table = table
	plans, err := p.plans(ctx, selects)
	if err != nil {
		return again, err
	}
	p.begin(plans)
	if p.schedule.Spec.Suspend {
		p.suspended()
		return again, nil
	}
	if err := p.ready(ctx, plans); err != nil {
		return again, err
	}
	earliest, err := p.each(ctx, plans)
	return deadline.Earlier(again, earliest), err
}

// each reconciles all plans, even if one of them fails.
func (p *pass) each(ctx context.Context, plans []*v1beta1.RecoveryPlan) (time.Time, error) {
	var again time.Time
	var first error
	ahead, chains := upcoming{}, schedules.Chains{}
	for _, i := range schedules.DependentsFirst(plans) {
		plan, known := plans[i], &p.schedule.Status.Plans[i]
		p.behind = schedules.Rounds(i, len(plans), schedules.Concurrency(&p.schedule.Spec), p.MaxActive)
		p.chained = chains[plan.Name]
		at, seen, err := p.plan(ctx, plan, known)
		chains.Add(plan, seen.Pace)
		if err != nil && first == nil {
			first = fmt.Errorf("plan %s: %w", plan.Name, err)
		}
		again = deadline.Earlier(again, at)
		seen.Now, seen.Postponed = p.now, known.Postponed
		ahead.add(p.table, seen)
	}
	ahead.into(&p.schedule.Status)
	ahead.observe(p.schedule)
	if last := schedules.Summary(p.schedule.Status.Plans, p.cachedRun(ctx)); last != "" {
		p.schedule.Status.Last = last
	}
	return again, first
}

// plan reconciles one plan until nothing is left to do now.
func (p *pass) plan(
	ctx context.Context, plan *v1beta1.RecoveryPlan, known *v1beta1.ScheduledPlan,
) (time.Time, schedules.Observed, error) {
	seen, err := p.observe(ctx, plan, known)
	if err != nil {
		return time.Time{}, seen, err
	}
	p.givenUp(plan, known, &seen)
	drill, err := p.drill(ctx, plan, known, &seen)
	if err != nil {
		return time.Time{}, seen, err
	}
	again, err := p.upAndDown(ctx, plan, known, &seen)
	return deadline.Earlier(again, drill), seen, err
}

// drill starts a drill that is due. If a rebuild or teardown starts at the same time, it has
// priority and ends the drill.
func (p *pass) drill(
	ctx context.Context, plan *v1beta1.RecoveryPlan, known *v1beta1.ScheduledPlan, seen *schedules.Observed,
) (time.Time, error) {
	for range maxRounds {
		d := p.table.DecideDrill(*seen)
		for direction, handledTime := range d.Handled {
			p.result(plan, known, seen, direction, handledTime)
		}
		if d.Action != schedules.Request {
			return d.Again, nil
		}
		if !p.agreed(*seen, d, p.table.DecideDrill) {
			return p.now.Add(time.Minute), nil
		}
		if err := p.act(ctx, plan, known, seen, d); err != nil {
			return time.Time{}, err
		}
	}
	return p.now.Add(time.Second), nil
}

// upAndDown starts the teardowns and rebuilds that are due.
func (p *pass) upAndDown(
	ctx context.Context, plan *v1beta1.RecoveryPlan, known *v1beta1.ScheduledPlan, seen *schedules.Observed,
) (time.Time, error) {
	for range maxRounds {
		d := p.table.Decide(*seen)
		for direction, handledTime := range d.Handled {
			p.result(plan, known, seen, direction, handledTime)
		}
		known.Postponed = d.Postponed
		seen.Postponed = d.Postponed
		if d.Retract {
			known.Notified, seen.Notified = "", ""
		}
		if d.Action == schedules.Rest || d.Action == schedules.Record || d.Action == schedules.Postpone {
			p.observePlan(plan, *seen)
			return deadline.Earlier(d.Again, p.foresee(plan, seen)), nil
		}
		if d.Action == schedules.Request && !p.agreed(*seen, d, p.table.Decide) {
			return p.now.Add(time.Minute), nil
		}
		err := p.act(ctx, plan, known, seen, d)
		if errors.Is(err, errLooking) {
			return p.now.Add(lookLasts), nil // the check triggers an earlier one
		}
		if err != nil {
			return time.Time{}, err
		}
	}
	return p.now.Add(time.Second), nil
}
