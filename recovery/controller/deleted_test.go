package controller

import (
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// vanishes drives a deleted run until it and all of its locks are gone.
func (w *world) vanishes(name string) {
	w.t.Helper()
	for range 100 {
		if err := w.reconcile(name); err != nil && w.read() != nil {
			w.replace()
		}
		w.must(w.store.Settle(w.t.Context()))
		w.clock.Step(time.Second)
		err := w.store.Store.Get(w.t.Context(), requestFor(name).NamespacedName, &v1beta1.RecoveryRun{})
		if client.IgnoreNotFound(err) != nil {
			w.t.Fatal(err)
		}
		if err == nil {
			continue
		}
		if holders := w.holders(); len(holders) > 0 {
			w.t.Errorf("the runs %v hold locks", holders)
		}
		return
	}
	w.t.Fatalf("run %s was deleted and stays: %+v", name, w.run(name).Status)
}

// TestRunIsDeletedAtEveryWrite deletes the run after each of its writes while no controller is
// running. The run ends, releases its locks and leaves no drill behind. The same can be requested
// again, and a failover can also be undone.
func TestRunIsDeletedAtEveryWrite(t *testing.T) {
	for name, test := range map[string]struct{ operation, then v1beta1.Operation }{
		"Rebuild":               {v1beta1.OperationRebuild, v1beta1.OperationRebuild},
		"Teardown":              {v1beta1.OperationTeardown, v1beta1.OperationTeardown},
		"Drill":                 {v1beta1.OperationDrill, v1beta1.OperationDrill},
		"Failover":              {v1beta1.OperationFailover, v1beta1.OperationFailover},
		"Failover, then undone": {v1beta1.OperationFailover, v1beta1.OperationFailback},
	} {
		t.Run(name, func(t *testing.T) {
			deletedAtEveryWrite(t, func(t *testing.T) *world {
				w := newWorld(t)
				w.plan(switches)
				w.other()
				w.requestRun("first", v1beta1.OperationRebuild) // the active cluster matches the repository
				w.succeeds("first")
				w.clock.Step(2 * time.Hour)
				w.requestRun("run", test.operation)
				return w
			}, func(_ *testing.T, w *world) { w.again(test.then) })
		})
	}
}

// again creates the run that follows a deleted one, and checks its result.
func (w *world) again(operation v1beta1.Operation) {
	w.t.Helper()
	serving := w.active()
	began := serving != nil && (serving.Pending.Plan != "" || serving.Plan != "plan")
	want := "plan"
	switch {
	case operation == v1beta1.OperationFailback && !began:
		return // there is nothing to undo
	case operation == v1beta1.OperationFailover && began && serving.Pending.Plan == "":
		return // it was committed
	case operation == v1beta1.OperationFailover:
		want = "other"
	}
	if operation == v1beta1.OperationRebuild {
		w.insist("again")
	} else {
		w.requestRun("again", operation)
	}
	w.succeeds("again")
	if s := w.active(); s != nil && (s.Plan != want || s.Pending.Plan != "") {
		w.t.Errorf("%+v serves, want %s", s, want)
	}
}
