package controller

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// asking returns a Service that requests an address.
func asking(address string) manifests.Object {
	return manifests.Object{
		Unstructured: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Service", "metadata": map[string]any{"namespace": "shop", "name": "web"},
			"spec": map[string]any{"type": "LoadBalancer", "loadBalancerIP": address},
		}},
		Origin: manifests.Origin{File: "state/web.yaml", Line: 3},
	}
}

// leaving returns a world in which a teardown left an address behind that the manifests request.
func leaving(t *testing.T) *world {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.state = []manifests.Object{asking("192.0.2.1")}
	lb := []drain.Entry{{Kind: drain.LoadBalancer, ID: "192.0.2.1", Object: "Service shop/web"}}
	w.drains.survey.Ledger, w.drains.out = lb, drain.Outcome{Left: lb, Waiting: "Service shop/web"}
	w.requestRun("down", v1beta1.OperationTeardown)
	if f := w.finish("down").Status.Failure; f != nil {
		t.Fatalf("the teardown failed: %+v", f)
	}
	w.drains.survey.Ledger, w.drains.out = nil, drain.Outcome{Complete: true}
	return w
}

func (w *world) waive(until time.Time) {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: "plan"}, plan))
	plan.Spec.Teardown.Loss.Waivers = []v1beta1.LossWaiver{{Leftover: "192.0.2.1", Reason: "released by hand", Until: metav1.NewTime(until)}}
	w.must(w.store.Store.Update(w.t.Context(), plan))
}

func TestLeftoverCollides(t *testing.T) {
	for name, test := range map[string]struct {
		change    func(*world)
		operation v1beta1.Operation
		collides  bool
	}{
		"rebuild":                  {operation: v1beta1.OperationRebuild, collides: true},
		"drill":                    {operation: v1beta1.OperationDrill, collides: true},
		"teardown":                 {operation: v1beta1.OperationTeardown},
		"another address":          {change: func(w *world) { w.engine.state = []manifests.Object{asking("192.0.2.2")} }, operation: v1beta1.OperationRebuild},
		"waived":                   {change: func(w *world) { w.waive(w.clock.Now().Add(time.Hour)) }, operation: v1beta1.OperationRebuild},
		"waived, but no more":      {change: func(w *world) { w.waive(w.clock.Now()) }, operation: v1beta1.OperationRebuild, collides: true},
		"the teardown was deleted": {change: (*world).deleteFinishedRuns, operation: v1beta1.OperationRebuild, collides: true},
		"refused once before":      {change: func(w *world) { w.requestRun("first", v1beta1.OperationRebuild); w.finish("first") }, operation: v1beta1.OperationRebuild, collides: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := leaving(t)
			if test.change != nil {
				test.change(w)
			}
			w.requestRun("run", test.operation)
			f := w.finish("run").Status.Failure
			if !test.collides && f != nil || test.collides && (f == nil || f.Reason != "LeftoverCollides" || f.Phase != v1beta1.PhasePreflight) {
				t.Fatalf("failure %+v, want a collision: %t", f, test.collides)
			}
			if test.collides && !strings.Contains(f.Message, "LoadBalancer 192.0.2.1 may still be in use by a deleted Cluster (run down, ") {
				t.Errorf("it says %q", f.Message)
			}
			if test.collides && !strings.Contains(f.Message, "but Service shop/web (state/web.yaml:3) requests it in spec.loadBalancerIP; nothing was deleted. Release it by hand") {
				t.Errorf("it says %q", f.Message)
			}
		})
	}
}

// TestVerifiedAfterALeftover checks that a later verification proves that the leftover blocks
// nothing.
func TestVerifiedAfterALeftover(t *testing.T) {
	w := leaving(t)
	w.waive(w.clock.Now().Add(time.Hour))
	w.requestRun("up", v1beta1.OperationRebuild)
	if f := w.finish("up").Status.Failure; f != nil {
		t.Fatalf("%+v", f)
	}
	w.waive(w.clock.Now().Add(-time.Hour))
	w.insist("again")
	if f := w.finish("again").Status.Failure; f != nil {
		t.Errorf("%+v", f)
	}
}

// TestRetryDespiteALeftover continues with a cluster that may use the address by now.
func TestRetryDespiteALeftover(t *testing.T) {
	w := leaving(t)
	w.waive(w.clock.Now().Add(time.Hour))
	w.engine.applyErr = recovery.Faultf("NotApplied", "Service shop/web failed")
	w.requestRun("first", v1beta1.OperationRebuild)
	w.finish("first")
	w.engine.applyErr = nil
	w.waive(w.clock.Now().Add(-time.Hour))
	w.retry("second", "first")
	if f := w.finish("second").Status.Failure; f != nil {
		t.Errorf("%+v", f)
	}
}

func TestLeftoversOutliveThePlan(t *testing.T) {
	w := leaving(t)
	w.copyPlan("renamed")
	w.must(w.store.Store.Delete(t.Context(), w.planNow()))
	w.refusedBoth("renamed", v1beta1.OperationRebuild, "LeftoverCollides", "LoadBalancer 192.0.2.1")
}
