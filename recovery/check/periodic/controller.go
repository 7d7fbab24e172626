// Package periodic is the controller that checks regularly whether the cluster of each plan could be
// rebuilt. refloat check shows the result. Package verdict has the rules.
package periodic

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/shard"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// Reconciler keeps the condition Recoverable of plans current.
type Reconciler struct {
	*access.Access
	Checker *check.Checker
	History *history.Store
	// Survey lists the external resources of a cluster.
	Survey func(context.Context, engine.Target, drain.Mandate) (drain.Survey, error)
	// Release ends the suspension of GitOps in the cluster of a plan, if it is due. passed is the commit that passed the
	// check, or empty.
	Release func(ctx context.Context, plan *v1beta1.RecoveryPlan, passed string) error
	// Role says which plans this process checks.
	Role shard.Role

	news news
}

const (
	// parallelChecks is how many plans are checked at a time. Each costs as much as a preflight, and no user
	// waits for it.
	parallelChecks = 2
	// busyEvery is how often to check whether a run of the plan is still working. Its end also
	// triggers a check.
	busyEvery = time.Minute
	// debounce is the delay after a change of a plan. Users often start a run right after it, and the
	// check waits for that run.
	debounce = 2 * time.Second
	// recordings is how often to try a status update when others write the plan at the same time.
	recordings = 5
	// firstBackoff and lastBackoff limit the delay after an error.
	firstBackoff = 100 * time.Millisecond
	lastBackoff  = 30 * time.Second
)

// SetupWithManager adds the controller to a manager.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	options := ctrlopts.New(parallelChecks, firstBackoff, lastBackoff)
	ctrlopts.Fair(&options, func(key types.NamespacedName) ctrlopts.Class {
		plan := &v1beta1.RecoveryPlan{}
		if mgr.GetCache().Get(context.Background(), key, plan, client.UnsafeDisableDeepCopy) == nil && verdict.Requested(plan) {
			return ctrlopts.Urgent // a user waits for refloat check --now
		}
		return ctrlopts.Normal
	})
	r.news.plans = mgr.GetCache()
	return ctrl.NewControllerManagedBy(mgr).
		Named("check").
		Watches(&v1beta1.RecoveryPlan{}, r.debounced(),
			builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, asks))).
		Watches(&v1beta1.RecoveryPlan{}, handler.EnqueueRequestsFromMapFunc(r.affectedBy), ctrlopts.Edited).
		Watches(&v1beta1.RecoveryRun{}, r.debounced(), builder.WithPredicates(ends)).
		WatchesRawSource(&r.news.trigger).
		WithOptions(options).
		Complete(r)
}

// asks selects plans with a new request for a check, from a user or a Git server, or with another last run.
var asks = predicate.Funcs{
	UpdateFunc: ctrlopts.Updates(func(was, is *v1beta1.RecoveryPlan) bool {
		ran := !equality.Semantic.DeepEqual(was.Status.LastRun(), is.Status.LastRun())
		return ran || verdict.Asked(was) != verdict.Asked(is) || verdict.Hurried(was, is)
	}),
}

// ends selects runs that finished or were deleted before. A finished run that leaves the cache does
// not count.
var ends = predicate.Funcs{
	CreateFunc: ctrlopts.NotOnCreate,
	DeleteFunc: func(e event.DeleteEvent) bool { return queue.HasWork(e.Object) },
	UpdateFunc: ctrlopts.Updates(func(was, is *v1beta1.RecoveryRun) bool {
		return !was.Finished() && is.Finished()
	}),
}

// debounced triggers a check a moment after the first change, so that it covers the changes
// that follow at once.
func (r *Reconciler) debounced() handler.EventHandler {
	return ctrlopts.OnChange(func(_ context.Context, o client.Object, q ctrlopts.Queue) {
		r.news.changed(planOf(o), r.Clock.Now())
		q.AddAfter(reconcile.Request{NamespacedName: planOf(o)}, debounce)
	})
}

// affectedBy maps a plan to those whose status.active can change with it. The primaries of a standby have its name, which
// may be new. A renamed primary gets that status only when its former plan is deleted.
func (r *Reconciler) affectedBy(ctx context.Context, o client.Object) []reconcile.Request {
	changed, plans := o.(*v1beta1.RecoveryPlan), &v1beta1.RecoveryPlanList{}
	options := []client.ListOption{client.InNamespace(changed.Namespace), client.UnsafeDisableDeepCopy}
	failedOver := changed.Status.Active != nil
	if !failedOver {
		options = append(options, queue.PlansLinked())
	}
	_ = r.news.plans.List(ctx, plans, options...) // after an error, their next check does the same
	return ctrlopts.Requests(plans.Items, func(plan *v1beta1.RecoveryPlan) bool {
		primary := plan.Status.Active != nil && plan.Status.Active.Cluster == changed.Spec.Cluster.Name
		renamed := failedOver && plan.Name != changed.Name && plan.Spec.Cluster.Name == changed.Spec.Cluster.Name
		return primary || renamed
	})
}

// planOf returns the key of a plan, or of the plan of a run.
func planOf(o client.Object) client.ObjectKey {
	if run, ok := o.(*v1beta1.RecoveryRun); ok {
		return client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.PlanRef.Name}
	}
	return client.ObjectKeyFromObject(o)
}

// Reconcile checks a plan if it is due, and returns when it is due next.
func (r *Reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	plan := &v1beta1.RecoveryPlan{}
	err := r.Reader.Get(ctx, request.NamespacedName, plan)
	if apierrors.IsNotFound(err) || err == nil && (plan.DeletionTimestamp != nil || !r.Role.Checks(plan)) {
		unobservePlan(request.NamespacedName)
		r.news.forget(request.NamespacedName)
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("read plan %s: %w", request, err)
	}
	observePlan(plan, r.Clock.Now())
	if err := r.History.LabelPast(ctx, plan); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.Checker.Active.Inform(ctx, plan); err != nil {
		return ctrl.Result{}, err
	}
	at, due := verdict.Due(plan, r.Clock.Now())
	if !due {
		return ctrl.Result{}, nil
	}
	if wait := at.Sub(r.Clock.Now()); wait > 0 && !r.news.outdated(plan) {
		return ctrl.Result{RequeueAfter: wait}, nil
	}
	busy, err := r.working(ctx, plan)
	if err != nil {
		return ctrl.Result{}, err
	}
	if busy {
		return ctrl.Result{RequeueAfter: busyEvery}, nil
	}
	v := r.Checker.CheckPlan(ctx, plan, r.news.since(plan, r.Clock.Now()))
	if ctx.Err() != nil {
		return ctrl.Result{}, nil // the process ends; the next one checks
	}
	r.news.found(ctx, plan, cmp.Or(v.Commit, v.BrokenCommit))
	return r.conclude(ctx, plan, v)
}

// Now checks a plan for a user who may not set its annotation, and records the result. request is unique.
func (r *Reconciler) Now(ctx context.Context, plan *v1beta1.RecoveryPlan, request string) error {
	if busy, err := r.working(ctx, plan); err != nil || busy {
		return cmp.Or(err, fmt.Errorf("a run of plan %s is working, and the plan is checked when it ends. Follow it: refloat why %[1]s -n %s",
			plan.Name, plan.Namespace))
	}
	asked := plan.DeepCopy()
	metav1.SetMetaDataAnnotation(&asked.ObjectMeta, keys.AnnotationCheck, request)
	v := r.Checker.CheckPlan(ctx, asked, time.Time{})
	if ctx.Err() != nil {
		return fmt.Errorf("check plan %s: %w", plan.Name, ctx.Err())
	}
	_, err := r.conclude(ctx, plan, v)
	return err
}

// working reports whether a run of the plan is under way, which makes the same checks itself and is
// an intermediate state. Runs that wait for a user do not count.
func (r *Reconciler) working(ctx context.Context, plan *v1beta1.RecoveryPlan) (bool, error) {
	selections := []client.ListOption{queue.OfPlan(plan.Name), queue.Of(v1beta1.OperationFailover), queue.Of(v1beta1.OperationFailback)}
	for _, selected := range selections {
		all := &v1beta1.RecoveryRunList{}
		err := r.Client.List(ctx, all, client.InNamespace(plan.Namespace), selected, queue.Present(), client.UnsafeDisableDeepCopy)
		if err != nil {
			return false, fmt.Errorf("list the runs of plan %s: %w", plan.Name, err)
		}
		for i := range all.Items {
			run := &all.Items[i]
			if !failover.Involves(run, plan.Name) || run.Finished() || recovery.CleansUpLate(run) {
				continue
			}
			if recovery.PhaseOf(run) != v1beta1.PhaseApproval {
				return true, nil
			}
		}
	}
	return false, nil
}

// conclude acts on a verdict, and records it. A process that is killed during a release has not recorded it, so the
// next one finds the check still due.
func (r *Reconciler) conclude(ctx context.Context, plan *v1beta1.RecoveryPlan, v verdict.Verdict) (ctrl.Result, error) {
	if err := r.Release(ctx, plan, v.Passed()); err != nil {
		return ctrl.Result{}, err
	}
	r.recordClusterUID(ctx, plan)
	if err := r.recordLedger(ctx, plan); err != nil {
		return ctrl.Result{}, err
	}
	known, err := r.ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		return ctrl.Result{}, err
	}
	v.Suspended = known.Incarnation.Suspended != nil && !known.Incarnation.Suspended.AfterAttack
	return r.record(ctx, plan, v)
}

// record writes the result into the current status of the plan.
func (r *Reconciler) record(ctx context.Context, checked *v1beta1.RecoveryPlan, v verdict.Verdict) (ctrl.Result, error) {
	key := client.ObjectKeyFromObject(checked)
	var err error
	for range recordings {
		plan := &v1beta1.RecoveryPlan{}
		if err = r.Reader.Get(ctx, key, plan); err != nil {
			break
		}
		if plan.UID != checked.UID {
			return ctrl.Result{RequeueAfter: time.Millisecond}, nil // another plan of that name
		}
		now, pushedMeanwhile := r.Clock.Now(), verdict.Hurried(checked, plan)
		verdict.Record(plan, v, checked.Generation, verdict.Asked(checked), now)
		if pushedMeanwhile {
			verdict.Hurry(plan, now)
		}
		r.History.ListPoints(ctx, plan)
		if err = r.Client.Status().Update(ctx, plan); err == nil {
			if r.Role.Checks(plan) { // nothing would update the metrics of a coordinator after Now
				observePlan(plan, now)
			}
			return again(plan, now), nil
		}
		if !apierrors.IsConflict(err) {
			break
		}
	}
	if client.IgnoreNotFound(err) == nil {
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, fmt.Errorf("update the status of plan %s: %w", key, err)
}

func again(plan *v1beta1.RecoveryPlan, now time.Time) ctrl.Result {
	at, due := verdict.Due(plan, now)
	if !due {
		return ctrl.Result{}
	}
	return ctrl.Result{RequeueAfter: max(at.Sub(now), time.Second)}
}
