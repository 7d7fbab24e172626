package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// ErrNothingToLose means that there is no cluster.
var ErrNothingToLose = errors.New("does not exist, so there is nothing to lose")

// PlanLoss is what would be lost with a plan's cluster now.
type PlanLoss struct {
	*loss.Preview
	Plan *v1beta1.RecoveryPlan
	// Rendered are the manifests that the plan refers to now.
	Rendered *engine.Rendered
	// ClusterUID identifies the Cluster that was read.
	ClusterUID types.UID
}

// PreviewLoss compares the plan's live cluster with the manifests that the plan refers to now. It
// changes nothing. An error means that the losses are unknown.
func PreviewLoss(ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan) (*PlanLoss, error) {
	return withoutStore(a, e).lossOfPlan(ctx, plan, nil)
}

func withoutStore(a *access.Access, e engine.Engine) *Checker {
	return &Checker{Access: a, Engine: e, Renderer: &rendering.Renderer{Access: a, Engine: e}}
}

// Living reads the living cluster of a drill's plan. It changes nothing, and reads the commit or the recovery
// point that the drill has pinned. Without a cluster, the error is ErrNothingToLose.
func (c *Checker) Living(ctx context.Context, drill *v1beta1.RecoveryRun) (*PlanLoss, error) {
	scope := recovery.ScopeOf(drill)
	plan, err := access.RequirePlan(ctx, c.Reader, scope.Namespace, scope.Plan)
	if err != nil {
		return nil, err
	}
	// The living cluster has its own name, and no rule of a drill has changed its manifests.
	scope.Target, scope.Operation = scope.Cluster, v1beta1.OperationRebuild
	m, err := c.Renderer.RenderFrozen(ctx, scope, drill.Status.Pinned.Commit, nil)
	if err != nil {
		return nil, err
	}
	// A drill writes nothing to this cluster, not even the accounts for reading it.
	withoutAccounts := *c.Access
	withoutAccounts.AssumeRole = nil
	return withoutStore(&withoutAccounts, c.Engine).lossOfPlan(ctx, plan, m)
}

// asItRuns warns about the living cluster: what would stop its teardown, and what the next cluster may not get right. It
// reads every object, so it only does so before a night, and for a user who asks.
func asItRuns(ctx context.Context, s *Subject) (found []Finding) {
	if s.present == nil || !s.thorough() {
		return nil
	}
	living, err := s.lossOfPlan(ctx, s.plan, s.Manifests)
	if err != nil {
		return warning("it is unknown what would be lost with the cluster: "+err.Error(), "")
	}
	if !living.Clean() {
		found = warning(teardown.WouldLose(living.Preview, s.scope().Cluster),
			"that stops a teardown. Commit what you need, or set spec.teardown.disposable")
	}
	for _, risk := range living.Risks {
		found = append(found, Finding{Check: "Running", Severity: Warning, Message: risk})
	}
	return found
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
	return &PlanLoss{Preview: found.Preview, Plan: plan, Rendered: m.Rendered, ClusterUID: obs.UID}, nil
}
