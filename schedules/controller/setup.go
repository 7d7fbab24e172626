package controller

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/schedules"
)

const (
	// firstBackoff and lastBackoff limit the delay between retries after an error.
	firstBackoff = 50 * time.Millisecond
	lastBackoff  = 30 * time.Second
	// workers is how many schedules are reconciled at the same time.
	workers = 16
)

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// Options configures the controller.
type Options struct {
	// Clock defaults to the machine's clock.
	Clock clock.Clock
	// ClusterUID is documented in Reconciler.
	ClusterUID func(ctx context.Context, plan *v1beta1.RecoveryPlan) (types.UID, error)
	// Elsewhere is documented in Reconciler.
	Elsewhere func(ctx context.Context, plan *v1beta1.RecoveryPlan) (string, error)
	// InUse returns how the cluster of a plan is used; empty when it is not.
	InUse func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error)
	// MaxActive and System are documented in Reconciler.
	MaxActive int
	System    string
	// Access is the connection to the management cluster for writes and for calendars. The default
	// is the manager's connection.
	Access *rest.Config
}

// SetupWithManager adds the schedule controller to a manager. The manager's scheme must contain the
// Refloat API.
func SetupWithManager(mgr ctrl.Manager, o Options) error {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if err := indexes(mgr.GetFieldIndexer()); err != nil {
		return err
	}
	writer, reader, err := clients(mgr, o.Access)
	if err != nil {
		return err
	}
	var queue requestQueue // sources start before the first reconcile
	enqueue := func(key client.ObjectKey) { queue.Add(reconcile.Request{NamespacedName: key}) }
	timer := newAlarm(o.Clock, enqueue)
	timed := source.Func(func(ctx context.Context, q requestQueue) error {
		queue = q
		go timer.run(ctx)
		return nil
	})
	r := newReconciler(writer, reader, mgr.GetEventRecorder("refloat-schedules"), o, timer.set, enqueue)
	cached := mgr.GetCache()
	err = ctrl.NewControllerManagedBy(mgr).
		Named("recoveryschedule").
		For(&v1beta1.RecoverySchedule{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1beta1.RecoveryPlan{}, gathered(cached, ofPlan(cached)), builder.WithPredicates(planChanged)).
		Watches(&v1beta1.RecoveryRun{}, gathered(cached, ofRun(cached)), builder.WithPredicates(runMoved)).
		Watches(&v1beta1.Hold{}, handler.EnqueueRequestsFromMapFunc(ofHold(cached, o.System))).
		WatchesRawSource(timed).
		WithOptions(ctrlopts.New(workers, firstBackoff, lastBackoff)).
		Complete(r)
	if err != nil {
		return fmt.Errorf("set up the schedule controller: %w", err)
	}
	return nil
}

// newReconciler returns a Reconciler. set triggers a reconcile at a given time, and call triggers
// one now.
func newReconciler(
	c client.Client,
	reader client.Reader,
	recorder events.EventRecorder,
	o Options,
	set func(client.ObjectKey, time.Time),
	call func(client.ObjectKey),
) *Reconciler {
	r := &Reconciler{
		Client: c, Reader: reader, Recorder: recorder, Clock: o.Clock, ClusterUID: o.ClusterUID, Elsewhere: o.Elsewhere,
		MaxActive: o.MaxActive, System: o.System, call: set,
		calendars: newFetched(download, o.Clock.Now, call),
	}
	if o.InUse != nil {
		r.looks = newLooks(o.InUse, o.Clock.Now, call)
	}
	return r
}

// clients returns a client that reads from the manager's cache, and a reader that does not.
func clients(mgr ctrl.Manager, access *rest.Config) (client.Client, client.Reader, error) {
	if access == nil {
		return mgr.GetClient(), mgr.GetAPIReader(), nil
	}
	direct, err := client.New(access, client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, nil, fmt.Errorf("set up the schedule controller: connect to the management cluster: %w", err)
	}
	cached, err := client.New(access, client.Options{
		Scheme: mgr.GetScheme(),
		Mapper: mgr.GetRESTMapper(),
		Cache:  &client.CacheOptions{Reader: mgr.GetCache()},
	})
	if err != nil {
		return nil, nil, fmt.Errorf("set up the schedule controller: connect to the management cluster: %w", err)
	}
	return cached, direct, nil
}

// indexes adds indexes to the cache: by plan, and for plans by cluster.
func indexes(indexer client.FieldIndexer) error {
	return cmp.Or(
		index(indexer, &v1beta1.RecoveryRun{}, indexPlan, plansOf),
		index(indexer, &v1beta1.Hold{}, indexPlan, func(h *v1beta1.Hold) []string { return planOrAny(h.Spec.PlanRef) }),
		index(indexer, &v1beta1.RecoverySchedule{}, indexPlan, func(s *v1beta1.RecoverySchedule) []string {
			return planOrAny(s.Spec.PlanRef)
		}),
		index(indexer, &v1beta1.RecoveryPlan{}, indexCluster, func(p *v1beta1.RecoveryPlan) []string { return []string{p.Spec.Cluster.Name} }),
	)
}

func index[T client.Object](indexer client.FieldIndexer, kind T, field string, values func(T) []string) error {
	err := indexer.IndexField(context.Background(), kind, field, func(o client.Object) []string { return values(o.(T)) })
	if err != nil {
		return fmt.Errorf("add a cache index: %w", err)
	}
	return nil
}

// plansOf returns the plan of a run and, for a failover, the plan that takes over.
func plansOf(run *v1beta1.RecoveryRun) []string {
	names := []string{run.Spec.PlanRef.Name}
	if run.Spec.Failover != nil && run.Spec.Failover.To.Name != run.Spec.PlanRef.Name {
		names = append(names, run.Spec.Failover.To.Name)
	}
	return names
}

func planOrAny(ref *v1beta1.PlanReference) []string {
	if ref == nil {
		return []string{anyPlan}
	}
	return []string{ref.Name}
}

// planChanged passes changes of a plan's spec and labels. Of its status, only a new verdict matters.
var planChanged = predicate.Or(predicate.GenerationChangedPredicate{}, predicate.LabelChangedPredicate{}, predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool { return recoverableAt(e.ObjectOld) != recoverableAt(e.ObjectNew) },
})

// recoverableAt returns the commit with which a plan is recoverable; empty if it is not.
func recoverableAt(o client.Object) string {
	plan, ok := o.(*v1beta1.RecoveryPlan)
	if !ok || plan.Status.Recoverability == nil || !meta.IsStatusConditionTrue(plan.Status.Conditions, v1beta1.ConditionRecoverable) {
		return ""
	}
	return plan.Status.Recoverability.Commit
}

// runMoved passes runs that were created, started, finished or deleted.
var runMoved = predicate.Funcs{
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, ok1 := e.ObjectOld.(*v1beta1.RecoveryRun)
		after, ok2 := e.ObjectNew.(*v1beta1.RecoveryRun)
		if !ok1 || !ok2 {
			return false
		}
		started := (before.Status.StartedAt == nil) != (after.Status.StartedAt == nil)
		finished := (before.Status.FinishedAt == nil) != (after.Status.FinishedAt == nil)
		return started || finished
	},
	// Ignore runs that a schedule created.
	CreateFunc: func(e event.CreateEvent) bool {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		return ok && run.Spec.Schedule == nil
	},
	// The end of a finished run was already reported. It leaves the cache when it gets LabelPast.
	DeleteFunc: func(e event.DeleteEvent) bool {
		run, ok := e.Object.(*v1beta1.RecoveryRun)
		return ok && run.Status.FinishedAt == nil
	},
}

// delayPerPlan is how long a large schedule gathers the news of its plans and runs. Each reconcile reads all its plans, so one for
// each run would cost the square of their number. What is due has its own alarm, and does not wait.
const delayPerPlan = 10 * time.Millisecond

// gathered is like handler.EnqueueRequestsFromMapFunc, with the delay of each schedule.
func gathered(cached client.Reader, of handler.MapFunc) handler.EventHandler {
	add := func(ctx context.Context, o client.Object, q requestQueue) {
		for _, request := range of(ctx, o) {
			schedule := &v1beta1.RecoverySchedule{}
			_ = cached.Get(ctx, request.NamespacedName, schedule, client.UnsafeDisableDeepCopy) // one that is gone has no delay
			q.AddAfter(request, time.Duration(schedule.Status.PlanCount)*delayPerPlan)
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) { add(ctx, e.Object, q) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) { add(ctx, e.ObjectNew, q) },
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) { add(ctx, e.Object, q) },
	}
}

func ofPlan(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		plan, ok := o.(*v1beta1.RecoveryPlan)
		if !ok {
			return nil
		}
		return schedulesOf(ctx, cached, plan)
	}
}

func ofRun(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		run, ok := o.(*v1beta1.RecoveryRun)
		if !ok || run.Spec.Operation == v1beta1.OperationDrill && run.Status.FinishedAt == nil {
			return nil
		}
		var requests []reconcile.Request
		for _, name := range plansOf(run) {
			requests = append(requests, schedulesOfNamed(ctx, cached, client.ObjectKey{Namespace: run.Namespace, Name: name})...)
		}
		return requests
	}
}

// ofHold maps a hold to the schedules of its plan. Without a plan, these are the schedules of its
// namespace, or all if it is in the controller's.
func ofHold(cached client.Reader, system string) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		hold, ok := o.(*v1beta1.Hold)
		if !ok {
			return nil
		}
		if ref := hold.Spec.PlanRef; ref != nil {
			return schedulesOfNamed(ctx, cached, client.ObjectKey{Namespace: hold.Namespace, Name: ref.Name})
		}
		in := hold.Namespace
		if in == system {
			in = ""
		}
		list := &v1beta1.RecoveryScheduleList{}
		if err := cached.List(ctx, list, client.InNamespace(in), client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list schedules from the cache")
			return nil
		}
		var requests []reconcile.Request
		for i := range list.Items {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
		}
		return requests
	}
}

func schedulesOfNamed(ctx context.Context, cached client.Reader, key client.ObjectKey) []reconcile.Request {
	plan := &v1beta1.RecoveryPlan{}
	if err := cached.Get(ctx, key, plan); err != nil {
		plan.Namespace, plan.Name = key.Namespace, key.Name
	}
	return schedulesOf(ctx, cached, plan)
}

// schedulesOf returns the schedules of a plan, including those that have it in their status: it may
// have lost the selected labels.
func schedulesOf(ctx context.Context, cached client.Reader, plan *v1beta1.RecoveryPlan) []reconcile.Request {
	var requests []reconcile.Request
	for _, key := range []string{plan.Name, anyPlan} {
		list := &v1beta1.RecoveryScheduleList{}
		err := cached.List(ctx, list, client.InNamespace(plan.Namespace), client.MatchingFields{indexPlan: key}, client.UnsafeDisableDeepCopy)
		if err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list schedules from the cache")
			return nil
		}
		for i := range list.Items {
			s := &list.Items[i]
			if selects, err := schedules.Selector(&s.Spec); err == nil && (selects(plan) || knows(s, plan.Name)) {
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s)})
			}
		}
	}
	return requests
}

func knows(s *v1beta1.RecoverySchedule, plan string) bool {
	for i := range s.Status.Plans {
		if s.Status.Plans[i].Name == plan {
			return true
		}
	}
	return false
}
