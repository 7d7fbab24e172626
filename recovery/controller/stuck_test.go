package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestStuckDeletion checks that the status, one event and the failure name what blocks a deletion.
func TestStuckDeletion(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.store.HoldDeletion("dev", true)
	told := events.NewFakeRecorder(100)
	w.r.Events = told
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the blocker", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "FakeCluster dev (finalizer fake.infrastructure")
	})
	if waiting := w.run("run").Status.Waiting; waiting.Reason != v1beta1.ReasonClusterDeleting {
		t.Errorf("a provider that has just begun blocks the deletion: %+v", waiting)
	}
	w.clock.Step(20 * time.Minute)
	w.step("run")
	w.clock.Step(time.Hour)
	f := w.finish("run").Status.Failure
	if f == nil || f.Reason != "TimedOut" || f.Cause != "DeletionBlocked" || !strings.Contains(f.Message, "FakeCluster dev (finalizer") {
		t.Errorf("failure %+v", f)
	}
	close(told.Events)
	blocked := 0
	for event := range told.Events {
		if strings.HasPrefix(event, "Warning DeletionBlocked the deletion of Cluster dev is blocked by FakeCluster dev (finalizer") {
			blocked++
		}
	}
	if blocked != 1 {
		t.Errorf("%d events name the blocker, want one", blocked)
	}
}

// TestStuckDeletionByUser checks the same for a deletion that a user started. The run
// continues although the cluster can no longer be read, because it is being deleted anyway.
func TestStuckDeletionByUser(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.store.HoldDeletion("dev", true)
	cluster := &clusterv1.Cluster{}
	w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "dev"}, cluster))
	w.must(w.store.Store.Delete(t.Context(), cluster))
	w.must(w.store.Settle(t.Context()))
	began := w.clock.Now()
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the blocker", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "FakeCluster dev (finalizer fake.infrastructure")
	})
	if took := w.clock.Since(began); took >= recovery.SilenceTimeout {
		t.Errorf("the blocker was named after %s", took)
	}
	w.store.HoldDeletion("dev", false)
	run := w.finish("run")
	if f := run.Status.Failure; f != nil || len(w.deletes) > 0 {
		t.Errorf("failure %+v, deletions %v; want the end of the deletion that was there", f, w.deletes)
	}
	if l := run.Status.Loss; l == nil || l.Unreadable == "" {
		t.Errorf("loss %+v does not say that it is unknown", l)
	}
}

// TestStuckCleanup checks that a stuck cleanup does not block the plan's cluster forever: scheduled
// runs do not wait, and another drill waits only until the cleanup is late.
func TestStuckCleanup(t *testing.T) {
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		waits     bool
	}{"a scheduled teardown": {v1beta1.OperationTeardown, false}, "a drill": {v1beta1.OperationDrill, true}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			live := w.existing(earlier)
			w.requestRun("stuck", v1beta1.OperationDrill)
			made := recovery.TargetName(w.run("stuck"), "dev")
			w.store.HoldDeletion(made, true)
			w.until("stuck", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) == 1 })
			w.requestRun("next", test.operation)
			if !test.waits {
				w.nightly()
				w.revise("next", func(s *v1beta1.RecoveryRunSpec) {
					s.Schedule = &v1beta1.ScheduledTime{Name: "nightly", UID: "nightly"}
				})
			}
			w.step("next")
			w.step("stuck")
			w.step("stuck")
			if waits := !slices.Contains(w.woken, "next"); waits != test.waits {
				t.Errorf("it waits for the cleanup: %t", waits)
			}
			w.clock.Step(time.Hour)
			w.step("stuck")
			w.step("stuck")
			if !slices.Contains(w.woken, "next") {
				t.Error("it waits for a cleanup that is late")
			}
			w.succeeds("next")
			if run := w.run("stuck"); run.Status.FinishedAt != nil || !slices.Contains(w.clusters(), made) {
				t.Error("the cleanup was given up")
			}
			w.store.HoldDeletion(made, false)
			w.succeeds("stuck")
			if n := w.deletes[live.UID]; (n == 0) != test.waits {
				t.Errorf("the live cluster was deleted %d times", n)
			}
		})
	}
}
