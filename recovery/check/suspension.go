package check

import (
	"cmp"
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// headLimit limits the request to each remote. It is short, because a run from a recovery point does not need Git.
const headLimit = 3 * time.Second

// head returns the commit that the plan of a run refers to; empty if no remote tells.
func (c *Checker) head(ctx context.Context, scope recovery.Scope) string {
	plan := scope.Spec
	credentials, err := c.Source(ctx, scope, plan.Source)
	if err != nil {
		return ""
	}
	answers, _ := c.Engine.Probe(ctx, engine.RequestFor(plan, scope.Namespace, plan.Cluster.Name, "", credentials), headLimit)
	for _, answer := range answers {
		if answer.Err == nil {
			return cmp.Or(answer.Tip, plan.Source.Ref.Commit)
		}
	}
	return ""
}

// likeStandby returns the suspension that a standby has, and the manifests with it. A failover applies nothing to a
// standby, so it neither suspends nor releases one.
func likeStandby(ctx context.Context, s *Subject) (*v1beta1.GitOpsSuspension, *rendering.Result, error) {
	run := s.run
	planned := run.Status.Pinned.Suspension
	if recovery.AfterAttack(run) { // a standby that follows Git must not match
		return planned, s.Manifests, nil
	}
	plan, err := s.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if err != nil {
		return nil, nil, err
	}
	known, err := s.ClusterRecord(ctx, run.Namespace, s.Target.Name)
	if err != nil {
		return nil, nil, err
	}
	var has *v1beta1.GitOpsSuspension
	if suspended := recovery.Suspended(plan, known.IncarnationOf(s.Target.UID)); suspended != nil {
		has = &suspended.GitOpsSuspension
	}
	if (has == nil) == (planned == nil) {
		return has, s.Manifests, nil
	}
	drops := has == nil && s.Manifests.Suspends(s.scope())
	if drops {
		if err := notLeftByFailover(ctx, s); err != nil {
			return nil, nil, err
		}
	}
	scope := s.Manifests.Pin(s.scope())
	scope.Suspension = has
	m, err := s.Renderer.With(s.point).RenderFrozen(ctx, scope, s.Manifests.Rendered.Commit, s.Manifests.Rendered.Frozen)
	if err == nil && drops {
		const follows = "GitOps is not suspended in the standby, which was running before. Revert the commit that the run passed over"
		m.Rendered.Warn(follows)
	}
	return has, m, err
}

// notLeftByFailover returns a Fault if the run can continue a failed failover on the cluster. That suspends GitOps, which
// is needed even if the cluster matches: it may follow the commit that failed.
func notLeftByFailover(ctx context.Context, s *Subject) error {
	pending, uid, err := unfinishedFailover(ctx, s)
	if err != nil || uid == "" {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonStandbyDiffers, "GitOps is not suspended in the cluster that run %s left", pending.Run.Name)
}
