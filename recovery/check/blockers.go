package check

import (
	"context"
	"errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// findBlockers checks the commit of a run like refloat check. All other checks of that command are already
// part of the preflight.
func (c *Checker) findBlockers(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	intent := recovery.IntentOf(run)
	plan, err := c.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
	if err != nil {
		return err
	}
	if plan == nil {
		return recovery.Faultf(v1beta1.ReasonPlanNotFound,
			"plan %s was deleted during the preflight; nothing else was deleted. Create the plan, then start another run",
			recovery.IncomingSide(run).Plan)
	}
	e := &evaluation{Checker: c, run: run, facts: objectives(plan, c.Clock.Now()), plan: plan, fetched: forRun(run, f.Previous), found: f}
	e.deletes = intent.Deletes() && f.previousExists()
	e.rendered(f.Manifests)
	if failed := e.facts.Failed; failed != nil && run.Status.Pinned.Point != nil && failed.Digest != f.Manifests.Rendered.RebuildDigest {
		e.facts.Failed = nil // see FailedCommit.IsAbout
	}
	e.facts.Rendered.Unsteady = verdict.FoundUnsteady(plan, f.Manifests.Rendered.Commit)
	e.take(ctx, commitChecks)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	// A user who says that the cluster is dead cannot wait for a helper that may never come, but a build
	// ends soon. A policy can be wrong about a silent cluster.
	waits := intent.Graceful() || run.Spec.Proposal != nil && e.deletes
	if e.unavailable != nil && waits || errors.Is(e.unavailable, helper.ErrBuilding) {
		return e.unavailable // the preflight tries again
	}
	f.Blockers = verdict.Judge(e.facts).Blocking()
	f.neverUp = f.leftBy(e.facts.Failed)
	return nil
}

// leftBy reports whether the previous cluster is still as a failed run left it. Once Git has changed, it may have
// been fixed, so that blockers count again.
func (f *Findings) leftBy(failed *v1beta1.FailedCommit) bool {
	if failed == nil || f.Previous == nil || failed.ClusterUID == "" {
		return false
	}
	return failed.ClusterUID == f.Previous.UID && failed.Has(f.Manifests.Rendered.Commit, f.Manifests.Rendered.RebuildDigest)
}

func deniedAgain(err error) bool {
	refused, ok := errors.AsType[*capi.RefusedError](err)
	return ok && refused.Reason == v1beta1.ReasonDeniedAgain
}

// noBlockers refuses to delete a cluster that may work if there are blockers.
func (*Checker) noBlockers(_ context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	fault, note := gates.JudgeBlockers(run, f.atStake(), f.Blockers)
	if fault != nil {
		return fault
	}
	if note != "" {
		f.Notes = append(f.Notes, note)
	}
	return nil
}

func (f *Findings) atStake() gates.AtStake {
	return gates.AtStake{Incarnation: f.Previous, Loss: f.Loss, NeverUp: f.neverUp}
}
