package check

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/record"
)

// commitCameUp blocks a commit that a rebuild or drill could not bring up, and warns if none has succeeded for too long.
func commitCameUp(ctx context.Context, s *Subject) []Finding {
	if s.Manifests == nil {
		return drilledLately(s.plan, s.now)
	}
	known, err := s.record(ctx)
	failed, formerErr := record.FailedCommit(ctx, s.Access, &known, s.plan)
	found, m := failure(cmp.Or(err, formerErr)), s.Manifests.Rendered
	if failed != nil && s.scope().Point != "" && failed.Digest != m.RebuildDigest {
		failed = nil // see FailedCommit.IsAbout
	}
	s.failed = failed
	if failed == nil || !failed.Has(m.Commit, m.RebuildDigest) {
		return append(found, drilledLately(s.plan, s.now)...)
	}
	commit, same := cmp.Or(failed.Commit, m.Commit), ""
	if commit != m.Commit {
		same = ", which has the same manifests"
	}
	message := fmt.Sprintf("run %s could not bring up commit %.12s%s, %s: %s",
		failed.Run, commit, same, verdict.Ago(s.now, failed.FinishedAt.Time), failed.Message)
	return append(found, blocker(message, "fix it, or test it again with refloat drill")...)
}

// recordKnowsLastTest blocks if the record is older than the plan, because it can then lack a commit that failed or a
// Secret that must be kept. It only warns if no working cluster is at stake: nothing is deleted, or a failover leaves
// a dead cluster. A doubt about the record of the standby must not keep production down.
func recordKnowsLastTest(ctx context.Context, s *Subject) []Finding {
	const remedy = "bring the newer record back, or test the plan again with refloat drill"
	problem, err := s.missingTest(ctx, s.plan)
	leavesDead := s.scope().FailsOver() && !s.scope().Intent.Graceful()
	switch {
	case problem == "":
		return failure(err)
	case !s.Previous.HasCluster(), leavesDead:
		return warning(problem, remedy)
	}
	return blocker(problem, remedy)
}

// oldRecordKnowsLastTest makes the same check for the working cluster that a failover or failback deletes.
func oldRecordKnowsLastTest(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if !scope.FailsOver() || !scope.Intent.Graceful() {
		return nil
	}
	if !s.atStake().Protected(s.run) || s.run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil
	}
	plan, err := s.PlanNamed(ctx, scope.Namespace, scope.Old.Plan)
	if plan == nil {
		return failure(err)
	}
	problem, err := s.missingTest(ctx, plan)
	if problem == "" {
		return failure(err)
	}
	fault := recovery.Faultf(v1beta1.ReasonUnrecoverable, "Cluster %s was not deleted: %s", s.Previous.Name, problem)
	return failure(fault.WithRemedy(
		fmt.Sprintf("bring the newer record back, or test the plan again: refloat drill %s -n %s", plan.Name, plan.Namespace),
		"or delete the cluster anyway with --override unrecoverable --reason …"))
}

// missingTest returns a sentence if no record has the last rebuild, drill or failover in the status of a plan.
func (s *Subject) missingTest(ctx context.Context, plan *v1beta1.RecoveryPlan) (string, error) {
	last, cluster := plan.Status.LastTest(), plan.Spec.Cluster.Name
	if last == nil {
		return "", nil
	}
	own, err := s.ClusterRecord(ctx, plan.Namespace, cluster)
	if err != nil || own.Incarnation.Run == last.Name || consent.Remembers(own, last.Name) {
		return "", err
	}
	// The plan may have named another cluster at that time.
	tested := consent.Remembers
	if last.Operation == v1beta1.OperationFailover {
		tested = consent.TookOverIn // the primary remembers the run, too
	}
	elsewhere, page := false, &v1beta1.ClusterRecordList{}
	err = s.Pages(ctx, plan.Namespace, page, func() {
		for _, other := range page.Items {
			elsewhere = elsewhere || tested(other.Spec, last.Name)
		}
	})
	if err != nil || elsewhere {
		return "", err
	}
	return fmt.Sprintf("ClusterRecord %s lacks run %s, so it was deleted, edited or restored from an older backup", cluster, last.Name), nil
}

// drilledLately warns if the last rebuild or drill that succeeded is older than the plan allows.
func drilledLately(plan *v1beta1.RecoveryPlan, now time.Time) []Finding {
	maxAge, last := plan.Spec.Check.MaxDrillAge, consent.LastProof(plan)
	switch {
	case maxAge == nil || maxAge.Duration <= 0:
		return nil
	case last == nil:
		return warning("no rebuild or drill has succeeded yet", "run refloat drill")
	case now.Sub(last.FinishedAt.Time) > maxAge.Duration:
		return warning(fmt.Sprintf("the last rebuild or drill that succeeded was %s, and spec.check.maxDrillAge is %s",
			verdict.Ago(now, last.FinishedAt.Time), text.Duration(maxAge.Duration)), "run refloat drill")
	}
	return nil
}

// recoveredInTime warns if the last recovery missed the objective of the plan.
func recoveredInTime(_ context.Context, s *Subject) []Finding {
	objective, last := s.plan.Spec.Objective.RecoveryTime, s.plan.Status.LastProof()
	if objective == nil || objective.Duration <= 0 || last == nil {
		return nil
	}
	took := last.RecoveryTime.Duration
	if took <= objective.Duration {
		return nil
	}
	message := fmt.Sprintf("the last recovery took %s, longer than the objective of %s",
		text.Duration(took), text.Duration(objective.Duration))
	return warning(message, "see where the time goes with refloat report -v, or change spec.objective.recoveryTime")
}
