package controller

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
)

// planEdited passes changes of a plan's spec and labels.
var planEdited = predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{})

// newVerdict passes the only change of a plan's status that matters.
var newVerdict predicate.Predicate = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool { return recoverableAt(e.ObjectOld) != recoverableAt(e.ObjectNew) },
}

// recoverableAt returns the commit with which a plan is recoverable; empty if it is not.
func recoverableAt(o client.Object) string {
	plan, ok := o.(*v1beta1.RecoveryPlan)
	if !ok || plan.Status.Check == nil || !meta.IsStatusConditionTrue(plan.Status.Conditions, v1beta1.ConditionRecoverable) {
		return ""
	}
	return plan.Status.Check.Commit
}

// runMoved passes runs that were created, started, finished or deleted.
var runMoved = predicate.Funcs{
	UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.RecoveryRun) bool {
		started := (before.Status.StartedAt == nil) != (after.Status.StartedAt == nil)
		finished := (!before.Finished()) != (!after.Finished())
		return started || finished
	}),
	// Ignore runs that a schedule created.
	CreateFunc: func(e event.CreateEvent) bool {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		return ok && run.Spec.Schedule == nil
	},
	// The end of a finished run was already reported. It leaves the cache when it gets LabelPast.
	DeleteFunc: func(e event.DeleteEvent) bool {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		return ok && !run.Finished()
	},
}

// statusChanged ignores the writes of runs and checks to a ClusterRecord.
var statusChanged = predicate.Funcs{
	UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.ClusterRecord) bool {
		return !equality.Semantic.DeepEqual(before.Status, after.Status)
	}),
}

// delayPerPlan is how long a large schedule gathers the news of its plans. Its status sums them all up, so a reconcile for
// each would cost the square of their number. What is due for a plan does not wait for that.
const delayPerPlan = 10 * time.Millisecond

// gathered is like handler.EnqueueRequestsFromMapFunc, with the delay of each schedule.
func gathered(cached client.Reader, of handler.MapFunc) handler.EventHandler {
	add := func(ctx context.Context, o client.Object, q ctrlopts.Queue) {
		for _, request := range of(ctx, o) {
			schedule := &v1beta1.RecoverySchedule{}
			_ = cached.Get(ctx, request.NamespacedName, schedule, client.UnsafeDisableDeepCopy) // one that is gone has no delay
			q.AddAfter(request, time.Duration(schedule.Status.PlanCount)*delayPerPlan)
		}
	}
	h := ctrlopts.OnChange(add)
	h.UpdateFunc = func(ctx context.Context, e event.UpdateEvent, q ctrlopts.Queue) {
		add(ctx, e.ObjectOld, q) // a plan may have lost the selected labels
		add(ctx, e.ObjectNew, q)
	}
	return h
}

func requestFor(namespace, name string) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: name}
}

// wakes finds the schedules and plans that an event concerns. Its methods that take an object are of the type handler.MapFunc.
type wakes struct {
	cached client.Reader
	// system is the namespace whose holds are for all plans.
	system string
}

func (w wakes) schedulesOfPlan(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	all, err := schedulesOf(ctx, w.cached, o.(*v1beta1.RecoveryPlan))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot read the cache")
	}
	for _, s := range all {
		requests = append(requests, requestFor(s.Namespace, s.Name))
	}
	return requests
}

func schedulesOfRecord(_ context.Context, o client.Object) (requests []reconcile.Request) {
	for _, entry := range o.(*v1beta1.ClusterRecord).Status.Schedules {
		requests = append(requests, requestFor(o.GetNamespace(), entry.Name))
	}
	return requests
}

func (w wakes) schedulesOfHold(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	for _, plan := range w.heldPlans(ctx, o.(*v1beta1.Hold)) {
		requests = append(requests, w.schedulesOfPlan(ctx, &plan)...)
	}
	return requests
}

func (w wakes) plansOfHold(ctx context.Context, o client.Object) []reconcile.Request {
	return ctrlopts.Requests(w.heldPlans(ctx, o.(*v1beta1.Hold)), nil)
}

// heldPlans returns the plan of a hold. Without one, it returns the plans of its namespace, or all if it is in the controller's.
func (w wakes) heldPlans(ctx context.Context, hold *v1beta1.Hold) []v1beta1.RecoveryPlan {
	var options []client.ListOption
	if ref := hold.Spec.PlanRef; ref != nil {
		options = append(options, client.InNamespace(hold.Namespace), client.MatchingFields{indexPlan: ref.Name})
	} else if hold.Namespace != w.system {
		options = append(options, client.InNamespace(hold.Namespace))
	}
	list := &v1beta1.RecoveryPlanList{}
	ctrlopts.ListCached(ctx, w.cached, list, options...)
	return list.Items
}

func (w wakes) plansOfRecord(ctx context.Context, o client.Object) []reconcile.Request {
	plans, err := plansOfCluster(ctx, w.cached, o.GetNamespace(), o.GetName())
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot read the cache")
	}
	return ctrlopts.Requests(plans, nil)
}

func plansOfRun(_ context.Context, o client.Object) (requests []reconcile.Request) {
	for _, name := range plansOf(o.(*v1beta1.RecoveryRun)) {
		requests = append(requests, requestFor(o.GetNamespace(), name))
	}
	return requests
}
