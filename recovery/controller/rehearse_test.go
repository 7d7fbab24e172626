package controller

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/validate"
)

// TestRefusedObjectsKeepTheCluster checks that a run does not delete a cluster if the API server of
// the next one would refuse an object. If that is unknown, the run continues.
func TestRefusedObjectsKeepTheCluster(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationTeardown} {
		t.Run(string(operation), func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			inc := w.existing(earlier)
			w.engine.rehearsal.Refusals = []manifests.Problem{{
				Object: manifests.ID{Kind: "Pod", Namespace: "shop", Name: "web"}, File: "state/a.yaml", Line: 3, Message: "spec.hostname: too long",
			}}
			w.requestRun("run", operation)
			f := w.finish("run").Status.Failure
			if f == nil || f.Reason != v1beta1.ReasonUnrecoverable || !strings.Contains(f.Message, "Pod shop/web (state/a.yaml:3) cannot be created") {
				t.Errorf("failure %+v", f)
			}
			if w.uid("dev") != inc.UID || len(w.deletes) > 0 {
				t.Error("the cluster was deleted")
			}
			w.engine.rehearsal = validate.Result{Gaps: []validate.Gap{{Reason: "no answer", Count: 1}}}
			w.requestRun("again", operation)
			if f := w.finish("again").Status.Failure; f != nil {
				t.Errorf("what is not known stops a run: %+v", f)
			}
		})
	}
}

// TestRunWaitsForTheHelper checks that a run deletes no cluster while refloat-helper is missing, with
// which it tests whether the objects can be created.
func TestRunWaitsForTheHelper(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	inc := w.existing(earlier)
	w.engine.rehearseErr = fmt.Errorf("no helper: %w", &helper.UnavailableError{})
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "the helper", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "no helper")
	})
	if w.uid("dev") != inc.UID || len(w.deletes) > 0 {
		t.Error("the cluster was deleted")
	}
	w.engine.rehearseErr = nil
	if f := w.finish("run").Status.Failure; f != nil {
		t.Errorf("failure %+v", f)
	}
}

// TestPolicyWaitsForTheHelper checks the same for the failover of a policy. It takes the cluster for
// dead, which may only be silent.
func TestPolicyWaitsForTheHelper(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	inc, since := w.existing(earlier), metav1.NewMicroTime(w.clock.Now())
	w.store.Workload(inc.UID).Stop()
	policy := &v1beta1.FailoverPolicy{Namespace: namespace, Name: "prod", UID: "policy-uid"}
	policy.Status.Outages = []v1beta1.Outage{{ClusterUID: inc.UID, Since: since, ConfirmedAt: since}}
	w.must(w.store.Store.Create(t.Context(), policy))
	run := &v1beta1.RecoveryRun{Namespace: namespace, Name: "run", Spec: v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationFailover, Failover: takesOver(v1beta1.OperationFailover),
		Expect:   v1beta1.Expectation{ClusterUID: inc.UID, State: v1beta1.ExpectDead},
		Proposal: &v1beta1.Proposal{Name: "prod", UID: policy.UID, OutageSince: since},
	}}
	w.must(w.store.Store.Create(t.Context(), run))
	w.engine.rehearseErr = fmt.Errorf("no helper: %w", &helper.UnavailableError{})
	w.until("run", "the helper", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "no helper")
	})
	if len(w.deletes) > 0 {
		t.Error("the cluster was deleted")
	}
}
