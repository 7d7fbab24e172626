package check

import (
	"context"
	"errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// findBlockers makes the checks of the commit, as refloat check does. Their blockers do not end the run yet.
func findBlockers(ctx context.Context, s *Subject) []Finding {
	run := s.run
	intent := recovery.IntentOf(run)
	plan, err := s.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if err != nil {
		return failure(err)
	}
	if plan == nil {
		return refusal(v1beta1.ReasonPlanNotFound,
			"plan %s was deleted during the preflight; nothing else was deleted. Create the plan, then start another run",
			recovery.IncomingSide(run).Plan)
	}
	s.plan, s.now = plan, s.Clock.Now()
	s.registries = forRun(run, s.Previous)
	s.deletes = intent.Deletes() && s.Previous.HasCluster()
	s.unsteady = verdict.FoundUnsteady(plan, s.Manifests.Rendered.Commit)
	findings := s.all(ctx, commits)
	if ctx.Err() != nil {
		return failure(ctx.Err())
	}
	// A user who says that the cluster is dead cannot wait for a helper that may never come.
	// A policy can be wrong about a silent cluster.
	waits := intent.Graceful() || run.Spec.Proposal != nil && s.deletes
	for _, f := range findings {
		_, unavailable := errors.AsType[*helper.UnavailableError](f.err)
		if unavailable && waits {
			return []Finding{f} // the preflight tries again
		}
	}
	var v verdict.Verdict
	addTo(&v, findings)
	s.Blockers = v.Blocking()
	s.neverUp = s.leftBy(s.failed)
	return nil
}

// leftBy reports whether the previous cluster is still as a failed run left it. Once Git has changed, it may have
// been fixed, so that blockers count again.
func (s *Subject) leftBy(failed *v1beta1.FailedCommit) bool {
	if failed == nil || s.Previous == nil || failed.ClusterUID == "" {
		return false
	}
	return failed.ClusterUID == s.Previous.UID && failed.Has(s.Manifests.Rendered.Commit, s.Manifests.Rendered.RebuildDigest)
}

func deniedAgain(err error) bool {
	refused, ok := errors.AsType[*capi.RefusedError](err)
	return ok && refused.Reason == v1beta1.ReasonDeniedAgain
}

// noBlockers refuses to delete a cluster that may work if there are blockers.
func noBlockers(_ context.Context, s *Subject) []Finding {
	fault, note := teardown.JudgeBlockers(s.run, s.atStake(), s.Blockers)
	if fault != nil {
		return failure(fault)
	}
	if note != "" {
		s.Notes = append(s.Notes, note)
	}
	return nil
}

func (s *Subject) atStake() teardown.AtStake {
	return teardown.AtStake{Incarnation: s.Previous, Loss: s.Loss, NeverUp: s.neverUp}
}
