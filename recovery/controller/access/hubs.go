package access

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// HubKubeconfig returns the kubeconfig of a hub, from the namespace of the plan. With the rights of
// the controller, a plan could change the registrations of other teams.
func (a *Access) HubKubeconfig(ctx context.Context, run *v1beta1.RecoveryRun, hub v1beta1.Hub) ([]byte, error) {
	if hub.KubeConfig == nil {
		return nil, recovery.Faultf(v1beta1.ReasonHubRefused, "kubeConfig is required")
	}
	ref := hub.KubeConfig.SecretRef
	secret, err := a.Secret(ctx, run, ref.Name, "spec.hubs")
	if err != nil {
		return nil, err
	}
	const key = "value"
	if len(secret.Data[key]) == 0 {
		return nil, recovery.Faultf(v1beta1.ReasonHubRefused,
			"Secret %s/%s (spec.hubs) has no kubeconfig in key %s", run.Namespace, ref.Name, key)
	}
	return secret.Data[key], nil
}
