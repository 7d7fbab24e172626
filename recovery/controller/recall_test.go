package controller

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// recorded drives a run until it has recorded the deletion of its drained cluster. The controller
// stops before it sends the deletion.
func recorded(t *testing.T, change func(*v1beta1.RecoveryRunSpec)) *world {
	w := newWorld(t)
	w.plan(labeled)
	w.nightly()
	w.verified("dev")
	w.sibling("other", false)
	w.requestRun("run", v1beta1.OperationTeardown)
	if change != nil {
		w.revise("run", change)
	}
	w.fail = func(verb string, o client.Object) error {
		if _, ok := o.(*clusterv1.Cluster); ok && verb == "delete" {
			return errors.New("overloaded")
		}
		return nil
	}
	w.until("run", "the record", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Deletion.RequestedAt != nil
	})
	if len(w.drains.stopped) != 1 || len(w.deletes) != 0 {
		t.Fatalf("stopped %v, deleted %v", w.drains.stopped, w.deletes)
	}
	w.fail = nil
	w.clock.Step(time.Minute)
	return w
}

func (w *world) hold(name string) {
	w.t.Helper()
	hold := &v1beta1.Hold{Namespace: namespace, Name: name}
	hold.Spec = v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Reason: "a demo", Until: new(metav1.NewTime(w.clock.Now().Add(time.Hour)))}
	w.must(w.store.Store.Create(w.t.Context(), hold))
}

// holdAll stops the automatic runs of all namespaces.
func (w *world) holdAll() {
	w.t.Helper()
	w.r.observer.System = "refloat-system"
	hold := &v1beta1.Hold{Namespace: w.r.observer.System, Name: "stop"}
	hold.Spec = v1beta1.HoldSpec{Runs: v1beta1.HoldAutomatic, Reason: "the data center moves"}
	w.must(w.store.Store.Create(w.t.Context(), hold))
}

// untouched checks that the cluster works as before the run.
func (w *world) untouched(run *v1beta1.RecoveryRun) {
	w.t.Helper()
	if len(w.deletes) != 0 || len(w.clusters()) != 1 {
		w.t.Errorf("deleted %v, there are %v", w.deletes, w.clusters())
	}
	if len(w.drains.stopped) != 0 {
		w.t.Error("what the drain stopped was not started again")
	}
	if p := run.Status.Deletion; p.RequestedAt != nil {
		w.t.Errorf("recorded is %+v", p)
	}
}

// TestRecalledDeletion changes something between the record of a deletion and the deletion, while
// no controller is running and while one retries.
func TestRecalledDeletion(t *testing.T) {
	byTimetable := func(s *v1beta1.RecoveryRunSpec) {
		s.Schedule = &v1beta1.ScheduledTime{Name: "nightly", UID: "nightly"}
	}
	for name, test := range map[string]struct {
		request func(*v1beta1.RecoveryRunSpec)
		between func(*world)
		reason  string
		says    string
	}{
		"a hold":              {between: func(w *world) { w.hold("demo") }, reason: "Held", says: "its drain had begun"},
		"a hold of all plans": {request: byTimetable, between: (*world).holdAll, reason: "Held", says: "its drain had begun"},
		"a cancel": {between: func(w *world) {
			w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "wrong cluster"} })
		}, reason: "Cancelled", says: "wrong cluster"},
		"a budget": {between: func(w *world) { w.budget(perHour(0)) }, reason: "BudgetExceeded", says: "was not deleted"},
	} {
		for _, restarted := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s restarted=%t", name, restarted), func(t *testing.T) {
				t.Parallel()
				w := recorded(t, test.request)
				if restarted {
					w.replace()
				}
				test.between(w)
				run := w.failsWith("run", test.reason, test.says)
				w.untouched(run)
				if strings.Contains(run.Status.Failure.Message, "has begun and continues") {
					t.Errorf("it says %q", run.Status.Failure.Message)
				}
			})
		}
	}
}

// TestClusterFailsAfterTheSlot checks that a run with a slot does not delete its cluster if another
// one of the budget fails before that.
func TestClusterFailsAfterTheSlot(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.verified("dev")
	w.sibling("other", true)
	w.budget(mostDown("1"), waitFor(0))
	w.requestRun("run", v1beta1.OperationTeardown)
	w.fail = func(verb string, o client.Object) error {
		if _, ok := o.(*clusterv1.Cluster); ok && verb == "delete" {
			return errors.New("overloaded")
		}
		return nil
	}
	w.until("run", "its slot", func(*v1beta1.RecoveryRun) bool { return len(w.budgeted().Status.Slots) == 1 })
	w.fail = nil
	w.must(w.store.Store.Delete(t.Context(), &clusterv1.Cluster{Namespace: namespace, Name: "other"}))
	if w.failsWith("run", "BudgetExceeded", "down or about to be: other"); len(w.deletes) != 0 {
		t.Errorf("deleted %v", w.deletes)
	}
}

// TestDeletedBeforeTheDeletion deletes the run itself.
func TestDeletedBeforeTheDeletion(t *testing.T) {
	w := recorded(t, nil)
	w.replace()
	w.must(w.store.Store.Delete(t.Context(), w.run("run")))
	w.cancel(w.r)
	if len(w.deletes) != 0 || len(w.drains.stopped) != 0 {
		t.Errorf("deleted %v, stopped %v", w.deletes, w.drains.stopped)
	}
}

// TestLateRequestAfterARecall lets a deletion that seemed to fail arrive after the run withdrew it.
func TestLateRequestAfterARecall(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	var late func() error
	slow := interceptor.NewClient(w.store.Store, interceptor.Funcs{
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
			if _, ok := o.(*clusterv1.Cluster); !ok || late != nil {
				return c.Delete(ctx, o, opts...)
			}
			late = func() error { return c.Delete(context.WithoutCancel(ctx), o, opts...) }
			w.hold("demo")
			return errors.New("the connection was lost")
		},
	})
	options := w.options()
	options.Drainer = w.drains
	w.r = newReconciler(slow, slow, w.store.Clusters(slow), options, w.r.Events, func(work func()) { work() }, func(client.ObjectKey) {})
	w.failsWith("run", "Held")
	if late == nil {
		t.Fatal("it sent nothing")
	}
	if err := late(); !apierrors.IsConflict(err) {
		t.Errorf("the late request was answered with %v", err)
	}
	if len(w.clusters()) != 1 {
		t.Error("the cluster is gone")
	}
}
