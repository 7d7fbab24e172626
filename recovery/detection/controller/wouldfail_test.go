package controller_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/e2e/scheduleload"
)

// TestRunWouldFail checks that a policy reports in advance why its run would be refused. It still acts
// when the cluster dies, because the cause may be fixed by then.
func TestRunWouldFail(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	standby := scheduleload.Plan("standby")
	standby.Namespace, standby.Spec.Cluster.Name = w.ns, "standby"
	w.must(w.c.Create(t.Context(), standby))
	w.start(nil)
	p := w.policy("prod", func(s *v1alpha1.FailoverPolicySpec) {
		s.Action = v1alpha1.FailoverAction{Operation: v1alpha1.FailoverToStandby, To: &v1alpha1.PlanReference{Name: "standby"}}
	})
	w.until(p, "healthy", lives)
	w.until(p, "sure", has(v1alpha1.ConditionReady, "Watching"))

	plan := &v1alpha1.RecoveryPlan{}
	w.must(w.c.Get(t.Context(), client.ObjectKey{Namespace: w.ns, Name: "prod"}, plan))
	plan.Spec.Failover = &v1alpha1.PlanFailover{Switch: []v1alpha1.SwitchHook{
		{Name: "dns", URL: "https://dns.example.com", SecretRef: &v1alpha1.LocalSecretReference{Name: "dns"}},
	}}
	w.must(w.c.Update(t.Context(), plan))
	w.until(p, "the Secret of a hook", has(v1alpha1.ConditionReady, "WouldFail"))
	w.must(w.c.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "dns"}}))

	recoverable := func(status metav1.ConditionStatus) {
		w.must(w.c.Get(t.Context(), client.ObjectKeyFromObject(standby), standby))
		standby.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionRecoverable, Status: status, Reason: "Blocked", Message: "Git: the branch is gone",
			ObservedGeneration: standby.Generation, LastTransitionTime: metav1.Now(),
		}}
		w.must(w.c.Status().Update(t.Context(), standby))
	}
	recoverable(metav1.ConditionTrue)
	w.until(p, "sure again", has(v1alpha1.ConditionReady, "Watching"))
	recoverable(metav1.ConditionFalse)
	w.until(p, "the branch", has(v1alpha1.ConditionReady, "WouldFail"))
	w.set("prod", refused)
	w.until(p, "requested", requested)
}
