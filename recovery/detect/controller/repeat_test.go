package controller_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestRunIsRepeatedAfterTheOutage lets a run fail in Waves after its new cluster has ended the outage.
func TestRunIsRepeatedAfterTheOutage(t *testing.T) { inMemory(t, repeatAfterTheOutage) }

func repeatAfterTheOutage(t *testing.T, w *world) {
	p := w.healthyPolicy(nil)
	w.set("prod", refused)
	w.until(p, "requested", requested)
	w.set("prod", up)
	w.until(p, "over", over)
	failed := &w.runs(1)[0]
	failed.Status.FinishedAt, failed.Status.Target = new(metav1.NowMicro()), &v1beta1.Incarnation{Name: "prod", UID: "left"}
	failed.Status.Pinned, failed.Status.FallbackCause = &v1beta1.PinnedInputs{Commit: "bad"}, "it crashes"
	w.must(w.c.Status().Update(t.Context(), failed))
	w.until(p, "repeated", func(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage().Run != failed.Name })
	second := &v1beta1.RecoveryRun{}
	w.must(w.c.Get(t.Context(), client.ObjectKey{Namespace: p.Namespace, Name: p.Status.LastOutage().Run}, second))
	if got := second.Spec; got.Skipped == nil || got.Expect.ClusterUID != "left" || !got.Proposal.NeedsApproval {
		t.Errorf("the request is %+v", got)
	}
	w.runs(2)
}
