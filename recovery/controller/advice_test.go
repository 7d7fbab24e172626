package controller

import (
	"errors"
	"strings"
	"testing"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// TestAdvice checks the advice of 'refloat why' for runs that wait or failed. It depends on the
// texts in the run's status.
func TestAdvice(t *testing.T) {
	held := func(w *world) { w.store.HoldDeletion("dev", true) }
	paused := func(w *world) {
		w.until("run", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
		w.edit("dev", func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	}
	slow := func(w *world) {
		w.until("run", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
		w.clock.Step(20 * time.Minute)
	}
	for name, test := range map[string]struct {
		world     func(*world)
		meanwhile func(*world)
		waiting   string // the text for which advice is requested
		do        string
	}{
		"a finalizer":  {world: held, meanwhile: slow, waiting: "blocked by", do: "fix the controller that owns the finalizer"},
		"paused since": {world: held, meanwhile: paused, waiting: "paused", do: "unpause the Cluster"},
		"no slot": {world: func(w *world) {
			w.budget(perHour(0), func(s *v1beta1.TeardownBudgetSpec) { s.PlanSelector.MatchLabels = nil })
		}, waiting: "TeardownBudget", do: "get budgets"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.existing(earlier)
			test.world(w)
			w.requestRun("run", v1beta1.OperationTeardown)
			if test.meanwhile != nil {
				test.meanwhile(w)
			}
			run := w.until("run", "the trouble", func(run *v1beta1.RecoveryRun) bool {
				return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, test.waiting)
			})
			advises(t, run, w.clock.Now(), test.do)
			w.clock.Step(2 * time.Hour)
			advises(t, w.finish("run"), w.clock.Now(), test.do)
		})
	}
}

// TestRemedies checks that the remedy of a finding reaches 'refloat why', together with the next command.
func TestRemedies(t *testing.T) {
	for want, spoil := range map[string]func(*world){
		"refloat lint": func(w *world) {
			w.engine.renderErr = engine.InputFault("StateInvalid", errors.New("a.yaml:3: no kind"))
		},
		"create the Secret":         func(w *world) { w.must(w.store.Store.Delete(t.Context(), w.secret("age"))) },
		"refloat plan plan --drill": func(w *world) { w.engine.renderErr = recovery.Faultf("DrillRefused", "a Secret") },
	} {
		w := newWorld(t)
		w.plan(nil)
		spoil(w)
		w.requestRun("run", v1beta1.OperationDrill)
		run := w.finish("run")
		advises(t, run, w.clock.Now(), want)
		advises(t, run, w.clock.Now(), "refloat drill plan")
	}
}

func advises(t *testing.T, run *v1beta1.RecoveryRun, now time.Time, want string) {
	t.Helper()
	if a := why.Explain(run, now, namespace); !strings.Contains(strings.Join(a.Do, "\n"), want) {
		t.Errorf("because of %q it says %q, want %q", a.Cause, a.Do, want)
	}
}
