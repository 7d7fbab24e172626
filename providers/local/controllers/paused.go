package controllers

import (
	"context"
	"errors"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/patch"
	"sigs.k8s.io/cluster-api/util/paused"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// unlessPaused calls change, and writes what that has changed in the object. conditions are those that the caller owns.
func unlessPaused(
	ctx context.Context, c client.Client, cluster *clusterv1.Cluster, o paused.ConditionSetter, conditions []string,
	change func() (reconcile.Result, error),
) (result reconcile.Result, err error) {
	if stop, requeue, err := paused.EnsurePausedCondition(ctx, c, cluster, o); err != nil || stop || requeue {
		return result, err
	}
	helper, err := patch.NewHelper(o, c)
	if err != nil {
		return result, fmt.Errorf("prepare the update of %s: %w", o.GetName(), err)
	}
	result, err = change()
	owned := patch.WithOwnedConditions{Conditions: append(conditions, clusterv1.PausedCondition)}
	return result, errors.Join(err, helper.Patch(ctx, o, patch.WithStatusObservedGeneration{}, owned))
}
