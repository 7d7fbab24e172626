package controller

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// shown returns the values of a metric of the plan, by severity.
func (w *world) shown(metric string) map[string]float64 {
	w.t.Helper()
	families, err := metrics.Registry.Gather()
	w.must(err)
	values := map[string]float64{}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if family.GetName() == metric && labels["namespace"] == namespace && labels["plan"] == "plan" {
				values[labels["severity"]] = m.GetGauge().GetValue()
			}
		}
	}
	return values
}

// TestPlanMetrics checks the metrics of a plan, also after a restart, and that they are removed
// with the plan.
func TestPlanMetrics(t *testing.T) {
	forget := func() { newWorld(t).evaluate() } // a world without the plan removes its metrics
	forget()
	w := newWorld(t)
	w.ready(nil)
	withoutSecret("age")(w)
	for _, when := range []string{"evaluated", "after a restart"} {
		w.evaluate()
		if is, n := w.shown("refloat_plan_recoverable"), w.shown("refloat_plan_blockers"); len(is) != 1 || is[""] != 0 || n["Blocker"] != 1 || n["Warning"] != 0 {
			t.Errorf("%s: recoverable %v, blockers %v", when, is, n)
		}
		forget()
	}
	w.evaluate()
	plan := w.planned()
	plan.Status.Conditions = nil
	w.must(w.store.Store.Status().Update(t.Context(), plan))
	w.requestRun("run", v1beta1.OperationDrill) // no evaluation starts during a run
	w.evaluate()
	if is := w.shown("refloat_plan_recoverable"); len(is) != 0 {
		t.Errorf("what is not known is shown as %v", is)
	}
	w.must(w.store.Store.Delete(t.Context(), &v1beta1.RecoveryPlan{ObjectMeta: plan.ObjectMeta}))
	w.evaluate()
	if is, n := w.shown("refloat_plan_recoverable"), w.shown("refloat_plan_blockers"); len(is)+len(n) != 0 {
		t.Errorf("of a plan that is gone: %v, %v", is, n)
	}
}
