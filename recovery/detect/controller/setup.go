package controller

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
)

const (
	// firstBackoff and lastBackoff limit the delay between retries after an error.
	firstBackoff = 20 * time.Millisecond
	lastBackoff  = 5 * time.Second
	// concurrent is how many policies are reconciled at the same time.
	concurrent = 16
)

// Options configures the controller.
type Options struct {
	// Clock defaults to the machine's clock.
	Clock clock.WithTicker
	// Access is the connection to the management cluster for writes. The default is the manager's client.
	Access *rest.Config
	// Clusters gives access to the clusters that are watched.
	Clusters probe.Clusters
	// Elsewhere gives access to clusters on other management clusters; nil for none.
	Elsewhere probe.Elsewhere
	// System is the controller's own namespace. Its holds can apply to all namespaces. Empty for
	// none.
	System string
}

// SetupWithManager adds the failover policy controller to a manager. The manager's scheme must
// contain the Refloat API and Cluster API.
func SetupWithManager(mgr ctrl.Manager, o Options) error {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	writer := mgr.GetClient()
	if o.Access != nil {
		var err error
		cached := &client.CacheOptions{Reader: mgr.GetCache()}
		writer, err = client.New(o.Access, client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), Cache: cached})
		if err != nil {
			return fmt.Errorf("set up the controller for failover policies: connect to the management cluster: %w", err)
		}
	}
	called := &ctrlopts.Trigger{}
	life, end := context.WithCancel(context.Background())
	r := &Reconciler{
		Options: o, Client: writer, Reader: mgr.GetAPIReader(), Recorder: mgr.GetEventRecorder("refloat-failover"),
		board: newBoard(), prober: probe.NewProber(o.Clock), life: life, call: called.Wake,
	}
	stop := manager.RunnableFunc(func(ctx context.Context) error {
		<-ctx.Done()
		end()
		r.board.clear()
		return nil
	})
	if err := mgr.Add(stop); err != nil {
		end()
		return fmt.Errorf("set up the shutdown of probes: %w", err)
	}

	cached := mgr.GetCache()
	err := ctrl.NewControllerManagedBy(mgr).
		Named("failoverpolicy").
		For(&v1beta1.FailoverPolicy{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&v1beta1.RecoveryPlan{},
			handler.EnqueueRequestsFromMapFunc(watching(cached, func(o client.Object) []string { return []string{o.GetName()} })),
			builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, judged))).
		Watches(&v1beta1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(watching(cached, plansOfRun)), builder.WithPredicates(moved)).
		Watches(&v1beta1.Hold{}, handler.EnqueueRequestsFromMapFunc(heldWith(cached, r.System))).
		Watches(&v1beta1.FailoverPolicy{}, handler.EnqueueRequestsFromMapFunc(sibling(cached)),
			builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(capi.ClusterMetadata(mgr.GetRESTMapper()), handler.EnqueueRequestsFromMapFunc(madeBy(cached))).
		WatchesRawSource(called).
		WithOptions(ctrlopts.New(concurrent, firstBackoff, lastBackoff)).
		Complete(r)
	if err != nil {
		return fmt.Errorf("set up the controller for failover policies: %w", err)
	}
	return nil
}

// plansOfRun returns the plans whose clusters a run works on. See inTheWay.
func plansOfRun(o client.Object) []string {
	run, ok := o.(*v1beta1.RecoveryRun)
	switch {
	case !ok:
		return nil
	case run.Spec.Failover != nil:
		return []string{run.Spec.PlanRef.Name, run.Spec.Failover.To.Name, recovery.OutgoingSide(run).Plan}
	}
	return []string{run.Spec.PlanRef.Name}
}

// moved ignores the progress of runs, but passes their start, recovery, end and changed specs.
var moved = predicate.Funcs{UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.RecoveryRun) bool {
	return (before.Status.StartedAt == nil) != (after.Status.StartedAt == nil) ||
		(!before.Finished()) != (!after.Finished()) || before.Generation != after.Generation ||
		(recovery.RecoveredAt(before) == nil) != (recovery.RecoveredAt(after) == nil)
})}

// watching maps an object that belongs to a plan to the policies that use this plan.
func watching(cached client.Reader, plans func(client.Object) []string) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		names := plans(o)
		return policiesWhere(ctx, cached, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
			if watched := activePlan(ctx, cached, p); watched != nil && slices.Contains(names, watched.Name) {
				return true
			}
			return slices.Contains(names, p.Spec.PlanRef.Name) || p.Spec.StandbyRef != nil && slices.Contains(names, p.Spec.StandbyRef.Name)
		})
	}
}

// sibling maps a policy to the other policies of its namespace, because it may now watch another
// plan.
func sibling(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		return policiesWhere(ctx, cached, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
			return p.Name != o.GetName()
		})
	}
}

// heldWith maps a hold to the policies that use its plan. Without a plan, these are the policies of
// its namespace, or all if it is in the controller's.
func heldWith(cached client.Reader, system string) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		hold, ok := o.(*v1beta1.Hold)
		if !ok {
			return nil
		}
		if ref := hold.Spec.PlanRef; ref != nil {
			return watching(cached, func(client.Object) []string { return []string{ref.Name} })(ctx, o)
		}
		in := hold.Namespace
		if in == system {
			in = ""
		}
		return policiesWhere(ctx, cached, in, func(*v1beta1.FailoverPolicy) bool { return true })
	}
}

// madeBy maps a Cluster to the policies that watch it.
func madeBy(cached client.Reader) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		return policiesWhere(ctx, cached, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
			plan := activePlan(ctx, cached, p)
			return plan != nil && plan.Spec.Cluster.Name == o.GetName()
		})
	}
}

// activePlan returns the plan of a policy, or the standby that is active for it; nil if the plan does not exist.
func activePlan(ctx context.Context, cached client.Reader, policy *v1beta1.FailoverPolicy) *v1beta1.RecoveryPlan {
	plan, key := &v1beta1.RecoveryPlan{}, client.ObjectKey{Namespace: policy.Namespace, Name: policy.Spec.PlanRef.Name}
	if err := cached.Get(ctx, key, plan, client.UnsafeDisableDeepCopy); err != nil {
		return nil
	}
	standby, err := activeStandby(ctx, cached, plan)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot map an event to policies") // a handler cannot return it
	}
	return cmp.Or(standby, plan)
}

func policiesWhere(
	ctx context.Context, cached client.Reader, namespace string, matches func(*v1beta1.FailoverPolicy) bool,
) []reconcile.Request {
	policies := &v1beta1.FailoverPolicyList{}
	if err := cached.List(ctx, policies, client.InNamespace(namespace)); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "list policies from the cache")
		return nil
	}
	return ctrlopts.Requests(policies.Items, matches)
}
