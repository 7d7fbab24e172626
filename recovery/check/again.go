package check

import (
	"context"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
)

// CheckAgain takes the second look with the pinned manifests, after a wait. It finds a Secret, a right or a provider that
// is gone, and data that is new. It returns the result also with an error.
func (c *Checker) CheckAgain(ctx context.Context, run *v1beta1.RecoveryRun, m *rendering.Result) (*Result, error) {
	s := c.subject(run.DeepCopy())
	s.Manifests = m
	s.Previous = run.Status.Previous.DeepCopy()
	s.Deletes = run.Status.Deletion.Objects
	s.Blockers = run.Status.Blockers
	s.Owners = slices.Clone(run.Status.GitOpsOwners)
	if target := run.Status.Target; target.HasCluster() { // the standby exists
		s.Target = target
	}
	err := s.untilBlocked(ctx, secondLook)
	return new(s.Result), err
}

// stillDeletable refuses a plan that now forbids the deletion, and what findPrevious refuses.
func stillDeletable(ctx context.Context, s *Subject) []Finding {
	run := s.run
	plan, err := s.PlanNamed(ctx, run.Namespace, recovery.OutgoingSide(run).Plan)
	if err != nil {
		return failure(err)
	}
	if plan != nil && recovery.IntentOf(run).Deletes() && plan.Spec.Teardown.Policy == v1beta1.TeardownForbidden {
		return refusal(v1beta1.ReasonTeardownForbidden,
			"plan %s now forbids deleting Cluster %s (spec.teardown.policy); nothing was deleted",
			plan.Name, s.Previous.Name)
	}
	return findPrevious(ctx, s.subject(run.DeepCopy())) // the run stays with the cluster that it has recorded
}

// findBlockersAgain is findBlockers, except for a failover, and for a run that continues without its plan.
func findBlockersAgain(ctx context.Context, s *Subject) []Finding {
	if s.Target != nil || recovery.FailsOver(s.run) {
		return nil
	}
	plan, err := s.Plan(ctx, s.run)
	if err != nil || plan == nil {
		return failure(err)
	}
	return findBlockers(ctx, s)
}

// checkLossAgain looks for losses, and records when.
func checkLossAgain(ctx context.Context, s *Subject) []Finding {
	look := checkLoss
	if recovery.FailsOver(s.run) {
		look = lossOfOld
	}
	found := look(ctx, s)
	s.LookedAt = s.Clock.Now() // the end counts, otherwise a large cluster would be checked forever
	return found
}

// noBlockersAgain is noBlockers. A failover has judged its blockers already, unless the old cluster did not answer then.
func noBlockersAgain(ctx context.Context, s *Subject) []Finding {
	answersNow := s.run.Status.Previous.KubeSystemUID == "" && s.Previous.KubeSystemUID != ""
	if recovery.FailsOver(s.run) && !answersNow && !slices.ContainsFunc(s.Blockers, aboutPoint) {
		return nil
	}
	return noBlockers(ctx, s)
}
