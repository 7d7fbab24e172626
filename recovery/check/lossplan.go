package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// ErrNothingToLose means that there is no cluster.
var ErrNothingToLose = errors.New("does not exist, so there is nothing to lose")

// PlanLoss is what would be lost with a plan's cluster now.
type PlanLoss struct {
	*loss.Preview
	Plan *v1beta1.RecoveryPlan
	// Rendered are the manifests that the plan refers to now.
	Rendered *engine.Rendered
}

// PreviewLoss compares the plan's live cluster with the manifests that the plan refers to now. It
// changes nothing. An error means that the losses are unknown.
func PreviewLoss(ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan) (*PlanLoss, error) {
	r := &Checker{Access: a, Engine: e, Renderer: &rendering.Renderer{Keeper: point.Keeper{Access: a}, Engine: e}}
	return r.lossOfPlan(ctx, plan, nil)
}

// lossOfPlan compares the live cluster of a plan with manifests. If m is nil, it renders the newest commit.
func (c *Checker) lossOfPlan(ctx context.Context, plan *v1beta1.RecoveryPlan, m *rendering.Result) (*PlanLoss, error) {
	_, obs, err := c.ObservePlan(ctx, plan)
	if err != nil {
		return nil, err
	}
	if !obs.Exists {
		return nil, fmt.Errorf("Cluster %s %w", obs.Incarnation, ErrNothingToLose)
	}
	scope := recovery.PlanScope(plan)
	if m == nil {
		if m, err = c.Renderer.Render(ctx, scope, ""); err != nil {
			return nil, err
		}
	}
	previous := &v1beta1.Incarnation{Name: obs.Name, UID: obs.UID, KubeSystemUID: obs.KubeSystemUID}
	found, err := c.findLoss(ctx, scope, previous, m, data.Successor{Plan: m.Rendered.Data})
	if err != nil {
		return nil, err
	}
	if found.Preview == nil {
		return nil, fmt.Errorf("Cluster %s: %s", obs.Incarnation, cmp.Or(found.Unreadable, "it never started"))
	}
	return &PlanLoss{Preview: found.Preview, Plan: plan, Rendered: m.Rendered}, nil
}
