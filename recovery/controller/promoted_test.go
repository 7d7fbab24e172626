package controller

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// promotedTo makes the plan take its commits from a plan that does not exist.
func promotedTo(commit string) func(*v1alpha1.RecoveryPlan) {
	return func(p *v1alpha1.RecoveryPlan) {
		p.Spec.Source.PromotedFrom, p.Spec.Source.Ref.Commit = &v1alpha1.PromotedFrom{Plan: "qa"}, commit
	}
}

// TestRecoveryNeedsOnlyThePromotedCommit rebuilds without the other plan, across a restart and a
// later promotion.
func TestRecoveryNeedsOnlyThePromotedCommit(t *testing.T) {
	w, commit := newWorld(t), strings.Repeat("a", 40)
	w.plan(promotedTo(commit))
	w.existing(earlier)
	w.requestRun("run", v1alpha1.OperationRebuild)
	w.until("run", "the cluster", func(run *v1alpha1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	plan := w.planned()
	promotedTo(strings.Repeat("b", 40))(plan)
	w.must(w.store.Store.Update(t.Context(), plan))
	w.replace()
	w.succeeds("run")
	if asked := w.engine.asked; asked.Source.Ref != (v1alpha1.GitRef{Commit: commit}) || asked.Commit != commit {
		t.Errorf("rendered %+v, pinned to %q", asked.Source.Ref, asked.Commit)
	}
}

func TestNoDefaultBranchBeforeTheFirstPromotion(t *testing.T) {
	w := newWorld(t)
	w.ready(promotedTo(""))
	w.existing(earlier)
	w.evaluate()
	if plan := w.planned(); !meta.IsStatusConditionFalse(plan.Status.Conditions, v1alpha1.ConditionRecoverable) || !strings.Contains(fmt.Sprint(plan.Status.Recoverability), "no commit was promoted") {
		t.Errorf("status %+v", plan.Status)
	}
	for _, operation := range []v1alpha1.Operation{v1alpha1.OperationRebuild, v1alpha1.OperationTeardown, v1alpha1.OperationDrill} {
		name := strings.ToLower(string(operation))
		w.requestRun(name, operation)
		w.failsWith(name, "NotPromoted", "refloat cluster promote")
	}
	if w.engine.renderings > 0 || len(w.deletes) > 0 {
		t.Errorf("%d renderings, deleted %v", w.engine.renderings, w.deletes)
	}
}

// TestCommitSetByHand checks that a run and an evaluation warn, and that neither fails. Only the
// record of the cluster ends the warning, not an annotation.
func TestCommitSetByHand(t *testing.T) {
	const warning = "commit aaaaaaaaaaaa was set by hand"
	commit := strings.Repeat("a", 40)
	for promoted, warns := range map[string]bool{commit: false, strings.Repeat("b", 40): true} {
		w := newWorld(t)
		w.ready(func(p *v1alpha1.RecoveryPlan) {
			promotedTo(commit)(p)
			metav1.SetMetaDataAnnotation(&p.ObjectMeta, v1alpha1.AnnotationPromoted, "commit "+commit)
		})
		checked := w.planned()
		checked.Spec.Source.Ref.Commit = promoted
		w.must(access.ForUser(w.store.Store, "").ChangeClusterRecord(t.Context(), checked.Namespace, checked.Spec.Cluster.Name,
			func(r *recovery.ClusterRecord) { r.Attested = promotion.Digest(checked.Spec.Source) }))
		w.existing(earlier)
		w.evaluate()
		if s := w.planned().Status; meta.IsStatusConditionFalse(s.Conditions, v1alpha1.ConditionRecoverable) || strings.Contains(fmt.Sprint(s.Recoverability), warning) != warns {
			t.Errorf("promoted %.4s: %+v", promoted, s.Recoverability)
		}
		w.requestRun("run", v1alpha1.OperationRebuild)
		if notes := fmt.Sprint(w.report(w.succeeds("run")).Notes); strings.Contains(notes, warning) != warns {
			t.Errorf("promoted %.4s: the run says %s", promoted, notes)
		}
	}
}

func TestFailoverNotesAnotherCommit(t *testing.T) {
	w := newWorld(t)
	w.plan(promotedTo(strings.Repeat("b", 40)))
	w.other()
	w.existing(earlier)
	w.engine.lossErr = errors.New("the cluster does not answer")
	w.requestRun("run", v1alpha1.OperationFailover)
	run := w.succeeds("run")
	const want = "promoted to commit bbbbbbbbbbbb, but plan other takes over at commit aaaaaaaaaaaa"
	if message := fmt.Sprint(w.report(run).Notes); !strings.Contains(message, want) {
		t.Errorf("the run says %s", message)
	}
}
