package controller

import (
	"fmt"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestKillAtEveryWrite kills the controller at each write of each operation, before and after the
// write takes effect. The next controller finishes the run with the same outcome, each Cluster
// deleted once and each object created once.
func TestKillAtEveryWrite(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown, v1beta1.OperationDrill, v1beta1.OperationFailover} {
		t.Run(string(operation), func(t *testing.T) {
			begin := func(t *testing.T) *world {
				w := newWorld(t)
				w.plan(func(p *v1beta1.RecoveryPlan) { needsApproval(p); switches(p) })
				w.other()
				w.engine.frozen = madeUp()
				w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
				w.requestBy("ada", "run", operation)
				w.approver = "grace"
				return w
			}
			killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
				if run.Status.Phase != "Succeeded" {
					t.Errorf("%s: %+v", run.Status.Phase, run.Status.Failure)
				}
				if calls := w.calls(); operation == v1beta1.OperationFailover && (len(calls) != 2 || !w.serves("other", 1)) {
					t.Errorf("hooks were called with the keys %v, and %+v serves", calls, w.active())
				}
				if r := w.report(run); string(r.Result) != "Succeeded" || operation != v1beta1.OperationTeardown && len(r.Waves) == 0 {
					t.Errorf("report: result %q, %d waves", r.Result, len(r.Waves))
				}
			}}.everywhere(t)
		})
	}
}

// TestErrorAtEveryWrite lets each write fail once, with and without effect.
func TestErrorAtEveryWrite(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown, v1beta1.OperationDrill, v1beta1.OperationFailover} {
		t.Run(string(operation), func(t *testing.T) {
			begin := func(t *testing.T) *world {
				w := newWorld(t)
				w.plan(switches)
				w.other()
				w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
				w.requestRun("run", operation)
				return w
			}
			w := begin(t)
			w.succeeds("run")
			for _, k := range disturbed(t, 1, w.writes) {
				t.Run(fmt.Sprintf("write %d", k), func(t *testing.T) {
					t.Parallel()
					w, n := begin(t), 0
					w.fail = func(string, client.Object) error {
						if n++; n == k {
							return fmt.Errorf("the API server is overloaded")
						}
						return nil
					}
					w.succeeds("run")
					if operation == v1beta1.OperationFailover && !w.serves("other", 1) {
						t.Errorf("%+v serves", w.active())
					}
				})
			}
		})
	}
}
