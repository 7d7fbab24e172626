package check

import (
	"context"
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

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

// LossOptions are the parameters of PreviewPlan.
type LossOptions struct {
	Engine engine.Engine
	// Namespace and Plan name the cluster.
	Namespace, Plan string
}

// PlanLoss is what would be lost with a plan's cluster now.
type PlanLoss struct {
	*loss.Preview
	Plan *v1beta1.RecoveryPlan
	// Rendered are the manifests that the plan refers to now.
	Rendered *engine.Rendered
}

// PreviewPlan compares the plan's live cluster with the manifests that the plan refers to now. It
// changes nothing. An error means that the losses are unknown.
func PreviewPlan(ctx context.Context, c client.Client, o LossOptions) (*PlanLoss, error) {
	plan, err := access.RequirePlan(ctx, c, o.Namespace, o.Plan)
	if err != nil {
		return nil, err
	}
	return PreviewLoss(ctx, access.ForUser(c, ""), o.Engine, plan)
}

// PreviewLoss is PreviewPlan with any access.
func PreviewLoss(ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan) (*PlanLoss, error) {
	r := &Checker{Access: a, Engine: e, Renderer: &rendering.Renderer{Keeper: point.Keeper{Access: a}, Engine: e}}
	_, obs, err := r.ObservePlan(ctx, plan)
	if err != nil {
		return nil, err
	}
	if !obs.Exists {
		return nil, fmt.Errorf("Cluster %s %w", obs.Incarnation, ErrNothingToLose)
	}
	scope := recovery.PlanScope(plan)
	m, err := r.Renderer.Render(ctx, scope, "")
	if err != nil {
		return nil, err
	}
	previous := &v1beta1.Incarnation{Name: obs.Name, UID: obs.UID, KubeSystemUID: obs.KubeSystemUID}
	found, err := r.findLoss(ctx, scope, previous, m, data.Successor{Plan: m.Rendered.Data})
	if err != nil {
		return nil, err
	}
	if found.Preview == nil {
		if found.Unreadable == "" {
			found.Unreadable = "it never started"
		}
		return nil, fmt.Errorf("Cluster %s: %s", obs.Incarnation, found.Unreadable)
	}
	return &PlanLoss{Preview: found.Preview, Plan: plan, Rendered: m.Rendered}, nil
}
