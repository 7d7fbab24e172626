package controller

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// TestLateCleanupContinues blocks the deletion of a drill's cluster beyond its limit. The drill
// releases the lock of the live cluster, and still deletes its own.
func TestLateCleanupContinues(t *testing.T) {
	for name, hold := range map[string]func(*world, string) func(){
		"stuck": func(w *world, drill string) func() {
			w.store.HoldDeletion(drill, true)
			return func() { w.store.HoldDeletion(drill, false) }
		},
		"refused": func(w *world, _ string) func() {
			w.fail = func(verb string, o client.Object) error {
				if _, cluster := o.(*clusterv1.Cluster); cluster && verb == "delete" {
					return &capi.RefusedError{Reason: "Test", Message: "not now"}
				}
				return nil
			}
			return func() { w.fail = nil }
		},
		"overloaded": func(w *world, _ string) func() {
			w.fail = func(verb string, o client.Object) error {
				if _, cluster := o.(*clusterv1.Cluster); cluster && verb == "delete" {
					return errors.New("overloaded")
				}
				return nil
			}
			return func() { w.fail = nil }
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.requestRun("run", v1beta1.OperationDrill)
			release := hold(w, recovery.TargetName(w.run("run"), "dev"))
			w.until("run", "the cleanup", func(run *v1beta1.RecoveryRun) bool {
				current := recovery.Current(run)
				return current != nil && current.Name == v1beta1.PhaseCleanup && run.Status.Waiting != nil
			})
			w.clock.Step(time.Hour)
			run := w.until("run", "the lateness to be told", func(run *v1beta1.RecoveryRun) bool {
				return meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionCleanedUp) &&
					run.Status.Waiting != nil && strings.HasSuffix(run.Status.Waiting.For, " (overdue)")
			})
			lock, err := w.r.locks.Read(t.Context(), recovery.Observation{Run: run})
			if err != nil || lock.State != recovery.LockFree || len(run.Finalizers) == 0 || run.Status.FinishedAt != nil {
				t.Errorf("the run let go, or keeps its lock: lock %+v (%v), status %+v", lock, err, run.Status)
			}
			release()
			run = w.finish("run")
			if run.Status.Failure != nil || len(w.clusters()) > 0 || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionCleanedUp) {
				t.Errorf("failure %+v, clusters %v", run.Status.Failure, w.clusters())
			}
		})
	}
}

// TestReportRefused lets the API server refuse every report.
func TestReportRefused(t *testing.T) {
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		applyErr  error
	}{
		"succeeded teardown": {operation: v1beta1.OperationTeardown},
		"failed drill":       {operation: v1beta1.OperationDrill, applyErr: recovery.Faultf("NotApplied", "Deployment shop/cart failed")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.requestRun("run", test.operation)
			w.engine.applyErr = test.applyErr
			w.fail = func(_ string, o client.Object) error {
				if _, held := o.(*corev1.ConfigMap); held && o.GetName() == "run-report" {
					return errors.New("exceeded quota")
				}
				return nil
			}
			w.until("run", "the report", func(run *v1beta1.RecoveryRun) bool {
				return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "exceeded quota") && recovery.Current(run) == nil
			})
			if names := w.clusters(); len(names) > 0 {
				t.Errorf("the cleanup waited for the report: %v", names)
			}
			w.clock.Step(2 * time.Minute)
			run := w.finish("run")
			if (run.Status.Failure != nil) != (test.applyErr != nil) || run.Status.Failure != nil && run.Status.Failure.Reason != "NotApplied" {
				t.Errorf("failure %+v", run.Status.Failure)
			}
			verdict := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionSucceeded)
			if verdict == nil || !strings.Contains(verdict.Message, "the report could not be stored") {
				t.Errorf("verdict %+v", verdict)
			}
		})
	}
}

// TestNoRoomForDetails checks that a rebuild succeeds although the details of its objects cannot be
// stored.
func TestNoRoomForDetails(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.fail = func(_ string, o client.Object) error {
		if _, held := o.(*corev1.ConfigMap); held && o.GetName() == "run-report" {
			return errors.New("exceeded quota")
		}
		return nil
	}
	for _, phase := range []v1beta1.Phase{v1beta1.PhaseWaves, v1beta1.PhaseVerify, ""} {
		w.until("run", "room", func(run *v1beta1.RecoveryRun) bool {
			current := recovery.Current(run)
			return (current == nil && phase == "" || current != nil && current.Name == phase) && run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "exceeded quota")
		})
		w.clock.Step(2 * time.Minute)
	}
	if run := w.finish("run"); run.Status.Failure != nil || run.Status.RecoveredAt == nil {
		t.Errorf("failure %+v", run.Status.Failure)
	}
}

// TestLateActionThatFails lets the Secrets phase fail until its deadline.
func TestLateActionThatFails(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.engine.secretsErr = errors.New("no answer")
	w.until("run", "the bootstrap Secrets", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "no answer")
	})
	w.clock.Step(time.Hour)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "TimedOut" || f.Phase != v1beta1.PhaseSecrets {
		t.Errorf("failure %+v", f)
	}
}

// TestMarkRefused lets the API server refuse the condition on the Cluster forever.
func TestMarkRefused(t *testing.T) {
	for name, refusal := range map[string]error{
		"for now": errors.New("overloaded"), "for good": &capi.RefusedError{Reason: "Test", Message: "no"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.requestRun("run", v1beta1.OperationRebuild)
			w.fail = func(verb string, o client.Object) error {
				if _, cluster := o.(*clusterv1.Cluster); cluster && strings.HasSuffix(verb, " status") {
					return refusal
				}
				return nil
			}
			w.until("run", "the refusal", func(run *v1beta1.RecoveryRun) bool {
				return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "MarkApplied to succeed")
			})
			run := w.finish("run")
			last := run.Status.Phases[len(run.Status.Phases)-1]
			if run.Status.Failure != nil || !strings.Contains(last.Message, "could not be set on Cluster dev") {
				t.Errorf("failure %+v, phase %+v", run.Status.Failure, last)
			}
		})
	}
}

// TestClusterThatSettles checks clusters that do not match at first.
func TestClusterThatSettles(t *testing.T) {
	changed := func(id, detail string) *report.Verification {
		return &report.Verification{Rendered: 3, Matched: 2, Changed: 1, Details: report.Details{Changed: []report.Finding{{ID: id, Detail: detail}}}}
	}
	moving := func(detail string) *report.Verification {
		return &report.Verification{Rendered: 3, Matched: 3, Unhealthy: 1, Details: report.Details{Unhealthy: []report.Finding{{ID: "a", Detail: detail, Progressing: strings.HasPrefix(detail, "Progressing")}}}}
	}
	for name, test := range map[string]struct {
		verdicts []*report.Verification
		last     *report.Verification
		fails    bool
		late     bool // until the deadline of the phase
	}{
		"matches after a while":  {verdicts: []*report.Verification{changed("a", "1"), changed("a", "2"), changed("b", "2")}},
		"progresses for a while": {verdicts: []*report.Verification{moving("Progressing: 1 of 2"), moving("Progressing: 1 of 2"), moving("Progressing: 1 of 2")}},
		"does not change":        {last: changed("a", "1"), fails: true},
		"has failed":             {last: moving("Failed: crash loop"), fails: true},
		"progresses for ever":    {last: moving("Progressing: 1 of 2"), fails: true, late: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.requestRun("run", v1beta1.OperationRebuild)
			w.engine.verdicts, w.engine.verdict = test.verdicts, test.last
			run := w.until("run", "the mismatch to be told", func(run *v1beta1.RecoveryRun) bool {
				return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "retrying: the cluster does not match Git") &&
					strings.Contains(run.Status.Waiting.For, "(first: a ")
			})
			if run.Status.Failure != nil {
				t.Errorf("it failed at once: %+v", run.Status.Failure)
			}
			reason, limit := "NotMatching", 2*time.Minute
			if test.late {
				w.clock.Step(20 * time.Minute)
				w.step("run")
				if f := w.run("run").Status.Failure; f != nil {
					t.Errorf("it failed before its limit: %+v", f)
				}
				w.clock.Step(10 * time.Minute)
				reason, limit = "TimedOut", time.Hour
			}
			run = w.finish("run")
			if f := run.Status.Failure; (f != nil) != test.fails || f != nil && (f.Reason != reason || !strings.Contains(f.Message, "(first: a ")) {
				t.Errorf("failure %+v", f)
			}
			if took := run.Status.FinishedAt.Sub(run.Status.StartedAt.Time); took > limit {
				t.Errorf("it took %s", took)
			}
			if v := w.report(run).Verification; test.fails && (v == nil || v.Matches()) {
				t.Errorf("the report does not tell: %+v", v)
			}
		})
	}
}

// TestLimitAfterDeletion lets the rendering fail after a restart, when the old cluster is already
// deleted. The run retries instead of ending.
func TestLimitAfterDeletion(t *testing.T) {
	w := newWorld(t)
	w.plan(func(*v1beta1.RecoveryPlan) {})
	w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	w.requestRun("run", v1beta1.OperationRebuild)
	w.store.HoldProvisioning("dev", "wait")
	w.until("run", "the new cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	w.replace()
	w.store.HoldProvisioning("dev", "")
	before := w.engine.renderings
	w.engine.onRender = func(n int) error {
		switch n - before {
		case 1:
			return engine.InputFault("StateInvalid", errors.New("the chart registry answers 403"))
		case 2:
			return engine.InputFault("StateInvalid", fmt.Errorf("chart web takes too much memory: %w", chart.ErrLimit))
		}
		return nil
	}
	run := w.finish("run")
	if run.Status.Failure != nil || run.Status.RecoveredAt == nil {
		t.Errorf("failure %+v", run.Status.Failure)
	}
	if n := w.engine.renderings - before; n != 3 {
		t.Errorf("it rendered %d times after the restart, want 3", n)
	}
}
