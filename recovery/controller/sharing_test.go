package controller

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestAnotherPlanOfTheCluster has two plans for one cluster, for example to try another branch.
// What protects the cluster in one plan applies to runs of the other.
func TestAnotherPlanOfTheCluster(t *testing.T) {
	twin := func(rule v1beta1.TeardownRule) func(*v1beta1.RecoveryPlan) {
		return func(p *v1beta1.RecoveryPlan) { p.Name, p.Spec.Teardown.Policy = "twin", rule }
	}
	for name, test := range map[string]struct {
		twin        v1beta1.TeardownRule
		cluster     string
		held        bool
		frozen      bool // by a budget
		wants, says string
	}{
		"forbids":                {twin: v1beta1.TeardownForbidden, wants: "TeardownForbidden", says: "plan twin is also for cluster dev and forbids"},
		"asks for approval":      {twin: v1beta1.TeardownNeedsApproval, wants: "TeardownForbidden", says: "requires approval for its teardown"},
		"has a hold":             {twin: v1beta1.TeardownAllowed, held: true, wants: "Held", says: "a demo"},
		"has a budget":           {twin: v1beta1.TeardownAllowed, frozen: true, wants: "BudgetExceeded", says: "it allows no deletions"},
		"allows":                 {twin: v1beta1.TeardownAllowed},
		"is for another cluster": {twin: v1beta1.TeardownForbidden, cluster: "prod", held: true, frozen: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			other := &v1beta1.RecoveryPlan{}
			w.must(w.store.Store.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "plan"}, other))
			other.ResourceVersion, other.UID = "", ""
			twin(test.twin)(other)
			if test.cluster != "" {
				other.Spec.Cluster.Name = test.cluster
			}
			if test.frozen {
				labeled(other)
				w.budget(perHour(0), waitFor(0))
			}
			w.must(w.store.Store.Create(t.Context(), other))
			if test.held {
				w.must(w.store.Store.Create(t.Context(), &v1beta1.Hold{
					Namespace: namespace, Name: "demo",
					Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "twin"}, Reason: "a demo", Until: new(metav1.NewTime(w.clock.Now().Add(time.Hour)))},
				}))
			}
			w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
			w.requestRun("run", v1beta1.OperationTeardown)
			if test.wants == "" {
				w.succeeds("run")
				return
			}
			if w.failsWith("run", test.wants, test.says); len(w.deletes) > 0 {
				t.Errorf("deleted: %v", w.deletes)
			}
		})
	}
}
