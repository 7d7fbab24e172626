package access

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// ClustersOf returns access to the management cluster of one of the scope's clusters, after a check that
// it is the pinned one. Call it again before each use.
func (a *Access) ClustersOf(ctx context.Context, scope recovery.Scope, cluster string) (*capi.Clusters, error) {
	side := scope.SideOf(cluster)
	named, pinned := side.Spec.Cluster.ManagementClusterSecretRef, side.ManagementUID
	if named != nil && pinned == "" && scope.Checked {
		return nil, &capi.NotReadyError{Reason: v1beta1.ReasonManagementSilent, Message: fmt.Sprintf(
			"its management cluster (Secret %s) did not answer when the run started, so its identity is unknown", named.Name)}
	}
	clusters, _, err := a.Managements.Find(ctx, management.Place{Namespace: scope.Namespace, Named: named, UID: pinned})
	if err != nil {
		return nil, err
	}
	clusters = clusters.For(side.Plan)
	clusters.LowPriority = scope.Intent.By == recovery.BySchedule
	return clusters, nil
}

// Observe reads a cluster that the run works on, without a cache. It also returns the access to its
// management cluster.
func (a *Access) Observe(ctx context.Context, scope recovery.Scope, cluster string) (*capi.Clusters, capi.Observation, error) {
	clusters, err := a.ClustersOf(ctx, scope, cluster)
	if err != nil {
		return nil, capi.Observation{}, err
	}
	obs, err := clusters.Observe(ctx, scope.Namespace, cluster)
	return clusters, obs, err
}

// ObservePlan is like Observe, for the cluster of a plan.
func (a *Access) ObservePlan(ctx context.Context, plan *v1beta1.RecoveryPlan) (*capi.Clusters, capi.Observation, error) {
	return a.Observe(ctx, recovery.PlanScope(plan), plan.Spec.Cluster.Name)
}

// Located returns the run with the identities of its management clusters, which are pinned after
// the preflight. That of a cluster that was declared dead may be dead, too.
func (a *Access) Located(ctx context.Context, run *v1beta1.RecoveryRun) (*v1beta1.RecoveryRun, error) {
	run = run.DeepCopy()
	find := func(plan v1beta1.RecoveryPlanSpec) (types.UID, error) {
		_, uid, err := a.Managements.Find(ctx, management.Place{Namespace: run.Namespace, Named: plan.Cluster.ManagementClusterSecretRef})
		return uid, err
	}
	var err error
	if run.Status.Pinned.ManagementUID, err = find(run.Status.Pinned.Plan); err != nil {
		return nil, err
	}
	f := run.Status.Failover
	if f == nil {
		return run, nil
	}
	if f.FromManagementUID, err = find(run.Status.Pinned.FromPlan); capi.Silent(err) && !recovery.IntentOf(run).Graceful() {
		err = ctx.Err()
	}
	return run, err
}

// Stamp raises the epoch on a cluster, on whichever management cluster it is.
func (a *Access) Stamp(ctx context.Context, run *v1beta1.RecoveryRun, inc *v1beta1.Incarnation, stamp capi.Stamp) error {
	clusters, err := a.ClustersOf(ctx, recovery.ScopeOf(run), inc.Name)
	if err != nil {
		return err
	}
	return clusters.Fence(ctx, Incarnation(run.Namespace, inc), stamp)
}

// NeverManagement refuses a management cluster: the one that has the run, the cluster's own, or
// that of another plan in the namespace.
func (a *Access) NeverManagement(
	ctx context.Context, clusters *capi.Clusters, namespace string, config *rest.Config, kubeSystem types.UID,
) error {
	if err := clusters.Workloads().RefuseManagement(ctx, config, kubeSystem); err != nil {
		return err
	}
	var named []v1beta1.RecoveryPlan
	page := &v1beta1.RecoveryPlanList{}
	err := a.Pages(ctx, namespace, page, func() {
		for i := range page.Items {
			if page.Items[i].Spec.Cluster.ManagementClusterSecretRef != nil {
				named = append(named, page.Items[i])
			}
		}
	}, queue.PlansElsewhere())
	if err != nil {
		return err
	}
	return a.Managements.RefuseManaging(ctx, named, config, kubeSystem)
}

// Live returns access to the plan's cluster, after a check that it is the right one; nil if there
// is none, it is being deleted or never came up.
func (a *Access) Live(ctx context.Context, plan *v1beta1.RecoveryPlan) (*rest.Config, capi.Incarnation, error) {
	clusters, obs, err := a.ObservePlan(ctx, plan)
	if err != nil || !obs.Exists || !obs.DeletingSince.IsZero() {
		return nil, capi.Incarnation{}, err
	}
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	if LacksKubeconfig(err) && !obs.Initialized {
		return nil, capi.Incarnation{}, nil // it never became a cluster
	}
	if err != nil {
		return nil, capi.Incarnation{}, err
	}
	if err := a.proven(ctx, clusters, config, obs); err != nil {
		return nil, capi.Incarnation{}, err
	}
	return config, obs.Incarnation, nil
}

// ReadOnly returns read-only access. If the cluster does not grant it, it is read with administrator
// credentials, as before a teardown.
func (a *Access) ReadOnly(ctx context.Context, admin *rest.Config) *rest.Config {
	if a.AssumeRole == nil {
		return admin
	}
	limited, err := a.AssumeRole(ctx, admin, capi.RoleVerifier)
	if err != nil {
		return admin
	}
	return limited
}

// proven refuses a management cluster. The access itself already refuses any cluster other than the
// known one. If none is known yet, proven stores the identity.
func (a *Access) proven(ctx context.Context, clusters *capi.Clusters, config *rest.Config, obs capi.Observation) error {
	health, err := clusters.Workloads().Probe(ctx, config, 0)
	if err != nil {
		return err
	}
	if err := clusters.Workloads().RefuseManagement(ctx, config, health.KubeSystemUID); err != nil {
		return err
	}
	if obs.KubeSystemUID != "" || !obs.Adopted || clusters.Destroyer == nil {
		return nil
	}
	return clusters.For("").Pin(ctx, obs.Incarnation, health.KubeSystemUID) // reading a cluster does not make it the plan's
}

// Readable returns read-only access to a cluster that is about to be deleted. If a broken cluster
// does not grant it, the credentials of Cluster API are used, and the note says so.
func (a *Access) Readable(ctx context.Context, admin *rest.Config, previous *v1beta1.Incarnation) (target engine.Target, note string) {
	target = engine.Target{Config: admin}
	if a.AssumeRole == nil || previous.KubeSystemUID == "" {
		return target, ""
	}
	reads, err := a.AssumeRole(ctx, admin, capi.RoleVerifier)
	var asks *rest.Config
	if err == nil {
		asks, err = a.AssumeRole(ctx, admin, capi.RoleApplier)
	}
	if err != nil {
		return target, fmt.Sprintf("the cluster was read with administrator rights, because the read-only role is unavailable: %v", err)
	}
	return engine.Target{Config: asks, Reads: reads}, ""
}
