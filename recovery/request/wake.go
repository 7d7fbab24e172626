package request

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// Wake starts the cluster of a plan if it is down. It returns the run that does this, and reports
// whether it created the run. The run is nil if the cluster is already running.
func Wake(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, reason string) (run *v1alpha1.RecoveryRun, created bool, err error) {
	if run := Underway(ctx, c, plan, v1alpha1.OperationRebuild); run != nil {
		return run, false, nil
	}
	if exists(ctx, c, plan) {
		return nil, false, nil
	}
	run, err = Run(ctx, c, plan, "wake", v1alpha1.RecoveryRunSpec{Operation: v1alpha1.OperationRebuild, Reason: reason, KeepExisting: true})
	return run, err == nil, err
}

// exists reports whether the cluster of the plan exists. It only avoids useless runs: if the user
// cannot read clusters, the run checks it.
func exists(ctx context.Context, c client.Reader, plan *v1alpha1.RecoveryPlan) bool {
	cluster := &clusterv1.Cluster{}
	err := c.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, cluster)
	return err == nil && cluster.DeletionTimestamp == nil
}
