package controller

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/shard"
)

// stepsAside selects unfinished runs that others no longer wait for, or not for all of it.
func stepsAside(run *v1beta1.RecoveryRun) bool {
	return recovery.RecoveredAt(run) != nil || recovery.Keeping(run) || queue.WaitsOutside(run)
}

// approvedRun maps an approval to the run that it is for.
func approvedRun(_ context.Context, o client.Object) []reconcile.Request {
	approval, ok := o.(*v1beta1.RunApproval)
	if !ok {
		return nil
	}
	return []reconcile.Request{{Namespace: approval.Namespace, Name: approval.Spec.RunRef.Name}}
}

// gaveWay selects runs that ended, step aside, are being deleted or are gone, for which others may have waited.
// At its start, a controller checks every unfinished run anyway.
var gaveWay = predicate.Funcs{
	CreateFunc: ctrlopts.NotOnCreate,
	UpdateFunc: ctrlopts.Updates(func(was, is *v1beta1.RecoveryRun) bool {
		if !queue.HasWork(was) {
			return false
		}
		ended := !queue.HasWork(is) || was.Finished() != is.Finished()
		return ended || is.DeletionTimestamp != nil || stepsAside(was) != stepsAside(is)
	}),
	DeleteFunc: func(e event.DeleteEvent) bool { return queue.HasWork(e.Object) },
}

// wakes finds the runs that an event concerns. Its methods that take an object are of the type handler.MapFunc.
type wakes struct {
	cached    client.Reader
	role      shard.Role
	maxActive int
}

// waitingBehind maps a run that ended to those that may wait for its lock or its place.
func (w wakes) waitingBehind(ctx context.Context, o client.Object) []reconcile.Request {
	all := &v1beta1.RecoveryRunList{}
	ctrlopts.ListCached(ctx, w.cached, all, queue.Unfinished())
	var requests []reconcile.Request
	for _, other := range queue.Next(all.Items, w.maxActive) {
		if other.UID != o.GetUID() {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(other)})
		}
	}
	return requests
}

// drillsInTheWay maps a run to the drills that have to yield to it.
func (w wakes) drillsInTheWay(ctx context.Context, o client.Object) []reconcile.Request {
	run, ok := o.(*v1beta1.RecoveryRun)
	if !ok || run.Finished() || run.IsDrill() {
		return nil
	}
	return w.runsAmong(ctx, run.Namespace, queue.Of(v1beta1.OperationDrill), func(other *v1beta1.RecoveryRun) bool {
		running := other.Status.StartedAt != nil && !other.Finished()
		return running && drill.MoreUrgent(other, []v1beta1.RecoveryRun{*run}, access.ClusterOf(ctx, w.cached, run.Namespace)) != ""
	})
}

// waitingForTurn maps a changed or deleted budget to the runs that wait for slots. Slots that other
// runs free are found by polling.
func (w wakes) waitingForTurn(ctx context.Context, o client.Object) []reconcile.Request {
	return w.runsWhere(ctx, o.GetNamespace(), recovery.WaitsForSlot)
}

// workingOn maps a Cluster to the run that marked it, and to runs that work on a cluster of that
// name.
func (w wakes) workingOn(ctx context.Context, o client.Object) []reconcile.Request {
	stamp := types.UID(o.GetAnnotations()[keys.AnnotationRun])
	return w.runsAmong(ctx, o.GetNamespace(), queue.UnderWay(), func(run *v1beta1.RecoveryRun) bool {
		if !w.role.CarriesOut(run) {
			return false
		}
		s := run.Status
		return run.UID == stamp || s.Target != nil && s.Target.Name == o.GetName() || s.Previous != nil && s.Previous.Name == o.GetName()
	})
}

// awaitedBy maps an object to the finished runs whose result it may have recorded, or no longer needs.
func (w wakes) awaitedBy(ctx context.Context, o client.Object) []reconcile.Request {
	_, isRecord := o.(*v1beta1.ClusterRecord)
	return w.runsAmong(ctx, o.GetNamespace(), queue.Finalizing(), func(run *v1beta1.RecoveryRun) bool {
		cluster := access.ClusterOf(ctx, w.cached, run.Namespace)(run.Spec.PlanRef.Name) // empty if the plan has left this shard
		return !isRecord || cluster == o.GetName() || cluster == ""
	})
}

func (w wakes) runsWhere(ctx context.Context, namespace string, matches func(*v1beta1.RecoveryRun) bool) []reconcile.Request {
	return w.runsAmong(ctx, namespace, queue.Unfinished(), matches)
}

func (w wakes) runsAmong(
	ctx context.Context,
	namespace string,
	selected client.ListOption,
	matches func(*v1beta1.RecoveryRun) bool,
) []reconcile.Request {
	all := &v1beta1.RecoveryRunList{}
	ctrlopts.ListCached(ctx, w.cached, all, client.InNamespace(namespace), selected)
	return ctrlopts.Requests(all.Items, matches)
}

// editedOrGone selects objects that were changed or deleted. New ones do not matter: at its
// start, a controller checks every unfinished run anyway.
var editedOrGone = predicate.And(
	predicate.GenerationChangedPredicate{},
	predicate.Funcs{CreateFunc: ctrlopts.NotOnCreate},
)

// newlyMarked selects plans that distrust more than before.
var newlyMarked = predicate.Funcs{
	CreateFunc: ctrlopts.NotOnCreate,
	UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.RecoveryPlan) bool {
		return after.Status.Compromise != nil && !after.CompromisedSince().Equal(before.CompromisedSince())
	}),
}

// requestedBy maps a changed or deleted schedule to its runs that have not started.
func (w wakes) requestedBy(ctx context.Context, o client.Object) []reconcile.Request {
	return w.runsWhere(ctx, o.GetNamespace(), func(run *v1beta1.RecoveryRun) bool {
		by := run.Spec.Schedule
		return by != nil && by.Name == o.GetName() && run.Status.StartedAt == nil && !run.Finished()
	})
}

// stoppedBy maps a plan to the runs that wait for another plan, because it may have another spec.after now. If it is
// compromised, it also maps to the runs that have started in its namespace. Their drain or their waves would continue
// until something else wakes them.
func (w wakes) stoppedBy(ctx context.Context, o client.Object) []reconcile.Request {
	plan, ok := o.(*v1beta1.RecoveryPlan)
	return w.runsWhere(ctx, o.GetNamespace(), func(run *v1beta1.RecoveryRun) bool {
		return queue.WaitsOutside(run) || ok && plan.Status.Compromise != nil && run.Status.StartedAt != nil
	})
}

// waitingForShard maps a plan whose labels have changed to its runs that have not started.
func (w wakes) waitingForShard(ctx context.Context, o client.Object) []reconcile.Request {
	return w.runsAmong(ctx, o.GetNamespace(), queue.OfPlan(o.GetName()), func(run *v1beta1.RecoveryRun) bool {
		return run.Status.StartedAt == nil && !run.Finished()
	})
}
