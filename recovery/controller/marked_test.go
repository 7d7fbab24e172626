package controller

import (
	"errors"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func withHub(p *v1beta1.RecoveryPlan) { p.Spec.Hubs = []v1beta1.Hub{hookHub} }

// TestCancelledTeardownGivesNothingBack marks the plan after the run has suspended Flux and detached the hub.
func TestCancelledTeardownGivesNothingBack(t *testing.T) {
	w := newStoring(t, withHub)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.appliedByFlux("{}")
	w.fail = func(_ string, o client.Object) error {
		if run, ok := o.(*v1beta1.RecoveryRun); ok && run.Status.Deletion.RequestedAt != nil {
			return errors.New("the API server is overloaded")
		}
		return nil
	}
	w.until(w.start("run", v1beta1.OperationTeardown, nil), "the hub", func(run *v1beta1.RecoveryRun) bool {
		return len(run.Status.Calls) > 0 && run.Status.Calls[0].Outcome != ""
	})
	w.mark(metav1.NewTime(w.clock.Now()))
	wantCalls(t, w.failsWith("run", v1beta1.ReasonCancelled), "Detach cmdb Done")
	if !w.owner().Suspended() {
		t.Error("Flux is resumed, so a commit can delete the evidence")
	}
}

func TestMarkThatTheRecordLostStopsAStartedRun(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.stopIn(w.start("run", v1beta1.OperationTeardown, nil), v1beta1.PhaseTeardown)
	w.mark(metav1.NewTime(w.clock.Now()))
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "dev", func(record *v1beta1.ClusterRecordSpec) error {
		record.Compromise = nil
		return nil
	}))
	w.failsWith("run", v1beta1.ReasonCancelled, "plan plan was marked as compromised")
	if len(w.deletes) > 0 {
		t.Errorf("the run deleted the evidence: %v", w.deletes)
	}
}

func TestMarkKeepsAVerifiedClusterFromItsHub(t *testing.T) {
	w := newStoring(t, withHub)
	w.stopIn(w.start("run", v1beta1.OperationRebuild, nil), v1beta1.PhaseRegister)
	woken := func() int { return len((wakes{cached: w.store.Store}).stoppedBy(t.Context(), w.planNow())) }
	before := woken()
	if w.mark(metav1.NewTime(w.clock.Now())); before != 0 || woken() != 1 {
		t.Errorf("the plan wakes %d runs, and %d with the mark", before, woken())
	}
	if w.failsWith("run", v1beta1.ReasonCancelled); len(w.posts) > 0 {
		t.Errorf("the hub got %+v", w.posts)
	}
}

// TestMarkStopsAFailoverToTheSameRepository marks only the plan of the old cluster.
func TestMarkStopsAFailoverToTheSameRepository(t *testing.T) {
	for _, phase := range []v1beta1.Phase{v1beta1.PhaseFence, v1beta1.PhaseWaves, v1beta1.PhaseSwitch} {
		t.Run(string(phase), func(t *testing.T) {
			w := newStoring(t, func(p *v1beta1.RecoveryPlan) {
				switches(p)
				p.Spec.Failover.Fence = v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: &v1beta1.Hook{URL: "https://power.example.com/off"}}
			})
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			w.stopIn(w.start("run", v1beta1.OperationFailover, w.toStandby()), phase)
			w.mark(metav1.NewTime(w.clock.Now()))
			before := w.calls()
			if w.failsWith("run", v1beta1.ReasonCancelled); !slices.Equal(w.calls(), before) {
				t.Errorf("the hooks were %v", w.calls())
			}
		})
	}
}
