package controller

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
)

// promotedTo makes the plan take its commits from a plan that does not exist.
func promotedTo(commit string) func(*v1beta1.RecoveryPlan) {
	return func(p *v1beta1.RecoveryPlan) {
		p.Spec.Source.PromotedFrom, p.Spec.Source.Ref.Commit = &v1beta1.PromotedFrom{Plan: "qa"}, commit
	}
}

// TestRecoveryNeedsOnlyThePromotedCommit rebuilds without the other plan, across a restart and a
// later promotion.
func TestRecoveryNeedsOnlyThePromotedCommit(t *testing.T) {
	w, commit := newWorld(t), strings.Repeat("a", 40)
	w.plan(promotedTo(commit))
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "the cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	plan := w.planned()
	promotedTo(strings.Repeat("b", 40))(plan)
	w.must(w.store.Store.Update(t.Context(), plan))
	w.replace()
	w.succeeds("run")
	if asked := w.engine.asked; asked.Source.Ref != (v1beta1.GitRef{Commit: commit}) || asked.Commit != commit {
		t.Errorf("rendered %+v, pinned to %q", asked.Source.Ref, asked.Commit)
	}
}

func TestNoDefaultBranchBeforeTheFirstPromotion(t *testing.T) {
	w := newWorld(t)
	w.ready(promotedTo(""))
	w.existing(earlier)
	w.evaluate()
	if plan := w.planned(); !meta.IsStatusConditionFalse(plan.Status.Conditions, v1beta1.ConditionRecoverable) || !strings.Contains(fmt.Sprint(plan.Status.Check), "no commit was promoted") {
		t.Errorf("status %+v", plan.Status)
	}
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown, v1beta1.OperationDrill} {
		name := strings.ToLower(string(operation))
		w.requestRun(name, operation)
		w.failsWith(name, "NotPromoted", "refloat cluster promote")
	}
	if w.engine.renderings > 0 || len(w.deletes) > 0 {
		t.Errorf("%d renderings, deleted %v", w.engine.renderings, w.deletes)
	}
}

// TestCommitSetByHand checks that a run and an evaluation warn, and that neither fails. Only a point of the other
// plan ends the warning, also after that point is deleted.
func TestCommitSetByHand(t *testing.T) {
	w := newStoring(t, nil)
	origin := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "qa"}
	origin.Spec.Cluster.Name = "qa"
	w.must(w.store.Store.Create(t.Context(), origin))
	w.must(w.store.Store.Create(t.Context(), recordOf("qa")))
	qa := point.Point{
		ID:   w.storeID("qa"),
		Plan: client.ObjectKey{Namespace: namespace, Name: "qa"}, Spec: w.planned().Spec, Time: w.clock.Now(),
		Commit: w.good, Verified: true, Operation: v1beta1.OperationRebuild, Inputs: &inputs.Content{},
	}
	rebuild := func(name, proof string, warns bool) {
		t.Helper()
		plan := w.planned()
		promotedTo(w.good)(plan)
		plan.Spec.Source.PromotedFrom.Point = proof
		w.must(w.store.Store.Update(t.Context(), plan))
		warning := "commit " + w.good[:12] + " was set by hand"
		if v := w.checked("plan"); len(v.Blocking()) > 0 || strings.Contains(fmt.Sprint(v.Findings), warning) != warns {
			t.Errorf("%s: refloat check says %v", name, v.Findings)
		}
		if notes := fmt.Sprint(w.report(w.succeeds(w.start(name, v1beta1.OperationRebuild, nil))).Notes); strings.Contains(notes, warning) != warns {
			t.Errorf("%s: the run says %s", name, notes)
		}
	}
	rebuild("invented", "20260301T060000Z-00000000", true)
	rebuild("invented-again", "20260301T060000Z-00000000", true)
	name, err := w.r.History.Points.Add(t.Context(), qa)
	w.must(err)
	rebuild("promoted", name, false)
	files, err := filepath.Glob(filepath.Join(w.dir, "point-*/*"+name[len(name)-8:]+"*"))
	w.must(err)
	w.must(os.Remove(files[0]))
	rebuild("after-retention", name, false)
}

// TestStatusSaysWhatBecameOfAPoint checks what refloat cluster promote reads.
func TestStatusSaysWhatBecameOfAPoint(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
	w.failsWith(w.start("drill", v1beta1.OperationDrill, nil), v1beta1.ReasonNotApplied)
	p := w.planned().Status.Points[0]
	if p.Rank != v1beta1.RankRebuilt || p.FailedIn != "drill" || p.DeletedAt == nil || p.DeletedAt.Sub(p.Time.Time).Round(time.Hour) != 2*time.Hour {
		t.Errorf("the point is %+v", p)
	}
}

func TestFailoverNotesAnotherCommit(t *testing.T) {
	w := newWorld(t)
	w.plan(promotedTo(strings.Repeat("b", 40)))
	w.other()
	w.existing(earlier)
	w.engine.lossErr = errors.New("the cluster does not answer")
	w.requestRun("run", v1beta1.OperationFailover)
	run := w.succeeds("run")
	const want = "promoted to commit bbbbbbbbbbbb, but plan other takes over at commit aaaaaaaaaaaa"
	if message := fmt.Sprint(w.report(run).Notes); !strings.Contains(message, want) {
		t.Errorf("the run says %s", message)
	}
}
