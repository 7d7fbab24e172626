package check

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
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

// recordKnowsLastTest blocks if no record has the last rebuild, drill or failover in the status of the plan. The record
// is then older than the plan, and can lack a commit that failed or a Secret that must be kept.
func recordKnowsLastTest(ctx context.Context, s *Subject) []Finding {
	last := s.plan.Status.LastTest()
	if last == nil || !s.previousExists() {
		return nil
	}
	own, err := s.record(ctx)
	if err != nil || own.Incarnation.Run == last.Name || consent.Remembers(own, last.Name) {
		return failure(err)
	}
	// The plan may have named another cluster at that time.
	elsewhere, page := false, &v1beta1.ClusterRecordList{}
	err = s.Pages(ctx, s.plan.Namespace, page, func() {
		for _, other := range page.Items {
			elsewhere = elsewhere || testedIn(other.Spec, last)
		}
	})
	if err != nil || elsewhere {
		return failure(err)
	}
	message := fmt.Sprintf("ClusterRecord %s lacks run %s, so it was deleted, edited or restored from an older backup",
		s.plan.Spec.Cluster.Name, last.Name)
	return blocker(message, "bring the newer record back, or test the plan again with refloat drill")
}

// testedIn reports whether a run tested the cluster of a record. The record of a primary has the names of its failovers,
// but those tested the standby.
func testedIn(known v1beta1.ClusterRecordSpec, run *v1beta1.LastRun) bool {
	if run.Operation == v1beta1.OperationFailover {
		return known.Incarnation.Run == run.Name
	}
	return consent.Remembers(known, run.Name)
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
	return warning(message, "see where the time goes with refloat report, or change spec.objective.recoveryTime")
}
