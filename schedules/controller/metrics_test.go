package controller_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// shown returns the values of a metric in the test's namespace, by plan.
func (w *world) shown(metric string) map[string]float64 {
	w.t.Helper()
	families, err := metrics.Registry.Gather()
	w.must(err)
	values := map[string]float64{}
	for _, family := range families {
		if family.GetName() != metric {
			continue
		}
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if labels["namespace"] == w.ns {
				values[labels["plan"]] = m.GetGauge().GetValue()
			}
		}
	}
	return values
}

// TestMetrics checks that metrics show the wanted and the actual state, and that those of plans
// that are no longer selected are removed.
func TestMetrics(t *testing.T) {
	w := newWorld(t)
	dev := map[string]string{"tier": "dev"}
	first := w.plan("first", dev)
	w.plan("second", dev)
	s := w.schedule("all", func(s *v1beta1.RecoveryScheduleSpec) {
		s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{MatchLabels: dev}
	})
	w.down["second"] = true
	w.at("7:00", s)
	up, wanted := w.shown("refloat_schedule_plan_up"), w.shown("refloat_schedule_plan_wanted_up")
	if len(up) != 2 || up["first"] != 1 || up["second"] != 0 || len(wanted) != 2 || wanted["first"] != 0 {
		t.Errorf("up %v, wanted %v", up, wanted)
	}
	w.edit(first, func() { first.Labels = nil })
	w.at("7:01", s)
	if up := w.shown("refloat_schedule_plan_up"); len(up) != 1 {
		t.Errorf("after a label went: %v", up)
	}
	w.edit(s, func() { s.Spec.Suspend = true })
	w.at("7:02", s)
	if up := w.shown("refloat_schedule_plan_up"); len(up) != 0 {
		t.Errorf("of a suspended schedule: %v", up)
	}
}

// TestNoAlertUnderAHold checks that a cluster counts as postponed when a hold skips its teardown,
// and when its teardown is queued.
func TestNoAlertUnderAHold(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.hold("1 9:00")
	w.at("20:00", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeSkipped)
	if kept, wanted := w.shown("refloat_schedule_plan_postponed"), w.shown("refloat_schedule_plan_wanted_up"); kept["dev"] != 1 || wanted["dev"] != 0 {
		t.Errorf("held: kept %v, wanted up %v", kept, wanted)
	}
	w.at("1 20:00", s)
	if kept := w.shown("refloat_schedule_plan_postponed"); kept["dev"] != 1 {
		t.Errorf("in the queue: kept %v", kept)
	}
	w.refuse(w.runs(1), "TimedOut")
	w.at("1 20:30", s)
	if kept := w.shown("refloat_schedule_plan_postponed"); kept["dev"] != 0 {
		t.Errorf("after a teardown that failed: kept %v", kept)
	}
}
