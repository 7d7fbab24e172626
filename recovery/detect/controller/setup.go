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
	// Clusters returns the access to the management cluster that has the cluster of a plan.
	Clusters func(*v1beta1.RecoveryPlan) probe.Clusters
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
	writer, err := ctrlopts.Cached(mgr, o.Access)
	if err != nil {
		return err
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

	w := wakes{cached: mgr.GetCache(), system: o.System}
	return ctrl.NewControllerManagedBy(mgr).
		Named("failoverpolicy").
		For(&v1beta1.FailoverPolicy{}, ctrlopts.Edited).
		Watches(&v1beta1.RecoveryPlan{},
			handler.EnqueueRequestsFromMapFunc(w.watching),
			builder.WithPredicates(predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, judged))).
		Watches(&v1beta1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(w.watching), builder.WithPredicates(moved)).
		Watches(&v1beta1.Hold{}, handler.EnqueueRequestsFromMapFunc(w.heldWith)).
		Watches(&v1beta1.FailoverPolicy{}, handler.EnqueueRequestsFromMapFunc(w.sibling), ctrlopts.Edited).
		Watches(capi.ClusterMetadata(mgr.GetRESTMapper()), handler.EnqueueRequestsFromMapFunc(w.madeBy)).
		WatchesRawSource(called).
		WithOptions(ctrlopts.New(concurrent, firstBackoff, lastBackoff)).
		Complete(r)
}

// plansOf returns the names of the plans that a run, a hold for one plan, or a plan is about. For runs, see inTheWay.
func plansOf(o client.Object) []string {
	switch o := o.(type) {
	case *v1beta1.Hold:
		return []string{o.Spec.PlanRef.Name}
	case *v1beta1.RecoveryRun:
		if o.Spec.Failover != nil {
			return []string{o.Spec.PlanRef.Name, o.Spec.Failover.To.Name, recovery.OutgoingSide(o).Plan}
		}
		return []string{o.Spec.PlanRef.Name}
	}
	return []string{o.GetName()}
}

// moved ignores the progress of runs, but passes their start, recovery, end and changed specs.
var moved = predicate.Funcs{UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.RecoveryRun) bool {
	return (before.Status.StartedAt == nil) != (after.Status.StartedAt == nil) ||
		(!before.Finished()) != (!after.Finished()) || before.Generation != after.Generation ||
		(recovery.RecoveredAt(before) == nil) != (recovery.RecoveredAt(after) == nil)
})}

// wakes finds the policies that an event concerns. Its methods that take an object are of the type handler.MapFunc.
type wakes struct {
	cached client.Reader
	// system is the namespace whose holds are for all plans.
	system string
}

// watching maps an object that belongs to a plan to the policies that use this plan.
func (w wakes) watching(ctx context.Context, o client.Object) []reconcile.Request {
	names := plansOf(o)
	return w.policiesWhere(ctx, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
		if watched := w.activePlan(ctx, p); watched != nil && slices.Contains(names, watched.Name) {
			return true
		}
		return slices.Contains(names, p.Spec.PlanRef.Name) || p.Spec.StandbyRef != nil && slices.Contains(names, p.Spec.StandbyRef.Name)
	})
}

// sibling maps a policy to the other policies of its namespace, because it may now watch another
// plan.
func (w wakes) sibling(ctx context.Context, o client.Object) []reconcile.Request {
	return w.policiesWhere(ctx, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
		return p.Name != o.GetName()
	})
}

// heldWith maps a hold to the policies that use its plan. Without a plan, these are the policies of
// its namespace, or all if it is in the controller's.
func (w wakes) heldWith(ctx context.Context, o client.Object) []reconcile.Request {
	hold, ok := o.(*v1beta1.Hold)
	if !ok {
		return nil
	}
	if hold.Spec.PlanRef != nil {
		return w.watching(ctx, o)
	}
	in := hold.Namespace
	if in == w.system {
		in = ""
	}
	return w.policiesWhere(ctx, in, func(*v1beta1.FailoverPolicy) bool { return true })
}

// madeBy maps a Cluster to the policies that watch it.
func (w wakes) madeBy(ctx context.Context, o client.Object) []reconcile.Request {
	return w.policiesWhere(ctx, o.GetNamespace(), func(p *v1beta1.FailoverPolicy) bool {
		plan := w.activePlan(ctx, p)
		return plan != nil && plan.Spec.Cluster.Name == o.GetName()
	})
}

// activePlan returns the plan of a policy, or the standby that is active for it; nil if the plan does not exist.
func (w wakes) activePlan(ctx context.Context, policy *v1beta1.FailoverPolicy) *v1beta1.RecoveryPlan {
	plan, key := &v1beta1.RecoveryPlan{}, client.ObjectKey{Namespace: policy.Namespace, Name: policy.Spec.PlanRef.Name}
	if err := w.cached.Get(ctx, key, plan, client.UnsafeDisableDeepCopy); err != nil {
		return nil
	}
	standby, err := activeStandby(ctx, w.cached, plan)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot map an event to policies") // a handler cannot return it
	}
	return cmp.Or(standby, plan)
}

func (w wakes) policiesWhere(
	ctx context.Context, namespace string, matches func(*v1beta1.FailoverPolicy) bool,
) []reconcile.Request {
	policies := &v1beta1.FailoverPolicyList{}
	ctrlopts.ListCached(ctx, w.cached, policies, client.InNamespace(namespace))
	return ctrlopts.Requests(policies.Items, matches)
}
