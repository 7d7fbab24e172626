package shard

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
)

// Assigner gives each plan without a shard the one with the fewest plans. It never moves a plan whose shard exists.
type Assigner struct {
	// Client reads all plans from a cache.
	Client client.Client
	Role   Role
	// given has the shards that the cache may not show yet. There is one worker, so it needs no lock.
	given map[types.UID]int
}

// SetupWithManager adds the controller to a manager.
func (a *Assigner) SetupWithManager(mgr ctrl.Manager) error {
	unassigned := predicate.NewPredicateFuncs(func(o client.Object) bool { return !a.Role.Has(Of(o)) })
	return ctrl.NewControllerManagedBy(mgr).Named("shard").
		For(&v1beta1.RecoveryPlan{}, builder.WithPredicates(unassigned)).
		WithOptions(ctrlopts.New(1, 100*time.Millisecond, 30*time.Second)).
		Complete(a)
}

// Reconcile implements reconcile.Reconciler.
func (a *Assigner) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	plan := &v1beta1.RecoveryPlan{}
	if err := a.Client.Get(ctx, request.NamespacedName, plan); err != nil || a.Role.Has(Of(plan)) {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	all := &v1beta1.RecoveryPlanList{}
	if err := a.Client.List(ctx, all, client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("list the plans: %w", err)
	}
	chosen := a.emptiest(all.Items, plan.UID)
	labeled := plan.DeepCopy()
	metav1.SetMetaDataLabel(&labeled.ObjectMeta, keys.LabelShard, strconv.Itoa(chosen))
	patch := client.MergeFromWithOptions(plan, client.MergeFromWithOptimisticLock{})
	if err := a.Client.Patch(ctx, labeled, patch); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("set the label %s of plan %s: %w", keys.LabelShard, request, err)
	}
	a.given[plan.UID] = chosen
	return ctrl.Result{}, nil
}

// emptiest returns the shard with the fewest plans besides one.
func (a *Assigner) emptiest(plans []v1beta1.RecoveryPlan, besides types.UID) int {
	counts, unseen := make([]int, a.Role.Shards), map[types.UID]int{}
	for i := range plans {
		plan := &plans[i]
		if given, known := a.given[plan.UID]; a.Role.Has(Of(plan)) {
			counts[number(Of(plan))]++
		} else if known && plan.UID != besides {
			counts[given]++
			unseen[plan.UID] = given
		}
	}
	a.given = unseen
	return slices.Index(counts, slices.Min(counts))
}
