package controller

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/record"
)

// TestCancelledFailoverContinues kills the controller at each write of a failover and cancels the run
// before the next controller starts. Requested again, the failover is completed in every case, and
// the Cluster is not created twice.
func TestCancelledFailoverContinues(t *testing.T) {
	begin := func(t *testing.T) (*world, capi.Incarnation) {
		w := newWorld(t)
		w.plan(switches)
		w.other()
		old := w.existing(earlier)
		w.requestRun("over", v1beta1.OperationFailover)
		return w, old
	}
	w, _ := begin(t)
	w.succeeds("over")
	for _, k := range disturbed(t, 1, w.writes) {
		for _, after := range []bool{false, true} {
			t.Run(fmt.Sprintf("write %d after=%t", k, after), func(t *testing.T) {
				t.Parallel()
				w, old := begin(t)
				w.killAt, w.after = k, after
				for w.killAt != 0 {
					w.step("over")
				}
				if run := w.run("over"); run.Status.FinishedAt == nil {
					w.revise("over", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"} })
				}
				run := w.finish("over")
				if run.Status.Failure == nil {
					return // it was too late to cancel
				}
				w.engine.wrote = map[string]int{}
				w.requestRun("again", v1beta1.OperationFailover)
				w.succeeds("again")
				s := w.active()
				if s.Plan != "other" || s.Pending.Plan != "" || w.deletes[old.UID] != 1 || len(w.deletes) != 1 {
					t.Errorf("after %s: %+v serves, deleted %v", run.Status.Failure.Message, s, w.deletes)
				}
			})
		}
	}
}

// TestLateSwitchChangesNothingNewer sends users elsewhere while a switch is on its way, as the
// successor of a frozen process does. The switch must not overwrite that.
func TestLateSwitchChangesNothingNewer(t *testing.T) {
	w := newWorld(t)
	w.plan(byDirectory)
	w.other()
	w.existing(earlier)
	record := &corev1.ConfigMap{Namespace: namespace, Name: "record", Data: map[string]string{"to": "dev"}}
	w.must(w.store.Store.Create(t.Context(), record))
	overtaken := false
	w.beforeApply = func() {
		if !overtaken {
			overtaken = true
			record.Data["to"] = "elsewhere"
			w.must(w.store.Store.Update(t.Context(), record))
			run := w.run("over")
			run.Status.Epoch++ // as Claim does in another process
			w.must(w.store.Store.Status().Update(t.Context(), run))
		}
	}
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the switch", func(*v1beta1.RecoveryRun) bool { return overtaken })
	for range 5 {
		w.step("over")
	}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKeyFromObject(record), record))
	if record.Data["to"] != "elsewhere" || w.applies != 1 {
		t.Errorf("the record leads to %s after %d requests", record.Data["to"], w.applies)
	}
	w.replace()
	w.succeeds("over")
	w.must(w.store.Store.Get(t.Context(), client.ObjectKeyFromObject(record), record))
	if record.Data["to"] != "spare" {
		t.Errorf("in the end the record leads to %s", record.Data["to"])
	}
}

// TestSwitchMeetsAConflict checks that a concurrent write, for example by a DNS controller, does
// not fail the switch.
func TestSwitchMeetsAConflict(t *testing.T) {
	w := newWorld(t)
	w.plan(byDirectory)
	w.other()
	w.existing(earlier)
	record := &corev1.ConfigMap{Namespace: namespace, Name: "record", Data: map[string]string{"to": "dev"}}
	w.must(w.store.Store.Create(t.Context(), record))
	w.beforeApply = func() {
		if w.applies == 1 {
			record.Annotations = map[string]string{"published": "yes"}
			w.must(w.store.Store.Update(t.Context(), record))
		}
	}
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	w.must(w.store.Store.Get(t.Context(), client.ObjectKeyFromObject(record), record))
	if record.Data["to"] != "spare" || w.applies != 2 {
		t.Errorf("the record leads to %s after %d requests", record.Data["to"], w.applies)
	}
}

// TestCompletesByTheMark checks that a Cluster whose UID was not pinned belongs to the failed run
// only if it has that run's mark.
func TestCompletesByTheMark(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the new Cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	pending := w.active().Pending
	found, err := w.r.Clusters.Observe(t.Context(), namespace, "spare")
	w.must(err)
	if going := record.Continues(pending, pending.ClusterDigest, found); going != found.UID {
		t.Errorf("it goes on with %+v", going)
	}
	found.Stamp.Run = "another"
	if going := record.Continues(pending, pending.ClusterDigest, found); going != "" {
		t.Errorf("it goes on with the Cluster of another run: %+v", going)
	}
}
