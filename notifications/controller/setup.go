package controller

import (
	"context"
	"slices"
	"time"

	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/notifications"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
)

const (
	// workers is how many receivers can be slow without a delay for the others.
	workers = 16
	// workersPerNamespace keeps the slow receivers of one tenant from occupying all workers.
	workersPerNamespace = 4
	// gather is how long changes are collected, so that those of one moment share a message.
	gather = time.Second
	// gatherOutages is shorter, because with the interval of the probes it is the delay of a page.
	gatherOutages = 200 * time.Millisecond
	// firstBackoff and lastBackoff limit the delay after an error of the API server.
	firstBackoff = 200 * time.Millisecond
	lastBackoff  = 30 * time.Second
)

// SetupWithManager adds the controller of Notifiers to a manager. page is the address of the web page; empty for none.
func SetupWithManager(mgr ctrl.Manager, wall clock.PassiveClock, page string) error {
	all := notifiersOfNamespace(mgr.GetCache())
	return ctrl.NewControllerManagedBy(mgr).
		Named("notifier").
		For(&v1beta1.Notifier{}, builder.WithPredicates(predicate.Or[client.Object](
			predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{},
		))).
		Watches(&v1beta1.RecoveryPlan{}, all, builder.WithPredicates(predicate.Or[client.Object](
			predicate.LabelChangedPredicate{}, predicate.Funcs{UpdateFunc: ctrlopts.Updates(planChanged)},
		))).
		Watches(&v1beta1.RecoveryRun{}, all, builder.WithPredicates(predicate.Funcs{UpdateFunc: ctrlopts.Updates(runChanged)})).
		Watches(&v1beta1.RecoverySchedule{}, all, ctrlopts.Edited).
		Watches(&v1beta1.ClusterRecord{}, all, builder.WithPredicates(predicate.Funcs{UpdateFunc: ctrlopts.Updates(recordChanged)})).
		Watches(&v1beta1.FailoverPolicy{}, all).
		WithOptions(ctrlopts.New(workers, firstBackoff, lastBackoff)).
		Complete(&Reconciler{Client: mgr.GetClient(), Reader: mgr.GetAPIReader(), Clock: wall, Page: page})
}

// runChanged reports whether an update can change the events of a run. Most updates are progress.
func runChanged(was, is *v1beta1.RecoveryRun) bool {
	return !was.Status.FinishedAt.Equal(is.Status.FinishedAt) ||
		recovery.AwaitedDigest(was) != recovery.AwaitedDigest(is) ||
		!notifications.Due(was).Equal(notifications.Due(is)) ||
		fromPoint(was) != fromPoint(is)
}

func fromPoint(run *v1beta1.RecoveryRun) bool {
	return run.Status.Pinned != nil && run.Status.Pinned.Point != ""
}

// planChanged reports whether an update changes the events of a plan.
func planChanged(was, is *v1beta1.RecoveryPlan) bool {
	return !slices.Equal(notifications.OfPlan(was), notifications.OfPlan(is))
}

// recordChanged reports whether a schedule has announced a teardown or missed a time.
func recordChanged(was, is *v1beta1.ClusterRecord) bool {
	news := func(record *v1beta1.ClusterRecord) (times []string) {
		for _, entry := range record.Status.Schedules {
			times = append(times, entry.Notified)
			for _, t := range entry.Transitions {
				if t.Outcome == v1beta1.OutcomeMissed {
					times = append(times, t.Nominal)
				}
			}
		}
		return times
	}
	return !slices.Equal(news(was), news(is))
}

// notifiersOfNamespace returns a handler that queues all Notifiers in the namespace of an object.
func notifiersOfNamespace(cache client.Reader) handler.EventHandler {
	return ctrlopts.OnChange(func(ctx context.Context, o client.Object, q ctrlopts.Queue) {
		list := &v1beta1.NotifierList{}
		ctrlopts.ListCached(ctx, cache, list, client.InNamespace(o.GetNamespace()))
		delay := gather
		if policy, ok := o.(*v1beta1.FailoverPolicy); ok && detect.Unresolved(policy) != nil {
			delay = gatherOutages
		}
		for i := range list.Items {
			q.AddAfter(ctrl.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])}, delay)
		}
	})
}
