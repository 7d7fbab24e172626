package access

import (
	"context"
	"errors"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Target returns access to the cluster that the run created, after a check that it is the pinned
// one. Every write repeats the check.
func (a *Access) Target(ctx context.Context, run *v1beta1.RecoveryRun, reads ...capi.Role) (engine.Target, error) {
	return a.Reach(ctx, recovery.ScopeOf(run), *run.Status.Target, capi.RoleApplier, reads...)
}

// Reach returns access to a pinned cluster with a role, and optionally another role for reads. The
// credentials of Cluster API are used only to identify the cluster and to request these roles.
func (a *Access) Reach(
	ctx context.Context, scope recovery.Scope, pinned v1beta1.Incarnation, role capi.Role, reads ...capi.Role,
) (engine.Target, error) {
	inc := Incarnation(scope.Namespace, &pinned)
	clusters, err := a.ClustersOf(ctx, scope, inc.Name)
	if err != nil {
		return engine.Target{}, err
	}
	config, err := clusters.Workloads().Connect(ctx, inc)
	if err != nil {
		return engine.Target{}, err
	}
	guard := func(ctx context.Context) error {
		health, err := clusters.Workloads().Probe(ctx, config, 0)
		if err != nil {
			return err
		}
		if pinned.KubeSystemUID == "" || health.KubeSystemUID != pinned.KubeSystemUID {
			return recovery.Faultf(v1beta1.ReasonIdentityChanged,
				"the kubeconfig of Cluster %s connects to a different cluster than before (kube-system UID %s, not %s); nothing was written",
				inc, health.KubeSystemUID, pinned.KubeSystemUID)
		}
		return nil
	}
	if err := guard(ctx); err != nil {
		return engine.Target{}, err
	}
	target := engine.Target{Config: config, Guard: guard, Simulated: pinned.Simulated}
	if a.AssumeRole == nil {
		return target, nil
	}
	for _, role := range reads {
		if target.Reads, err = a.AssumeRole(ctx, config, role); err != nil {
			return engine.Target{}, err
		}
	}
	var more []rbacv1.PolicyRule
	if role == capi.RoleDestroyer {
		if more, err = a.DrainRights(ctx, config); err != nil {
			return engine.Target{}, err
		}
	}
	if config, err = a.AssumeRole(ctx, config, role, more...); err != nil { // the guard uses it, too
		return engine.Target{}, err
	}
	target.Config = config
	return target, nil
}

// ConnectAnyway connects to a cluster that has to be deleted. Without a kubeconfig, the connection
// has no credentials, which is enough to see whether the API server answers.
func ConnectAnyway(ctx context.Context, clusters *capi.Clusters, obs capi.Observation) (*rest.Config, error) {
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	if LacksKubeconfig(err) && obs.Initialized && obs.Endpoint != "" {
		return &rest.Config{Host: "https://" + obs.Endpoint, Insecure: true}, nil
	}
	return config, err
}

// LacksKubeconfig reports whether err means that a Cluster has no kubeconfig Secret.
func LacksKubeconfig(err error) bool {
	notReady, ok := errors.AsType[*capi.NotReadyError](err)
	return ok && notReady.Reason == v1beta1.ReasonNoKubeconfig
}

// Denied reports whether a cluster answered but refused the credentials.
func Denied(err error) bool {
	var notReady *capi.NotReadyError
	return errors.As(err, &notReady) && notReady.Reason == v1beta1.ReasonDenied
}
