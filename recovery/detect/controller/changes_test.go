package controller_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSuspend checks that suspending a policy withdraws its open proposal.
func TestSuspend(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		w.set("prod", refused)
		w.until(p, "requested", requested)
		w.edit(p, func() { p.Spec.Suspend = true })
		w.until(p, "over", over)
		if run := w.runs(1)[0]; run.Spec.Cancel == nil {
			t.Error("the proposal was not taken back")
		}
	})
}

// TestHoldRunsOut checks that a policy notices the end of a hold, although the Hold does not
// change.
func TestHoldRunsOut(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		until := metav1.NewTime(time.Now().Add(time.Minute).Truncate(time.Second))
		w.must(w.c.Create(t.Context(), &v1beta1.Hold{
			ObjectMeta: w.named("h"),
			Spec:       v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "prod"}, Until: &until, Reason: "I know"},
		}))
		w.until(p, "held", has(v1beta1.ConditionArmed, "Held"))
		w.set("prod", refused)
		w.until(p, "requested", requested)
		if at := p.Status.LastRequestedAt; !at.Time.Equal(until.Add(p.Spec.Unhealthy.For.Duration)) {
			t.Errorf("the run was requested at %s, the hold ended at %s", at, until)
		}
	})
}

func TestHoldsOfDevelopersDoNotStopAPolicy(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		until := metav1.NewTime(time.Now().Add(24 * time.Hour))
		for _, prefix := range []string{"prod-snooze-", "prod-wake-", "prod-sleep-"} {
			w.must(w.c.Create(t.Context(), &v1beta1.Hold{
				Namespace: w.ns, Name: prefix + "x7k2p", GenerateName: prefix,
				Spec: v1beta1.HoldSpec{PlanRef: &p.Spec.PlanRef, Until: &until, Reason: "busy"},
			}))
		}
		w.set("prod", refused)
		w.until(p, "requested", requested)
		if !time.Now().Before(until.Time) {
			t.Error("the policy waited for the holds")
		}
	})
}

// TestAnotherPolicyLeaves checks that the second of two policies for a plan takes over when the
// first one moves to another plan.
func TestAnotherPolicyLeaves(t *testing.T) {
	inMemory(t, func(_ *testing.T, w *world) {
		w.start()
		p := w.policy("prod", nil)
		other := w.policy("zone", nil)
		w.until(other, "healthy", lives)
		w.edit(other, func() { other.Spec.PlanRef.Name = "prod" })
		w.until(other, "second", has(v1beta1.ConditionReady, "Conflict"))
		w.edit(p, func() { p.Spec.PlanRef.Name = "zone" })
		w.until(other, "alone", lives)
	})
}

// TestCancelled checks that a run that a user cancelled is not created again.
func TestCancelled(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		w.set("prod", refused)
		w.until(p, "requested", requested)
		run := &w.runs(1)[0]
		w.edit(run, func() { run.Spec.Cancel = &v1beta1.Cancellation{Reason: "I see to it"} })
		run.Status.FinishedAt = new(metav1.NowMicro())
		run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseApproval, Reason: "Cancelled", Message: "m"}
		w.must(w.c.Status().Update(t.Context(), run))
		w.until(p, "left to users", has(v1beta1.ConditionArmed, "CalledOff"))
		w.sleep(time.Minute)
		w.runs(1)
	})
}

// TestRunOfAnotherPlan checks that a failover from another plan to this cluster blocks the policy
// until it has ended.
func TestRunOfAnotherPlan(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		run := &v1beta1.RecoveryRun{ObjectMeta: w.named("by-hand"), Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: "other"}, Operation: v1beta1.OperationFailover,
			Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "prod"}},
		}}
		w.must(w.c.Create(t.Context(), run))
		w.until(p, "left to the run", has(v1beta1.ConditionArmed, "RunInProgress"))
		w.must(w.c.Delete(t.Context(), run))
		w.until(p, "armed again", has(v1beta1.ConditionArmed, "Watching"))
	})
}
