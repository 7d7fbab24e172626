package controller_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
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
	w.endAndDelete(p, failed)
	w.until(p, "repeated", func(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage().Run != failed.Name })
	second := &v1beta1.RecoveryRun{}
	w.must(w.c.Get(t.Context(), client.ObjectKey{Namespace: p.Namespace, Name: p.Status.LastOutage().Run}, second))
	if got := second.Spec; got.Skipped == nil || got.Expect.ClusterUID != "left" || !got.Proposal.NeedsApproval {
		t.Errorf("the request is %+v", got)
	}
	w.runs(1)
}

// endAndDelete ends a run, and deletes it as early as its finalizer would allow.
func (w *world) endAndDelete(p *v1beta1.FailoverPolicy, run *v1beta1.RecoveryRun) {
	if !detect.Awaits(p, run) {
		w.t.Error("the run can be deleted before the policy has seen its end")
	}
	w.must(w.c.Status().Update(w.t.Context(), run))
	w.until(p, "informed", func(p *v1beta1.FailoverPolicy) bool { return !detect.Awaits(p, run) })
	w.must(w.c.Delete(w.t.Context(), run))
}

func TestSecondAttemptNeedsNoFirstRun(t *testing.T) {
	inMemory(t, func(_ *testing.T, w *world) {
		p := w.healthyPolicy(func(s *v1beta1.FailoverPolicySpec) { s.Cooldown = seconds(30) })
		w.set("prod", refused)
		w.until(p, "requested", requested)
		failed := &w.runs(1)[0]
		failed.Status.FinishedAt, failed.Status.Failure = new(metav1.NowMicro()), &v1beta1.Failure{Reason: v1beta1.ReasonTimedOut}
		w.endAndDelete(p, failed)
		w.runs(0)
		w.until(p, "tried again", func(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage().Attempts == 2 })
	})
}
