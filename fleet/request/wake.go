package request

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// Wake starts the cluster of a plan if it is down. It returns the run that does this, and reports
// whether it created the run. The run is nil if the cluster is already running. point is nil for Git.
func Wake(
	ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, reason string, point *v1beta1.PointSelector,
) (run *v1beta1.RecoveryRun, created bool, err error) {
	if run := Underway(ctx, c, plan, v1beta1.OperationRebuild); run != nil {
		return run, false, nil
	}
	if cluster, _ := clusterOf(ctx, c, plan); cluster != nil && cluster.DeletionTimestamp == nil {
		record, err := RecordOf(ctx, c, plan)
		if failed := record.FailedCommit; failed != nil && failed.ClusterUID == cluster.UID {
			return nil, false, RefusedError(fmt.Sprintf("cluster %s exists, but run %s could not bring it up. "+
				"Check it with refloat verify %s, or replace it: refloat rebuild %[3]s --last-verified",
				cluster.Name, failed.Run, plan.Name))
		}
		return nil, false, err
	}
	spec := v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild, Reason: reason, Point: point}
	run, err = Run(ctx, c, plan, "wake", spec)
	return run, err == nil, err
}

// Down reports whether the cluster of a plan is known not to exist, and no rebuild is creating it.
func Down(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) bool {
	cluster, known := clusterOf(ctx, c, plan)
	return known && cluster == nil && Underway(ctx, c, plan, v1beta1.OperationRebuild) == nil
}

// Exists reports whether the cluster of a plan exists; nil if that is unknown.
func Exists(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) *bool {
	if cluster, known := clusterOf(ctx, c, plan); known {
		return new(cluster != nil)
	}
	return nil
}

// Expect returns what a run needs to delete or fence the present cluster of a plan. Call it before the user confirms, so
// that the consent is for this cluster. If the Cluster cannot be read, the UID is the last one that the controller saw.
func Expect(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) (v1beta1.Expectation, error) {
	expect := v1beta1.Expectation{Cluster: plan.Spec.Cluster.Name}
	if cluster, known := clusterOf(ctx, c, plan); known {
		if cluster != nil {
			expect.ClusterUID = cluster.UID
		}
		return expect, nil
	}
	record, err := RecordOf(ctx, c, plan)
	expect.ClusterUID = record.Incarnation.UID
	return expect, err
}

// RecordOf reads the ClusterRecord of a plan's cluster. It is empty if there is none.
func RecordOf(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) (v1beta1.ClusterRecordSpec, error) {
	return (&access.Access{Reader: c}).ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name)
}

// clusterOf returns the Cluster of a plan; nil if there is none. This is unknown if the user cannot
// read it, or if it is on another management cluster. The run checks it then.
func clusterOf(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) (cluster *clusterv1.Cluster, known bool) {
	if plan.Spec.Cluster.ManagementClusterSecretRef != nil {
		return nil, false
	}
	cluster = &clusterv1.Cluster{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, cluster); err != nil {
		return nil, apierrors.IsNotFound(err)
	}
	return cluster, true
}
