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
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/check/periodic"
	"github.com/refloat-dev/refloat/recovery/check/preflight"
	"github.com/refloat-dev/refloat/recovery/consent/budget"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/heartbeat"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/controller/observe"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/rebuild/rebuilder"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

const (
	// firstBackoff and lastBackoff limit the delay after a failed reconcile.
	firstBackoff = 100 * time.Millisecond
	lastBackoff  = 30 * time.Second
	// concurrent is how many runs are reconciled at a time. Most of them wait for an API server.
	concurrent = 32
)

// SetupWithManager adds the controller of runs to a manager. The manager's scheme needs
// AddToScheme, and its cache needs queue.Index.
func SetupWithManager(mgr ctrl.Manager, o Options) error {
	o = o.withDefaults()
	reported := &ctrlopts.Trigger{}
	notify := reported.Wake
	clusters, err := NewClusters(mgr, o)
	if err != nil {
		return err
	}
	r := newReconciler(mgr.GetClient(), clusters.Reader, clusters, o, mgr.GetEventRecorder("refloat"), func(work func()) { go work() }, notify)
	if r.scheduler, err = ctrlopts.Direct(mgr, o.Scheduler); err != nil {
		return err
	}
	r.AssumeRole = clusters.Workloads().AssumeRoleWith
	stop := manager.RunnableFunc(func(ctx context.Context) error {
		<-ctx.Done()
		r.Work.Stop()
		return nil
	})
	if err := mgr.Add(stop); err != nil {
		return fmt.Errorf("set up the shutdown of background work: %w", err)
	}
	if o.Points != nil && !o.Role.IsShard() {
		if err := mgr.Add(manager.RunnableFunc(func(ctx context.Context) error { return prunePoints(ctx, r.Points, o) })); err != nil {
			return fmt.Errorf("set up the retention of recovery points: %w", err)
		}
	}
	if o.Role.Coordinates() {
		if err := r.setUpCoordinator(mgr, o, notify); err != nil {
			return err
		}
	}
	if err := r.watch(mgr, o, reported); err != nil {
		return fmt.Errorf("set up the controller for runs: %w", err)
	}
	if !o.Role.Coordinates() {
		if err := r.planChecks.SetupWithManager(mgr); err != nil || o.Role.IsShard() {
			return err
		}
	}
	asked := &requests{Access: r.Access, engine: o.Engine, points: o.Points, check: r.planChecks.Now}
	return errors.Join(r.budgets.SetupWithManager(mgr), asked.setUp(mgr))
}

// watch adds the controller with all that can let a run continue.
func (r *Reconciler) watch(mgr ctrl.Manager, o Options, reported source.Source) error {
	cached, options := mgr.GetCache(), ctrlopts.New(concurrent, firstBackoff, lastBackoff)
	ctrlopts.Fair(&options, func(key types.NamespacedName) ctrlopts.Class {
		run := &v1beta1.RecoveryRun{}
		_ = cached.Get(context.Background(), key, run, client.UnsafeDisableDeepCopy) // one that is gone is normal
		switch {
		case recovery.IntentOf(run).Urgent:
			return ctrlopts.Urgent
		case run.Spec.Schedule != nil && run.Status.StartedAt == nil: // it has no time limit yet, and there may be thousands
			return ctrlopts.Bulk
		}
		return ctrlopts.Normal
	})
	concerned := predicate.Or[client.Object](predicate.NewPredicateFuncs(r.concerns), predicate.LabelChangedPredicate{})
	w := wakes{cached: cached, role: o.Role, maxActive: o.MaxActive}
	awaited := handler.EnqueueRequestsFromMapFunc(w.awaitedBy)
	b := ctrl.NewControllerManagedBy(mgr).
		Named("recoveryrun").
		For(&v1beta1.RecoveryRun{}, builder.WithPredicates(predicate.NewPredicateFuncs(queue.HasWork), concerned)).
		Watches(&v1beta1.RunApproval{}, handler.EnqueueRequestsFromMapFunc(approvedRun)).
		Watches(&v1beta1.TeardownBudget{}, handler.EnqueueRequestsFromMapFunc(w.waitingForTurn), ctrlopts.Edited).
		Watches(&v1beta1.RecoveryPlan{}, handler.EnqueueRequestsFromMapFunc(w.stoppedBy),
			builder.WithPredicates(predicate.Or[client.Object](editedOrGone, newlyMarked))).
		Watches(capi.ClusterMetadata(mgr.GetRESTMapper()), handler.EnqueueRequestsFromMapFunc(w.workingOn)).
		Watches(&v1beta1.ClusterRecord{}, awaited).
		Watches(&v1beta1.FailoverPolicy{}, awaited).
		Watches(&v1beta1.RecoverySchedule{}, awaited).
		Watches(&v1beta1.RecoveryPlan{}, awaited, builder.WithPredicates(editedOrGone)).
		WatchesRawSource(reported).
		WithOptions(options)
	if o.Role.IsShard() { // the rest is for runs that have not started
		return b.Complete(r)
	}
	if o.Role.Coordinates() {
		b.Watches(&v1beta1.RecoveryPlan{}, handler.EnqueueRequestsFromMapFunc(w.waitingForShard),
			builder.WithPredicates(predicate.LabelChangedPredicate{}))
	}
	next := handler.EnqueueRequestsFromMapFunc(w.waitingBehind)
	return b.Watches(&v1beta1.RecoveryRun{}, next, builder.WithPredicates(gaveWay)).
		Watches(&v1beta1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(w.drillsInTheWay),
			builder.WithPredicates(predicate.NewPredicateFuncs(queue.HasWork))).
		Watches(&v1beta1.RecoverySchedule{}, handler.EnqueueRequestsFromMapFunc(w.requestedBy), builder.WithPredicates(editedOrGone)).
		Complete(r)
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
	o = o.withDefaults()
	own := rest.CopyConfig(mgr.GetConfig())
	if err := rest.LoadTLSFiles(own); err != nil {
		return nil, fmt.Errorf("read the certificates of the management cluster: %w", err)
	}
	applier, err := ctrlopts.Direct(mgr, o.Applier)
	if err != nil {
		return nil, err
	}
	destroyer, err := ctrlopts.Direct(mgr, o.Destroyer)
	if err != nil {
		return nil, err
	}
	planner, err := ctrlopts.Direct(mgr, nil)
	if err != nil {
		return nil, err
	}
	return &capi.Clusters{
		Client:    capi.AnyVersion(applier),
		Reader:    capi.AnyVersion(planner),
		Destroyer: capi.AnyVersion(destroyer),
		Clock:     o.Clock,
		Endpoint:  own.Host,
		CA:        own.CAData,
		Records:   access.Records(mgr.GetAPIReader()),
		Labels:    o.Role.Labels(),
		Shared:    capi.NewSharedReads(),
	}, nil
}

// newReconciler connects the parts of a Reconciler. spawn starts long work, and notify wakes a run.
func newReconciler(
	c client.Client,
	reader client.Reader,
	clusters *capi.Clusters,
	o Options,
	recorder events.EventRecorder,
	spawn func(func()),
	notify func(run client.ObjectKey),
) *Reconciler {
	a, pool := access.New(c, reader, clusters), work.NewPool(o.Clock, spawn, notify)
	a.DrainRights, pool.Budget = o.Drainer.Rights, o.Memory
	env := &action.Env{Access: a, Engine: o.Engine, Events: recorder, Work: pool, History: &history.Store{Access: a, Points: o.Points}}
	env.Points = point.Keeper{Access: a, Points: o.Points}
	env.Points.Warn = func(run *v1beta1.RecoveryRun, message string) { env.Event(run, v1beta1.ReasonWarning, "%s", message) }
	env.Renderer = &rendering.Renderer{Keeper: env.Points, Engine: o.Engine, AlwaysDrill: o.Partial}
	a.SavedSecrets = env.Renderer.SavedSecrets
	r := &Reconciler{
		Env:       env,
		scheduler: c,
		actions:   map[recovery.Action]action.Func{},
		jobs:      map[recovery.Job]action.Job{},
		claims:    work.NewClaims(),
		locks:     &record.Locks{Access: a, Notify: notify},
		budgets:   &budget.Budgets{Access: a},
		active:    &record.Records{Access: a},
	}
	calls := newCallers(env, o.Post)
	r.observer = &observe.Observer{
		Access: a, Work: pool, Claims: r.claims, Locks: r.locks, Budgets: r.budgets, Active: r.active, History: r.History,
		System: o.System, Demand: o.Demand, MaxActive: o.MaxActive, Role: o.Role,
	}
	r.checker = &check.Checker{
		Access: a, Engine: o.Engine, Renderer: r.Renderer, Active: r.active, Hooks: calls.hooks, Work: pool,
		Demand: o.Demand, Images: o.Images,
	}
	r.rebuilder = &rebuilder.Rebuilder{Env: env, Checker: r.checker}
	r.planChecks = &periodic.Reconciler{Access: a, Checker: r.checker, History: r.History, Survey: o.Drainer.Survey, Role: o.Role}
	r.planChecks.Release = releaser{Access: a, engine: o.Engine, post: o.Post}.afterCheck
	r.add(
		r.ownTable(),
		(&preflight.Jobs{Env: env, Checker: r.checker}).Table(),
		(&destroyer.Destroyer{Env: env, Drainer: o.Drainer, Checker: r.checker, Observer: r.observer}).Table(),
		r.rebuilder.Table(),
		calls.table(r.active),
	)
	return r
}
