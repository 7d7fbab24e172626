package engine

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery"
)

// LossSettings configures Loss.
type LossSettings struct {
	Rules loss.Rules
	// Expected are objects that runs write.
	Expected []manifests.ID
	// Inventory is that of the new cluster; nil if there is none.
	Inventory *verify.Inventory
	// ClusterID is the required UID of the kube-system namespace; empty for any.
	ClusterID types.UID
	// Save also returns the objects for a snapshot.
	Save bool
}

// Loss implements Engine.
func (e *engine) Loss(ctx context.Context, rendered *Rendered, target Target, settings LossSettings) (*loss.Preview, error) {
	p, err := loss.Inspect(ctx, rendered.State, loss.Options{
		Config:       cmp.Or(target.Reads, target.Config),
		Ask:          target.Config,
		Expected:     settings.Expected,
		Clock:        e.Clock,
		Log:          e.Log,
		Rules:        settings.Rules,
		Save:         settings.Save,
		Simulated:    target.Simulated,
		Inventory:    settings.Inventory,
		Confidential: rendered.Confidential,
		Makers:       rendered.Makers,
	})
	if err != nil {
		return nil, err
	}
	if want := string(settings.ClusterID); want != "" && p.ClusterID != want {
		return nil, recovery.Faultf(v1beta1.ReasonIdentityChanged,
			"the kubeconfig connects to a different cluster than before (kube-system UID %s, not %s)", p.ClusterID, want)
	}
	return p, nil
}
