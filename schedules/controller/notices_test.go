package controller_test

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/notifications"
)

// TestNotice checks that there is one event before a teardown, and that notifiers find the notice
// in the record until a snooze.
func TestNotice(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.Teardown.Notice = &v1beta1.Duration{Duration: 15 * time.Minute}
	})
	found := func() []notifications.Event {
		plans := &v1beta1.RecoveryPlanList{}
		w.must(w.c.List(t.Context(), plans, client.InNamespace(w.ns)))
		all := notifications.Objects{Plans: plans.Items, Schedules: []v1beta1.RecoverySchedule{*s}, Records: []v1beta1.ClusterRecord{*w.record()}}
		events, _, err := notifications.Find(&v1beta1.Notifier{}, all, w.clock.Now())
		w.must(err)
		return events
	}
	w.at("19:44", s)
	w.tells("")
	if events := found(); len(events) > 0 {
		t.Errorf("too early: %+v", events)
	}
	w.at("19:45", s)
	w.at("19:50", s)
	if emitted := w.emitted(); strings.Count(emitted, "TeardownNear") != 1 {
		t.Errorf("events %s", emitted)
	}
	if events := found(); len(events) != 1 || events[0].Type != v1beta1.EventTeardownNear || !events[0].Time.Equal(w.time("20:00")) {
		t.Errorf("notifiers find %+v", events)
	}
	w.hold("23:00")
	w.at("19:51", s)
	if events := found(); len(events) > 0 {
		t.Errorf("after a snooze, notifiers find %+v", events)
	}
	w.runs(0)
}
