package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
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
)

const (
	// firstBackoff and lastBackoff limit the delay between retries after an error.
	firstBackoff = 50 * time.Millisecond
	lastBackoff  = 30 * time.Second
	// workers is how many schedules, and how many plans, are reconciled at the same time.
	workers = 16
)

// Options configures the controller.
type Options struct {
	// Clock defaults to the machine's clock.
	Clock clock.PassiveClock
	// ClusterUID returns the UID of the Cluster of a plan, no matter who created it; empty if there is none.
	ClusterUID func(ctx context.Context, plan *v1beta1.RecoveryPlan) (types.UID, error)
	// Elsewhere returns why another plan's cluster is active instead of this one's; empty when it
	// is not. It is called before a rebuild, and nil without failovers.
	Elsewhere func(ctx context.Context, plan *v1beta1.RecoveryPlan) (string, error)
	// InUse returns how the cluster of a plan is used; empty when it is not.
	InUse func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error)
	// MaxActive is the controller's limit for concurrent runs; 0 for none.
	MaxActive int
	// System is the controller's own namespace. Its holds can apply to all namespaces. Empty for none.
	System string
	// Access is the connection to the management cluster for writes and for calendars. The default
	// is the manager's connection.
	Access *rest.Config
}

// SetupWithManager adds the controllers of schedules and their plans to a manager. The manager's scheme must contain the
// Refloat API.
func SetupWithManager(mgr ctrl.Manager, o Options) error {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if err := indexes(mgr.GetFieldIndexer()); err != nil {
		return err
	}
	writer, err := ctrlopts.Cached(mgr, o.Access)
	if err != nil {
		return err
	}
	reader, err := ctrlopts.Direct(mgr, o.Access)
	if err != nil {
		return err
	}
	records, err := ctrlopts.Direct(mgr, nil)
	if err != nil {
		return err
	}
	ofSchedules, ofPlans := &ctrlopts.Trigger{}, &ctrlopts.Trigger{}
	r := newReconciler(writer, reader, records, mgr.GetEventRecorder("refloat-schedules"), o, ofSchedules.Wake, ofPlans.Wake)
	cached := mgr.GetCache()
	w := wakes{cached: cached, system: o.System}
	scheduled := ctrl.NewControllerManagedBy(mgr).
		Named("recoveryschedule").
		For(&v1beta1.RecoverySchedule{}, ctrlopts.Edited).
		Watches(&v1beta1.RecoveryPlan{}, gathered(cached, w.schedulesOfPlan), builder.WithPredicates(planEdited)).
		Watches(&v1beta1.ClusterRecord{}, gathered(cached, schedulesOfRecord), builder.WithPredicates(statusChanged)).
		Watches(&v1beta1.Hold{}, gathered(cached, w.schedulesOfHold)).
		WatchesRawSource(ofSchedules).
		WithOptions(ctrlopts.New(workers, firstBackoff, lastBackoff))
	planned := ctrl.NewControllerManagedBy(mgr).
		Named("scheduledplan").
		For(&v1beta1.RecoveryPlan{}, builder.WithPredicates(predicate.Or(planEdited, newVerdict))).
		Watches(&v1beta1.ClusterRecord{}, handler.EnqueueRequestsFromMapFunc(w.plansOfRecord), builder.WithPredicates(statusChanged)).
		Watches(&v1beta1.RecoveryRun{}, handler.EnqueueRequestsFromMapFunc(plansOfRun), builder.WithPredicates(runMoved)).
		Watches(&v1beta1.Hold{}, handler.EnqueueRequestsFromMapFunc(w.plansOfHold)).
		WatchesRawSource(ofPlans).
		WithOptions(ctrlopts.New(workers, firstBackoff, lastBackoff))
	return errors.Join(
		scheduled.Complete(reconcile.Func(r.ReconcileSchedule)),
		planned.Complete(reconcile.Func(r.ReconcilePlan)),
		mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
			watchClock(ctx, o.Clock, r.wakeAll)
			return nil
		})),
	)
}

// wakeAll triggers all schedules and their plans.
func (r *Reconciler) wakeAll() {
	r.rosters.Range(func(key, stored any) bool {
		schedule := key.(client.ObjectKey)
		r.wakeSchedule(schedule)
		for name := range stored.(*roster).places {
			r.wakePlan(client.ObjectKey{Namespace: schedule.Namespace, Name: name})
		}
		return true
	})
}

func newReconciler(
	c client.Client,
	reader client.Reader,
	records client.Client,
	recorder events.EventRecorder,
	o Options,
	wakeSchedule, wakePlan func(client.ObjectKey),
) *Reconciler {
	r := &Reconciler{
		Options: o, Client: c, Reader: reader, Records: records, Recorder: recorder, wakeSchedule: wakeSchedule, wakePlan: wakePlan,
		skews:     skews{of: map[client.ObjectKey]map[string]string{}},
		calendars: newFetched(download, o.Clock.Now, wakeSchedule),
	}
	if o.InUse != nil {
		r.looks = newLooks(o.InUse, o.Clock.Now, wakePlan)
	}
	return r
}

// indexes adds indexes to the cache: by plan, and for plans by cluster.
func indexes(indexer client.FieldIndexer) error {
	return cmp.Or(
		index(indexer, &v1beta1.RecoveryRun{}, indexPlan, plansOf),
		index(indexer, &v1beta1.Hold{}, indexPlan, func(h *v1beta1.Hold) []string { return planOrAny(h.Spec.PlanRef) }),
		index(indexer, &v1beta1.RecoverySchedule{}, indexPlan, func(s *v1beta1.RecoverySchedule) []string {
			return planOrAny(s.Spec.PlanRef)
		}),
		index(indexer, &v1beta1.RecoveryPlan{}, indexPlan, func(p *v1beta1.RecoveryPlan) []string { return []string{p.Name} }),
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
