package controller

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/teardown/inuse"
)

// NewAccess returns the access of runs, for other controllers that read clusters.
func NewAccess(mgr ctrl.Manager, o Options) (*access.Access, error) {
	clusters, err := NewClusters(mgr, o)
	if err != nil {
		return nil, err
	}
	a := access.New(mgr.GetClient(), mgr.GetAPIReader(), clusters)
	a.AssumeRole = clusters.Workloads().AssumeRoleWith
	return a, nil
}

// InUse returns who uses the cluster of a plan, in one sentence; empty if it is not in use or does not exist.
func InUse(ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error) {
	config, _, err := a.Live(ctx, plan)
	if err != nil || config == nil {
		return "", err
	}
	cluster, err := inuse.Open(a.ReadOnly(ctx, config))
	if err != nil {
		return "", err
	}
	return inuse.Find(ctx, cluster, policy, a.Clock.Now())
}
