package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/rebuild/smoketest"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// CheckRun is the preflight of a run. It stops at the first blocker. With an error, the result is nil, unless it lists
// losses for the report.
func (c *Checker) CheckRun(ctx context.Context, run *v1beta1.RecoveryRun) (*Result, error) {
	run, err := c.Located(ctx, run)
	if err == nil {
		err = c.pinOtherServers(ctx, run)
	}
	if err != nil {
		return nil, err
	}
	s, err := c.checkSource(ctx, run)
	if err != nil && s.Loss == (teardown.LossFound{}) {
		return nil, err
	}
	if err == nil {
		s.FallbackFrom = s.fallbackFrom(ctx)
	}
	return new(s.Result), err // a copy, because it stays in memory for the whole run
}

// findPrevious finds the cluster that the run replaces. It belongs to the plan, may be deleted, and is not a management cluster.
func findPrevious(ctx context.Context, s *Subject) []Finding {
	run := s.run
	plan := recovery.OutgoingPlan(run)
	var err error
	s.Previous, err = s.PreviousCluster(ctx, run, plan)
	if capi.Silent(err) && recovery.FailsOver(run) && !recovery.IntentOf(run).Graceful() && ctx.Err() == nil {
		s.lost(err)
	} else if err != nil {
		return failure(err)
	}
	return nil
}

// applyOrderFinishes refuses to create a cluster that can never become ready. If there is a cluster to
// delete, noBlockers decides.
func applyOrderFinishes(_ context.Context, s *Subject) []Finding {
	run := s.run
	stuck, replaces := s.Manifests.Rendered.Stuck, s.Previous.HasCluster()
	if stuck == nil || replaces || run.IsTeardown() || run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil
	}
	return refusal(v1beta1.ReasonStateInvalid, "%v", stuck)
}

// smokeTestsDefined refuses an entry of spec.verify.checks whose CronJob is not in the manifests.
func smokeTestsDefined(_ context.Context, s *Subject) []Finding {
	return failure(smoketest.Defined(s.scope().Spec.Verify.Checks, s.Manifests.Rendered.State))
}

// notJustRebuilt refuses a run if another one did the same a moment ago.
func notJustRebuilt(ctx context.Context, s *Subject) []Finding {
	known, err := s.record(ctx)
	if err != nil {
		return failure(err)
	}
	m := s.Manifests.Rendered
	if fault := consent.JustRebuilt(s.run, known, s.Previous, m.Commit, m.RebuildDigest, s.Clock.Now()); fault != nil {
		return failure(fault)
	}
	return nil
}
