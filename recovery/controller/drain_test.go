package controller

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// scriptedDrain replaces package drain, which is tested with real API servers. It stores by API
// server what was stopped.
type scriptedDrain struct {
	w         *world
	survey    drain.Survey
	resumeErr error
	out       drain.Outcome
	surveyErr error
	// drainErr is returned after the first step.
	drainErr error
	stopped  map[string]bool
	drained  int
	// options of the last drain.
	options drain.Options
}

func (s *scriptedDrain) Rights(context.Context, *rest.Config) ([]rbacv1.PolicyRule, error) {
	return nil, nil
}

func (s *scriptedDrain) Survey(context.Context, engine.Target, drain.Mandate) (drain.Survey, error) {
	return s.survey, errors.Join(s.w.read(), s.surveyErr)
}

func (s *scriptedDrain) Drain(ctx context.Context, target engine.Target, o drain.Options) (drain.Outcome, error) {
	s.options = o
	for range 2 {
		if err := o.Guard(ctx); err != nil {
			return drain.Outcome{}, err
		}
		if err := s.w.write("drain", nil, func() error { s.stopped[target.Config.Host] = true; return nil }); err != nil {
			return drain.Outcome{}, err
		}
		if s.drainErr != nil {
			return drain.Outcome{}, s.drainErr
		}
	}
	s.drained++
	return s.out, nil
}

func (s *scriptedDrain) Resume(_ context.Context, target engine.Target) error {
	if s.resumeErr != nil {
		return s.resumeErr
	}
	return s.w.write("resume", nil, func() error { delete(s.stopped, target.Config.Host); return nil })
}

func TestDrainBeforeDeletion(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild, v1beta1.OperationDrill} {
		t.Run(string(operation), func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			if operation != v1beta1.OperationDrill {
				w.existing(earlier)
			}
			at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
			w.drains.survey.Newest = at
			w.drains.survey.Ledger = []drain.Entry{{Kind: drain.LoadBalancer, ID: "192.0.2.1", Object: "Service shop/web"}}
			w.requestRun("run", operation)
			run := w.finish("run")
			deletion := run.Status.Deletion
			if run.Status.Failure != nil || deletion.Drain == nil || deletion.Drain.Outcome != v1beta1.DrainComplete || deletion.Drain.Found != 1 || deletion.Drain.LeftCount != 0 {
				t.Fatalf("%+v, failure %+v", deletion, run.Status.Failure)
			}
			if w.drains.drained != 1 || !w.drains.options.Newest.Equal(at) {
				t.Errorf("drained %d times, with %+v", w.drains.drained, w.drains.options)
			}
			if !deletion.Drain.FinishedAt.Before(deletion.RequestedAt) && !deletion.Drain.FinishedAt.Equal(deletion.RequestedAt) {
				t.Errorf("deleted at %s, drained at %s", deletion.RequestedAt, deletion.Drain.FinishedAt)
			}
		})
	}
}

// TestClusterThatDoesNotAnswer checks that a dead cluster is deleted without a drain.
func TestClusterThatDoesNotAnswer(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.drains.surveyErr = errors.New("connection refused")
	w.requestRun("run", v1beta1.OperationTeardown)
	run := w.until("run", "the drain to be given up", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Deletion.Drain != nil
	})
	if d := run.Status.Deletion.Drain; d.Outcome != v1beta1.DrainUnreachable || !strings.Contains(d.Message, "connection refused") {
		t.Errorf("%+v", d)
	}
	began := run.Status.Phases[len(run.Status.Phases)-1].StartedAt
	if waited := run.Status.Deletion.Drain.FinishedAt.Sub(began.Time); waited < time.Minute {
		t.Errorf("given up after %s", waited)
	}
	if run := w.finish("run"); run.Status.Failure != nil {
		t.Errorf("%+v", run.Status.Failure)
	}
}

// TestLedgerOfADeadCluster lets a cluster die after its external resources were listed. They are
// still known, and block the next cluster.
func TestLedgerOfADeadCluster(t *testing.T) {
	for name, dies := range map[string]func(*world, capi.Incarnation){
		"before the run": func(w *world, inc capi.Incarnation) { w.store.Workload(inc.UID).Stop() },
		"during it":      func(w *world, _ capi.Incarnation) { w.drains.surveyErr = errors.New("connection refused") },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.ready(func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjectsAndVolumes })
			w.requestRun("maker", v1beta1.OperationRebuild)
			inc := access.Incarnation(w.run("maker").Namespace, w.succeeds("maker").Status.Target)
			w.clock.Step(time.Hour)
			w.drains.survey.Ledger = []drain.Entry{{Kind: drain.LoadBalancer, ID: "192.0.2.1", Object: "Service shop/web"}}
			w.evaluate()
			if l := w.clusterRecord("dev").Incarnation.Ledger; l == nil || l.Count != 1 || l.Resources[0].ID != "192.0.2.1" {
				t.Fatalf("ledger %+v", l)
			}
			dies(w, inc)
			w.evaluate()
			w.requestRun("run", v1beta1.OperationTeardown)
			run := w.succeeds("run")
			d := run.Status.Deletion.Drain
			if d == nil || d.Outcome != v1beta1.DrainUnreachable || d.LeftCount != 1 || d.Left[0].Object != "Service shop/web" || !strings.Contains(d.Message, "last listed at") {
				t.Fatalf("drain %+v", d)
			}
			if phase := run.Status.Phases[len(run.Status.Phases)-1]; !strings.Contains(phase.Message, "check for leftovers (1): LoadBalancer 192.0.2.1") {
				t.Errorf("phase says %q", phase.Message)
			}
		})
	}
}

// TestSurveyMissesOneAnswer checks that one failed request proves nothing, even if the run has
// waited for long.
func TestSurveyMissesOneAnswer(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.existing(earlier)
	w.budget(perHour(0))
	w.drains.surveyErr = errors.New("connection refused")
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "a slot", waitsFor(v1beta1.ReasonBudgetExceeded))
	w.clock.Step(10 * time.Minute)
	w.must(w.store.Store.Delete(t.Context(), w.budgeted()))
	w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "connection refused")
	})
	w.drains.surveyErr = nil
	if run := w.finish("run"); run.Status.Failure != nil || run.Status.Deletion.Drain.Outcome != v1beta1.DrainComplete && run.Status.Deletion.Drain.Outcome != v1beta1.DrainNothing {
		t.Errorf("%+v, failure %+v", run.Status.Deletion.Drain, run.Status.Failure)
	}
}

func TestDrainOutOfTime(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.drains.drainErr = errors.New("overloaded")
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the drain", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "overloaded")
	})
	w.clock.Step(5 * time.Minute)
	run := w.finish("run")
	if d := run.Status.Deletion.Drain; run.Status.Failure != nil || d.Outcome != v1beta1.DrainTimedOut {
		t.Errorf("%+v, failure %+v", d, run.Status.Failure)
	}
}

// TestDrainThenCancel checks that the cluster is kept and that what was stopped in it is started
// again.
func TestDrainThenCancel(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	inc := w.existing(earlier)
	w.drains.drainErr = errors.New("overloaded")
	w.requestRun("run", v1beta1.OperationTeardown)
	run := w.until("run", "the drain", func(*v1beta1.RecoveryRun) bool { return len(w.drains.stopped) == 1 })
	run.Spec.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"}
	w.must(w.store.Store.Update(t.Context(), run))
	run = w.finish("run")
	if f := run.Status.Failure; f == nil || f.Reason != "Cancelled" || run.Status.Deletion.Drain.ResumedAt == nil {
		t.Errorf("failure %+v, drain %+v", f, run.Status.Deletion.Drain)
	}
	if len(w.drains.stopped) != 0 {
		t.Error("what was stopped was not started again")
	}
	if len(w.deletes) != 0 || len(w.clusters()) != 1 {
		t.Errorf("Cluster %s was deleted", inc)
	}
}

// TestDeposedDrain lets another process take the run over during a drain.
func TestDeposedDrain(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	steps := 0
	w.fail = func(verb string, _ client.Object) error {
		if verb != "drain" {
			return nil
		}
		if steps++; steps == 1 {
			run := w.run("run")
			run.Status.Epoch++
			w.must(w.store.Store.Status().Update(t.Context(), run))
		}
		return nil
	}
	w.until("run", "the drain", func(*v1beta1.RecoveryRun) bool { return steps == 1 })
	for range 3 {
		w.step("run")
	}
	if steps != 1 || len(w.deletes) != 0 {
		t.Errorf("%d steps, %d deletions by a process that was deposed", steps, len(w.deletes))
	}
	w.replace()
	if run := w.finish("run"); run.Status.Failure != nil {
		t.Errorf("%+v", run.Status.Failure)
	}
}

// TestDrainOfAnotherCluster lets the kubeconfig lead to another cluster after the preflight.
func TestDrainOfAnotherCluster(t *testing.T) {
	// swapped replaces the kubeconfig once the phase that deletes is recorded.
	swapped := func(w *world, phase v1beta1.Phase) {
		done := false
		w.fail = func(_ string, o client.Object) error {
			run, ok := o.(*v1beta1.RecoveryRun)
			if !ok || done || len(run.Status.Phases) == 0 || recovery.Current(run).Name != phase {
				return nil
			}
			done = true
			w.store.Workload(recovery.Outgoing(run).UID).SetIdentity("imposter")
			return nil
		}
	}
	t.Run("Teardown", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		inc := w.existing(earlier)
		swapped(w, v1beta1.PhaseTeardown)
		w.requestRun("run", v1beta1.OperationTeardown)
		run := w.finish("run")
		if f := run.Status.Failure; f == nil || f.Reason != "IdentityChanged" {
			t.Errorf("failure %+v", f)
		}
		if len(w.drains.stopped) != 0 || len(w.deletes) != 0 || len(w.clusters()) != 1 {
			t.Errorf("stopped %v, %d deletions of Cluster %s", w.drains.stopped, len(w.deletes), inc)
		}
	})
	t.Run("Drill", func(t *testing.T) {
		w := newWorld(t)
		w.plan(nil)
		swapped(w, v1beta1.PhaseCleanup)
		w.requestRun("run", v1beta1.OperationDrill)
		run := w.finish("run")
		if d := run.Status.Deletion.Drain; d == nil || d.Outcome != v1beta1.DrainSkipped {
			t.Errorf("drain %+v", d)
		}
		if len(w.drains.stopped) != 0 || len(w.clusters()) != 0 {
			t.Errorf("stopped %v, clusters %v", w.drains.stopped, w.clusters())
		}
	})
}

// TestResumeIsTriedAgain checks that a short outage does not leave a cluster without its
// controllers, and that a cluster that never answers does not block the run forever.
func TestResumeIsTriedAgain(t *testing.T) {
	for _, comes := range []bool{true, false} {
		w := newWorld(t)
		w.plan(nil)
		w.existing(earlier)
		w.drains.drainErr = errors.New("overloaded")
		w.requestRun("run", v1beta1.OperationTeardown)
		w.until("run", "the drain", func(run *v1beta1.RecoveryRun) bool {
			return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "overloaded")
		})
		w.drains.resumeErr = errors.New("connection refused")
		w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "no"} })
		w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
			return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "restart the stopped workloads")
		})
		if comes {
			w.drains.resumeErr = nil
		} else {
			w.clock.Step(destroyer.ResumeRetryTimeout)
		}
		run := w.finish("run")
		if got := len(w.drains.stopped) == 0; got != comes {
			t.Errorf("comes %t: stopped %v", comes, w.drains.stopped)
		}
		if d := run.Status.Deletion.Drain; strings.Contains(d.Message, "could not be restarted") == comes {
			t.Errorf("comes %t: %+v", comes, d)
		}
	}
}

// TestHeldInTheMiddleOfADrain checks that the message names what is already released.
func TestHeldInTheMiddleOfADrain(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.drains.drainErr = errors.New("overloaded")
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the drain", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "overloaded")
	})
	hold := &v1beta1.Hold{Namespace: namespace, Name: "demo"}
	hold.Spec = v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Reason: "a demo", Until: new(metav1.NewTime(w.clock.Now().Add(time.Hour)))}
	w.must(w.store.Store.Create(t.Context(), hold))
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "Held" || strings.Contains(f.Message, "nothing was deleted") || !strings.Contains(f.Message, "its drain had begun") {
		t.Errorf("failure %+v", f)
	}
}
