package controller

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// nightly creates a schedule that deletes the plan's cluster.
func (w *world) nightly() *v1beta1.RecoverySchedule {
	w.t.Helper()
	schedule := &v1beta1.RecoverySchedule{
		Namespace: namespace, Name: "nightly", UID: "nightly",
		Spec: v1beta1.RecoveryScheduleSpec{
			PlanRef: &v1beta1.PlanReference{Name: "plan"}, TimeZone: "UTC", Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"},
		},
	}
	w.must(w.store.Store.Create(w.t.Context(), schedule))
	return schedule
}

// TestRequestThatIsOutOfDate checks that a scheduled run starts only if the schedule still wants it
// now. The controller finds the run in the queue after a restart.
func TestRequestThatIsOutOfDate(t *testing.T) {
	edit := func(change func(*world, *v1beta1.RecoverySchedule)) func(*world, *v1beta1.RecoverySchedule) {
		return func(w *world, s *v1beta1.RecoverySchedule) {
			change(w, s)
			w.must(w.store.Store.Update(w.t.Context(), s))
		}
	}
	holdFrom := func(ahead time.Duration) func(*world, *v1beta1.RecoverySchedule) {
		return func(w *world, _ *v1beta1.RecoverySchedule) {
			from := metav1.NewTime(w.clock.Now().Add(ahead))
			w.must(w.store.Store.Create(w.t.Context(), &v1beta1.Hold{
				Namespace: namespace, Name: "audit",
				Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, From: &from, Reason: "audit"},
			}))
		}
	}
	for name, test := range map[string]struct {
		meanwhile    func(*world, *v1beta1.RecoverySchedule)
		reason, says string
	}{
		"nothing":                  {func(*world, *v1beta1.RecoverySchedule) {}, "", ""},
		"deleted":                  {func(w *world, s *v1beta1.RecoverySchedule) { w.must(w.store.Store.Delete(w.t.Context(), s)) }, "Interrupted", "schedule nightly, which requested the run, was deleted"},
		"suspended":                {edit(func(_ *world, s *v1beta1.RecoverySchedule) { s.Spec.Suspend = true }), "Interrupted", "is suspended"},
		"edited":                   {edit(func(_ *world, s *v1beta1.RecoverySchedule) { s.Spec.Teardown.Cron = "0 22 * * *" }), "Interrupted", "another timetable"},
		"for others":               {edit(func(_ *world, s *v1beta1.RecoverySchedule) { s.Spec.PlanRef.Name = "test" }), "Interrupted", "no longer selects plan plan"},
		"a hold that has begun":    {holdFrom(0), "Held", "audit"},
		"a hold that begins later": {holdFrom(24 * time.Hour), "", ""},
		"its time":                 {func(w *world, _ *v1beta1.RecoverySchedule) { w.clock.Step(3 * time.Hour) }, "NotStarted", "could not start by"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.existing(earlier)
			s := w.nightly()
			by := metav1.NewMicroTime(w.clock.Now().Add(2 * time.Hour))
			run := &v1beta1.RecoveryRun{Namespace: namespace, Name: "run", CreationTimestamp: metav1.NewTime(w.clock.Now())}
			run.Spec = v1beta1.RecoveryRunSpec{
				PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationTeardown,
				Schedule: &v1beta1.ScheduledTime{
					Name: s.Name, UID: s.UID, Timetable: schedules.Digest(&s.Spec), Due: metav1.NewMicroTime(w.clock.Now()), StartBy: &by,
				},
			}
			w.must(w.store.Store.Create(t.Context(), run))
			test.meanwhile(w, s)
			run = w.finish("run")
			f := run.Status.Failure
			if test.reason == "" {
				if f != nil || len(w.clusters()) != 0 {
					t.Errorf("failure %+v, clusters %v", f, w.clusters())
				}
				return
			}
			if f == nil || f.Reason != test.reason || !strings.Contains(f.Message, test.says) {
				t.Errorf("failure %+v, want %s: %s", f, test.reason, test.says)
			}
			if run.Status.StartedAt != nil || len(w.clusters()) != 1 {
				t.Errorf("started at %v, clusters %v", run.Status.StartedAt, w.clusters())
			}
		})
	}
}

// TestRequestedBy checks that a change of a wakes those of its runs that have not started,
// and no others.
func TestRequestedBy(t *testing.T) {
	w := newWorld(t)
	started := metav1.NewMicroTime(w.clock.Now())
	for name, by := range map[string]string{"waits": "nightly", "works": "nightly", "another": "weekly"} {
		run := &v1beta1.RecoveryRun{Namespace: namespace, Name: name}
		run.Spec.Schedule = &v1beta1.ScheduledTime{Name: by, UID: types.UID(by)}
		w.must(w.store.Store.Create(t.Context(), run))
		if name == "works" {
			run.Status.StartedAt = &started
			w.must(w.store.Store.Status().Update(t.Context(), run))
		}
	}
	if got := (wakes{cached: w.store.Store}).requestedBy(t.Context(), w.nightly()); len(got) != 1 || got[0].Name != "waits" {
		t.Errorf("woken: %v", got)
	}
}

// TestHoldDuringTheLastProof places a hold while a run lists the namespace for its deletion.
func TestHoldDuringTheLastProof(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w := newWorld(t)
		w.plan(nil)
		w.existing(earlier)
		w.requestRun("run", operation)
		hold := sync.OnceFunc(func() { w.hold("late") })
		w.r.Clusters.Destroyer = interceptor.NewClient(interceptor.NewClient(w.store.Store, w.faults()), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				if w.run("run").Status.Deletion.RequestedAt != nil {
					hold()
				}
				return c.List(ctx, list, options...)
			},
		})
		if f := w.finish("run").Status.Failure; f == nil || f.Reason != v1beta1.ReasonHeld || len(w.deletes) > 0 {
			t.Errorf("the %s has the failure %+v, and deleted %v", operation, f, w.deletes)
		}
	}
}
