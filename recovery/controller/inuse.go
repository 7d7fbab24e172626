package controller

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/teardown/inuse"
)

// InUse returns who uses the cluster of a plan, in one sentence; empty if it is not in use or does
// not exist.
type InUse func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error)

// NewInUse returns an InUse that reads clusters with the same access as runs before a teardown.
func NewInUse(mgr ctrl.Manager, o Options) (InUse, error) {
	a, err := accessOf(mgr, o)
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error) {
		return inUse(ctx, a, plan, policy)
	}, nil
}

// accessOf returns the access of runs, for other controllers that read clusters.
func accessOf(mgr ctrl.Manager, o Options) (*access.Access, error) {
	clusters, err := NewClusters(mgr, o)
	if err != nil {
		return nil, err
	}
	a := access.New(mgr.GetClient(), mgr.GetAPIReader(), clusters)
	a.AssumeRole = clusters.Workloads().AssumeRoleWith
	return a, nil
}

func inUse(ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan, policy v1beta1.InUsePolicy) (string, error) {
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
