package controller

import (
	"strings"
	"testing"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

// brokenState adds an error to the repository that keeps a new cluster from coming up.
func brokenState(w *world) {
	w.engine.findings = []lint.Finding{
		{Rule: "sync-wave-contradiction", Severity: lint.Error, Object: manifests.ID{Group: "batch", Kind: "Job", Namespace: "web", Name: "migrate"}, Message: "it comes too early", Fix: "Move it."},
		{Rule: "luck", Severity: lint.Warning},
	}
}

// TestBlockersKeepTheCluster checks that a blocker of refloat check stops every run that would
// delete a working cluster, before the cluster is touched.
func TestBlockersKeepTheCluster(t *testing.T) {
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		request   func(*v1beta1.RecoveryRunSpec)
		world     func(*world)
		refused   bool
	}{
		"rebuild":  {operation: v1beta1.OperationRebuild, refused: true},
		"teardown": {operation: v1beta1.OperationTeardown, refused: true},
		"failover": {operation: v1beta1.OperationFailover, refused: true},
		"drill":    {operation: v1beta1.OperationDrill},
		"forced": {operation: v1beta1.OperationRebuild, request: func(s *v1beta1.RecoveryRunSpec) {
			s.RequestedBy, s.Reason, s.Overrides = "ada", "the job is not needed", []v1beta1.Override{v1beta1.OverrideUnrecoverable, v1beta1.OverrideHolds}
		}, world: func(w *world) { w.hold("fair") }},
		"only holds overridden": {operation: v1beta1.OperationTeardown, request: func(s *v1beta1.RecoveryRunSpec) {
			s.RequestedBy, s.Reason, s.Overrides = "ada", "the fair is over", []v1beta1.Override{v1beta1.OverrideHolds}
		}, refused: true},
		"what could not be looked at": {operation: v1beta1.OperationRebuild, world: func(w *world) { w.engine.panicsOnLint = true }},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.other()
			inc := w.existing(earlier)
			brokenState(w)
			if test.world != nil {
				test.world(w)
			}
			run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: test.operation, Failover: takesOver(test.operation), Expect: expectedBy(test.operation)}}
			run.Namespace, run.Name = namespace, "run"
			if test.request != nil {
				test.request(&run.Spec)
			}
			w.must(w.store.Store.Create(t.Context(), run))
			run = w.finish("run")
			f := run.Status.Failure
			if !test.refused {
				if f != nil {
					t.Fatalf("failure %+v", f)
				}
				if holds := w.report(run).HoldsOverridden; test.request != nil && holds[0].Reason != "a demo" {
					t.Errorf("holds %+v", holds)
				}
				if forced := test.request != nil; forced != (len(run.Status.Blockers) == 1) || forced != strings.Contains(kindsOf(w.report(run).Deviations), "BlockersOverridden") {
					t.Errorf("blockers %+v, deviations %+v", run.Status.Blockers, w.report(run).Deviations)
				}
				return
			}
			if f == nil || f.Reason != v1beta1.ReasonUnrecoverable || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, "it comes too early") || !strings.Contains(f.Message, "refloat check ") {
				t.Errorf("failure %+v", f)
			}
			if w.uid("dev") != inc.UID || len(w.deletes) > 0 || len(w.drains.stopped) > 0 {
				t.Error("the cluster was touched")
			}
		})
	}
}

// TestBlockersDoNotKeepUsersFromACluster checks that the rebuild of a missing cluster starts and
// warns of what may fail.
func TestBlockersDoNotKeepUsersFromACluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	brokenState(w)
	w.requestRun("run", v1beta1.OperationRebuild)
	run := w.finish("run")
	if run.Status.Failure != nil || len(run.Status.Blockers) != 1 || !strings.Contains(kindsOf(w.report(run).Deviations), "BlockersFound") {
		t.Errorf("failure %+v, blockers %+v", run.Status.Failure, run.Status.Blockers)
	}
}

// TestFailedDrillKeepsTheCluster checks that a failed drill protects the cluster until a drill of
// the same manifests succeeds, also after a commit that does not change them.
func TestFailedDrillKeepsTheCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.applyErr = recovery.Faultf("NotApplied", "Deployment web never became ready")
	w.requestRun("drill", v1beta1.OperationDrill)
	w.finish("drill")
	w.engine.applyErr, w.engine.commit = nil, strings.Repeat("b", 40)
	w.requestRun("run", v1beta1.OperationRebuild)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != v1beta1.ReasonUnrecoverable || !strings.Contains(f.Message, "run drill could not bring up commit aaaaaaaaaaaa") || !strings.Contains(f.Message, "never became ready") {
		t.Errorf("failure %+v", f)
	}
	w.requestRun("again", v1beta1.OperationDrill)
	w.finish("again")
	w.requestRun("last", v1beta1.OperationRebuild)
	if f := w.finish("last").Status.Failure; f != nil {
		t.Errorf("after a drill that succeeded: %+v", f)
	}
}

// TestFailingDrillKeepsTheCluster checks the same while the failed drill still deletes its own
// cluster.
func TestFailingDrillKeepsTheCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.applyErr = recovery.Faultf("NotApplied", "Deployment web never became ready")
	w.requestRun("drill", v1beta1.OperationDrill)
	drill := w.until("drill", "the cleanup", inPhase(v1beta1.PhaseCleanup))
	w.store.HoldDeletion(drill.Status.Target.Name, true)
	w.engine.applyErr = nil
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("drill", "the lock", func(_ *v1beta1.RecoveryRun) bool {
		w.step("run")
		return w.run("run").Status.FinishedAt != nil
	})
	if f := w.run("run").Status.Failure; f == nil || f.Reason != v1beta1.ReasonUnrecoverable || !strings.Contains(f.Message, "run drill could not bring up commit") {
		t.Errorf("failure %+v", f)
	}
}

// TestFailoverProvesTheOtherCommit checks that a commit that a failover brought up no longer counts
// as failed.
func TestFailoverProvesTheOtherCommit(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	w.store.Workload(w.known().UID).Stop() // a failed commit protects a cluster that answers
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "spare", func(record *v1beta1.ClusterRecordSpec) error {
		record.FailedCommit = &v1beta1.FailedCommit{Commit: strings.Repeat("a", 40), Run: "drill", Message: "it never became ready"}
		return nil
	}))
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	if failed := w.clusterRecord("spare").FailedCommit; failed != nil {
		t.Errorf("still failed: %+v", failed)
	}
}

// TestFailedCommitOutlivesThePlan also checks that the drill of a second plan does not replace the failure.
func TestFailedCommitOutlivesThePlan(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.pushCrash()
	w.failsWith(w.start("drill", v1beta1.OperationDrill, nil), v1beta1.ReasonNotApplied)
	ofRenamed := w.secondPlan("renamed", func(*v1beta1.RecoveryPlanSpec) {})
	w.pushSettings("red")
	w.failsWith(w.start("second", v1beta1.OperationDrill, ofRenamed), v1beta1.ReasonNotApplied)
	if failed := w.clusterRecord("dev").FailedCommit; failed == nil || failed.Run != "drill" {
		t.Errorf("the record has %+v", failed)
	}
	w.failsWith(w.start("own", v1beta1.OperationDrill, nil), v1beta1.ReasonNotApplied)
	w.engine.applyErr = nil
	w.renamedTo("renamed")
	w.failsWith(w.start("night", v1beta1.OperationTeardown, ofRenamed), v1beta1.ReasonUnrecoverable, "run own could not bring up")
}

func TestFailedDrillOfASecondPlanBlocksOnlyItsManifests(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.pushCrash()
	w.repo.Commit(map[string]string{"trial/map.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: trial, namespace: default}}"})
	ofTrial := w.secondPlan("trial", func(s *v1beta1.RecoveryPlanSpec) { s.State = []v1beta1.StatePath{{Path: "trial"}} })
	ofCopy := w.secondPlan("copy", func(*v1beta1.RecoveryPlanSpec) {})
	w.failsWith(w.start("same", v1beta1.OperationDrill, ofCopy), v1beta1.ReasonNotApplied)
	w.failsWith(w.start("early", v1beta1.OperationTeardown, nil), v1beta1.ReasonUnrecoverable, "run same could not bring up")
	crash := w.engine.applyErr
	w.engine.applyErr = nil
	w.succeeds(w.start("again", v1beta1.OperationDrill, ofCopy))
	w.engine.applyErr = crash
	w.failsWith(w.start("other", v1beta1.OperationDrill, ofTrial), v1beta1.ReasonNotApplied)
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
}

func TestFailedCommitFollowsARenamedCluster(t *testing.T) {
	w := newStoring(t, nil)
	w.verifiedAndDown()
	w.pushCrash()
	w.failsWith(w.start("drill", v1beta1.OperationDrill, nil), v1beta1.ReasonNotApplied)
	plan := w.planNow()
	plan.Spec.Cluster.Name, plan.Spec.Cluster.NameInGit = "next", "dev"
	w.must(w.store.Store.Update(t.Context(), plan))
	w.engine.applyErr = nil
	blocked := func() bool {
		return reported(w.r.checker.CheckPlan(t.Context(), plan, time.Time{}), "run drill could not bring up")
	}
	if !blocked() {
		t.Error("the new name hides the failure")
	}
	if run := w.succeeds(w.start("up", v1beta1.OperationRebuild, despiteBlockers)); len(run.Status.Blockers) == 0 || blocked() {
		t.Errorf("the run had the blockers %+v, and has to remove them", run.Status.Blockers)
	}
}

// renamedTo deletes the plan, and hands its Cluster over to another one.
func (w *world) renamedTo(plan string) {
	w.must(w.store.Store.Delete(w.t.Context(), w.planNow()))
	cluster := &clusterv1.Cluster{}
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: "dev"}, cluster))
	cluster.Annotations[keys.AnnotationPlan] = plan
	w.must(w.store.Store.Update(w.t.Context(), cluster))
}

func kindsOf(all []report.Deviation) string {
	kinds := ""
	for _, d := range all {
		kinds += d.Kind + " "
	}
	return kinds
}

// TestTeardownNeedsTheSigningKey checks that a teardown needs the signing key, because a rebuild
// does.
func TestTeardownNeedsTheSigningKey(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.Verify.AttestationSecretRef = &v1beta1.LocalSecretReference{Name: "key"}
	})
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "SecretUnusable" || len(w.deletes) > 0 {
		t.Errorf("failure %+v", f)
	}
}
