package controller_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// edit changes the spec with a patch, because the controller may write the status at any time.
func (w *world) edit(p *v1alpha1.FailoverPolicy, change func(*v1alpha1.FailoverPolicySpec)) {
	w.t.Helper()
	w.must(w.c.Get(w.t.Context(), client.ObjectKeyFromObject(p), p))
	before := client.MergeFrom(p.DeepCopy())
	change(&p.Spec)
	w.must(w.c.Patch(w.t.Context(), p, before))
}

// TestSuspend checks that suspending a policy withdraws its open proposal, and that the policy
// starts again afterwards.
func TestSuspend(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	w.set("prod", refused)
	w.until(p, "requested", requested)
	w.edit(p, func(s *v1alpha1.FailoverPolicySpec) { s.Suspend = true })
	w.until(p, "over", func(p *v1alpha1.FailoverPolicy) bool { return p.Status.Outage.OverAt != nil })
	if run := w.runs(1)[0]; run.Spec.Cancel == nil {
		t.Error("the proposal was not taken back")
	}
}

// TestHoldRunsOut checks that a policy notices the end of a hold, although the Hold does not
// change.
func TestHoldRunsOut(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	until := metav1.NewTime(time.Now().Add(6 * time.Second))
	w.must(w.c.Create(t.Context(), &v1alpha1.Hold{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "h"},
		Spec:       v1alpha1.HoldSpec{PlanRef: &v1alpha1.PlanReference{Name: "prod"}, Until: &until, Reason: "I know"},
	}))
	w.until(p, "held", has(v1alpha1.ConditionArmed, "Held"))
	w.set("prod", refused)
	w.until(p, "requested", requested)
	if at := p.Status.Outage.ConfirmedAt; at.Before(&metav1.MicroTime{Time: until.Add(time.Second).Truncate(time.Second)}) {
		t.Errorf("it was confirmed at %s, the hold ended at %s", at, until)
	}
}

// TestAnotherPolicyLeaves checks that the second of two policies for a plan takes over when the
// first one moves to another plan.
func TestAnotherPolicyLeaves(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	other := w.policy("zone", nil)
	w.until(other, "healthy", lives)
	w.edit(other, func(s *v1alpha1.FailoverPolicySpec) { s.PlanRef.Name = "prod" })
	w.until(other, "second", has(v1alpha1.ConditionReady, "AnotherPolicy"))
	w.edit(p, func(s *v1alpha1.FailoverPolicySpec) { s.PlanRef.Name = "zone" })
	w.until(other, "alone", lives)
}

// TestCancelled checks that a run that a user cancelled is not created again.
func TestCancelled(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	w.set("prod", refused)
	w.until(p, "requested", requested)
	run := &w.runs(1)[0]
	before := client.MergeFrom(run.DeepCopy())
	run.Spec.Cancel = &v1alpha1.Cancellation{Reason: "I see to it"}
	w.must(w.c.Patch(t.Context(), run, before))
	before = client.MergeFrom(run.DeepCopy())
	now := metav1.NewMicroTime(time.Now())
	run.Status.FinishedAt = &now
	run.Status.Failure = &v1alpha1.Failure{Phase: v1alpha1.PhaseApproval, Reason: "Cancelled", Message: "m"}
	w.must(w.c.Status().Patch(t.Context(), run, before))
	w.until(p, "left to users", has(v1alpha1.ConditionArmed, "CalledOff"))
	w.runs(1)
}

// TestRunOfAnotherPlan checks that a failover from another plan to this cluster blocks the policy
// until it has ended.
func TestRunOfAnotherPlan(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	run := &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "by-hand"}, Spec: v1alpha1.RecoveryRunSpec{
		PlanRef: v1alpha1.PlanReference{Name: "other"}, Operation: v1alpha1.OperationFailover,
		Failover: &v1alpha1.FailoverRequest{To: v1alpha1.PlanReference{Name: "prod"}},
	}}
	w.must(w.c.Create(t.Context(), run))
	w.until(p, "left to the run", has(v1alpha1.ConditionArmed, "RunUnderWay"))
	w.must(w.c.Delete(t.Context(), run))
	w.until(p, "armed again", has(v1alpha1.ConditionArmed, "Watching"))
}
