package controller

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

func TestTeardownWhileGitIsDown(t *testing.T) {
	t.Run("it compares with the point", func(t *testing.T) {
		w := newStoring(t, nil)
		w.succeeds(w.start("first", v1alpha1.OperationRebuild, nil))
		w.silenceGit()
		w.retries(w.start("night", v1alpha1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		if p := w.succeeds("night").Status.Pinned; p.Point == nil || p.Commit != w.good || len(w.clusters()) > 0 {
			t.Errorf("the run pinned %+v and left %v", p, w.clusters())
		}
	})
	t.Run("without a point it deletes nothing", func(t *testing.T) {
		w := newStoring(t, nil)
		w.existing(earlier)
		w.silenceGit()
		w.retries(w.start("night", v1alpha1.OperationTeardown, w.scheduled))
		w.clock.Step(time.Minute)
		for range 10 { // long enough to delete the cluster
			w.step("night")
		}
		w.clock.Step(time.Hour)
		w.failsWith("night", v1alpha1.ReasonTimedOut)
		if len(w.deletes) > 0 {
			t.Errorf("the run deleted %v", w.deletes)
		}
	})
}

func TestBadCommitKeepsAClusterThatFollowedGit(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1alpha1.OperationRebuild, nil))
	w.breakCommit()
	w.failsWith(w.start("night", v1alpha1.OperationTeardown, w.scheduled), v1alpha1.ReasonStateInvalid)
}

// TestNightsAfterAFallback leaves a commit that fails in Waves in the repository for two days.
func TestNightsAfterAFallback(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	bad := w.pushCrash()
	first := w.failsWith(w.start("morning", v1alpha1.OperationRebuild, w.scheduled), v1alpha1.ReasonNotApplied)
	w.engine.applyErr = nil
	scheduled := func(s *v1alpha1.RecoveryRunSpec) { s.Schedule = first.Spec.Schedule.DeepCopy() }
	w.succeeds(w.start("repeated", v1alpha1.OperationRebuild, func(s *v1alpha1.RecoveryRunSpec) {
		scheduled(s)
		s.Schedule.Skipped = first.Status.FallbackDue
	}))
	for _, next := range []struct {
		name      string
		operation v1alpha1.Operation
	}{{"next-night", v1alpha1.OperationTeardown}, {"next-morning", v1alpha1.OperationRebuild}} {
		if p := w.succeeds(w.start(next.name, next.operation, scheduled)).Status.Pinned; p.Commit != w.good || p.Skipped == nil || p.Skipped.Commit != bad {
			t.Errorf("run %s pinned %+v", next.name, p)
		}
	}
}
