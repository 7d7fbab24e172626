package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/active"
	"github.com/refloat-dev/refloat/recovery/controller/budget"
	"github.com/refloat-dev/refloat/recovery/controller/cakeys"
	"github.com/refloat-dev/refloat/recovery/controller/heartbeat"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/controller/hooks"
	"github.com/refloat-dev/refloat/recovery/controller/lock"
	"github.com/refloat-dev/refloat/recovery/controller/observe"
	"github.com/refloat-dev/refloat/recovery/controller/preflight"
	"github.com/refloat-dev/refloat/recovery/controller/recoverability"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/detection/probe"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/steps"
)

const (
	// firstBackoff and lastBackoff limit the delay after a failed reconcile.
	firstBackoff = 100 * time.Millisecond
	lastBackoff  = 30 * time.Second
	// workEvents is how many events of background work can wait for the queue. More than that block
	// the work.
	workEvents = 1024
)

// SetupWithManager adds the controller of runs to a manager. The manager's scheme needs
// AddToScheme, and its cache needs queue.Index.
func SetupWithManager(mgr ctrl.Manager, o Options) error {
	o = o.withDefaults()
	reported := make(chan event.GenericEvent, workEvents)
	done := make(chan struct{})
	notify := func(run client.ObjectKey) {
		e := event.GenericEvent{Object: &v1alpha1.RecoveryRun{}}
		e.Object.SetNamespace(run.Namespace)
		e.Object.SetName(run.Name)
		select {
		case reported <- e:
		case <-done: // the controller has stopped
		}
	}
	clusters, err := clustersOf(mgr, o)
	if err != nil {
		return err
	}
	r := newReconciler(mgr.GetClient(), clusters.Reader, clusters, o, mgr.GetEventRecorder("refloat"), func(work func()) { go work() }, notify)
	r.AssumeRole = clusters.AssumeRoleWith
	stop := manager.RunnableFunc(func(ctx context.Context) error {
		<-ctx.Done()
		close(done)
		r.work.Stop()
		return nil
	})
	if err := mgr.Add(stop); err != nil {
		return fmt.Errorf("set up the shutdown of background work: %w", err)
	}
	if o.Points != nil {
		if err := mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { return prunePoints(ctx, mgr.GetClient(), o) })); err != nil {
			return fmt.Errorf("set up the retention of recovery points: %w", err)
		}
	}
	cached := mgr.GetCache()
	err = ctrl.NewControllerManagedBy(mgr).
		Named("recoveryrun").
		For(&v1alpha1.RecoveryRun{}, builder.WithPredicates(predicate.NewPredicateFuncs(queue.HasWork))).
		Watches(&v1alpha1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(waitingBehind(cached, o.Limits)), builder.WithPredicates(gaveWay)).
		Watches(&v1alpha1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(drillsInTheWay(cached)), builder.WithPredicates(predicate.NewPredicateFuncs(queue.HasWork))).
		Watches(&v1alpha1.RunApproval{}, handler.EnqueueRequestsFromMapFunc(approvedRun)).
		Watches(&v1alpha1.TeardownBudget{}, handler.EnqueueRequestsFromMapFunc(waitingForTurn(cached)), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1alpha1.RecoverySchedule{}, handler.EnqueueRequestsFromMapFunc(requestedBy(cached)), builder.WithPredicates(editedOrGone)).
		Watches(&v1alpha1.RecoveryPlan{}, handler.EnqueueRequestsFromMapFunc(stoppedBy(cached)), builder.WithPredicates(editedOrGone)).
		Watches(capi.ClusterMetadata(mgr.GetRESTMapper()), handler.EnqueueRequestsFromMapFunc(workingOn(cached))).
		WatchesRawSource(source.Channel(reported, &handler.EnqueueRequestForObject{})).
		WithOptions(ctrlopts.New(o.MaxConcurrent, firstBackoff, lastBackoff)).
		Complete(r)
	if err != nil {
		return fmt.Errorf("set up the controller for runs: %w", err)
	}
	asked := &requests{Access: r.Access, engine: o.Engine, points: o.Points, check: r.evaluator.Now}
	return errors.Join(r.budgets.SetupWithManager(mgr), r.evaluator.SetupWithManager(mgr), asked.setUp(mgr))
}

// SetupHeartbeat adds the controller that records in each cluster who manages it.
func SetupHeartbeat(mgr ctrl.Manager, o Options) error {
	clusters, err := NewClusters(mgr, o)
	if err != nil {
		return err
	}
	return (&heartbeat.Renewer{Cache: mgr.GetClient(), Clusters: clusters}).SetupWithManager(mgr)
}

// NewClusters returns the access to clusters that runs use, for other controllers that watch them.
func NewClusters(mgr ctrl.Manager, o Options) (*capi.Clusters, error) {
	return clustersOf(mgr, o.withDefaults())
}

func clustersOf(mgr ctrl.Manager, o Options) (*capi.Clusters, error) {
	own := rest.CopyConfig(mgr.GetConfig())
	if err := rest.LoadTLSFiles(own); err != nil {
		return nil, fmt.Errorf("read the certificates of the management cluster: %w", err)
	}
	applier, err := direct(mgr, o.Applier)
	if err != nil {
		return nil, err
	}
	destroyer, err := direct(mgr, o.Destroyer)
	if err != nil {
		return nil, err
	}
	planner, err := direct(mgr, mgr.GetConfig())
	if err != nil {
		return nil, err
	}
	return &capi.Clusters{
		Client: capi.AnyVersion(applier), Reader: capi.AnyVersion(planner), Destroyer: capi.AnyVersion(destroyer),
		Clock: o.Clock, Endpoint: own.Host, CA: own.CAData, Records: probe.Records(mgr.GetClient()),
	}, nil
}

// direct returns a client without a cache, with its own credentials. It uses the manager's
// RESTMapper.
func direct(mgr ctrl.Manager, config *rest.Config) (client.Client, error) {
	if config == nil {
		config = mgr.GetConfig()
	}
	c, err := client.New(config, client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper()})
	if err != nil {
		return nil, fmt.Errorf("set up the controller for runs: connect to the management cluster: %w", err)
	}
	return c, nil
}

// finished selects runs that have their result. They may still have to clean up.
func finished(o client.Object) bool {
	run, ok := o.(*v1alpha1.RecoveryRun)
	return ok && run.Status.FinishedAt != nil
}

// stepsAside selects unfinished runs that others no longer wait for, or not for all of it.
func stepsAside(o client.Object) bool {
	run, ok := o.(*v1alpha1.RecoveryRun)
	return ok && (recovery.RecoveredAt(run) != nil || recovery.Keeping(run) || queue.WaitsForPlan(run))
}

// approvedRun maps an approval to the run that it is for.
func approvedRun(_ context.Context, o client.Object) []reconcile.Request {
	approval, ok := o.(*v1alpha1.RunApproval)
	if !ok {
		return nil
	}
	return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: approval.Namespace, Name: approval.Spec.RunRef.Name}}}
}

// gaveWay selects runs that ended, step aside, are being deleted or are gone, for which others may have waited.
// At its start, a controller checks every unfinished run anyway.
var gaveWay = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		return queue.HasWork(e.ObjectOld) && (!queue.HasWork(e.ObjectNew) || finished(e.ObjectOld) != finished(e.ObjectNew) || e.ObjectNew.GetDeletionTimestamp() != nil ||
			stepsAside(e.ObjectOld) != stepsAside(e.ObjectNew))
	},
	DeleteFunc: func(e event.DeleteEvent) bool { return queue.HasWork(e.Object) },
}

// waitingBehind maps a run that ended to those that may wait for its lock or its place.
func waitingBehind(cached client.Reader, limits queue.Limits) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		all := &v1alpha1.RecoveryRunList{}
		if err := cached.List(ctx, all, queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list runs from the cache")
			return nil
		}
		var requests []reconcile.Request
		for _, other := range queue.Next(all.Items, limits) {
			if other.UID != o.GetUID() {
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(other)})
			}
		}
		return requests
	}
}

// drillsInTheWay maps a run to the drills that have to yield to it.
func drillsInTheWay(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		run, ok := o.(*v1alpha1.RecoveryRun)
		if !ok || run.Status.FinishedAt != nil || run.Spec.Operation == v1alpha1.OperationDrill {
			return nil
		}
		return runsWhere(ctx, cached, run.Namespace, func(drill *v1alpha1.RecoveryRun) bool {
			return drill.Status.StartedAt != nil && drill.Status.FinishedAt == nil && steps.MoreUrgent(drill, []v1alpha1.RecoveryRun{*run}, access.ClusterOf(ctx, cached, run.Namespace)) != ""
		})
	}
}

// waitingForTurn maps a changed or deleted budget to the runs that wait for slots. Slots that other
// runs free are found by polling.
func waitingForTurn(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		return runsWhere(ctx, cached, o.GetNamespace(), func(run *v1alpha1.RecoveryRun) bool {
			return run.Status.Budget != nil && run.Status.Budget.Since != nil
		})
	}
}

// workingOn maps a Cluster to the run that marked it, and to runs that work on a cluster of that
// name.
func workingOn(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		stamp := types.UID(o.GetAnnotations()[capi.AnnotationRun])
		return runsWhere(ctx, cached, o.GetNamespace(), func(run *v1alpha1.RecoveryRun) bool {
			if run.Status.FinishedAt != nil || recovery.Current(run) == nil {
				return false
			}
			s := run.Status
			return run.UID == stamp || s.Target != nil && s.Target.Name == o.GetName() || s.Previous != nil && s.Previous.Name == o.GetName()
		})
	}
}

func runsWhere(ctx context.Context, cached client.Reader, namespace string, matches func(*v1alpha1.RecoveryRun) bool) []reconcile.Request {
	all := &v1alpha1.RecoveryRunList{}
	if err := cached.List(ctx, all, client.InNamespace(namespace), queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "list runs from the cache")
		return nil
	}
	var requests []reconcile.Request
	for i := range all.Items {
		if matches(&all.Items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&all.Items[i])})
		}
	}
	return requests
}

// editedOrGone selects objects that were changed or deleted. New ones do not matter: at its
// start, a controller checks every unfinished run anyway.
var editedOrGone = predicate.And(predicate.GenerationChangedPredicate{}, predicate.Funcs{CreateFunc: func(event.CreateEvent) bool { return false }})

// requestedBy maps a changed or deleted schedule to its runs that have not started.
func requestedBy(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		return runsWhere(ctx, cached, o.GetNamespace(), func(run *v1alpha1.RecoveryRun) bool {
			by := run.Spec.Schedule
			return by != nil && by.Name == o.GetName() && run.Status.StartedAt == nil && run.Status.FinishedAt == nil
		})
	}
}

// stoppedBy maps a plan to the runs that wait for another plan, because it may have another spec.after now. If it is
// compromised, it also maps to the runs that have started in its namespace. Their drain or their waves would continue
// until something else wakes them.
func stoppedBy(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		plan, ok := o.(*v1alpha1.RecoveryPlan)
		return runsWhere(ctx, cached, o.GetNamespace(), func(run *v1alpha1.RecoveryRun) bool {
			return queue.WaitsForPlan(run) || ok && plan.Spec.CompromisedSince != nil && run.Status.StartedAt != nil
		})
	}
}

// newReconciler connects the parts of a Reconciler. spawn starts long work, and notify wakes a run.
func newReconciler(c client.Client, reader client.Reader, clusters *capi.Clusters, o Options, recorder events.EventRecorder, spawn func(func()), notify func(run client.ObjectKey)) *Reconciler {
	a, pool := access.New(c, reader, clusters), work.NewPool(o.Clock, spawn, notify)
	a.DrainRights = o.Drainer.Rights
	r := &Reconciler{
		Access: a, Engine: o.Engine, Drainer: o.Drainer, Events: recorder,
		work:     pool,
		claims:   work.NewClaims(),
		renderer: &rendering.Renderer{Access: a, Engine: o.Engine, AlwaysDrill: o.Partial, Points: o.Points},
		locks:    &lock.Locks{Access: a, Notify: notify},
		budgets:  &budget.Budgets{Access: a},
		caKeys:   &cakeys.Store{Access: a},
		active:   &active.Records{Access: a},
		hooks:    &hooks.Caller{Access: a, Post: o.Post, Work: pool},
		history:  &history.Store{Access: a, Points: o.Points},
	}
	r.observer = &observe.Observer{
		Access: a, Work: pool, Claims: r.claims, Locks: r.locks, Budgets: r.budgets, Active: r.active, History: r.history,
		System: o.System, Demand: o.Demand, Limits: o.Limits,
	}
	r.checker = &preflight.Checker{
		Access: a, Engine: o.Engine, Renderer: r.renderer, CAKeys: r.caKeys, Active: r.active, Hooks: r.hooks, Work: pool,
		Demand: o.Demand, Images: o.Images, Retired: o.Retired,
	}
	r.evaluator = &recoverability.Evaluator{Access: a, Checker: r.checker, History: r.history, Survey: o.Drainer.Survey}
	r.actions = r.actionTable()
	return r
}
