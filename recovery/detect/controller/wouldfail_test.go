package controller_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestRunWouldFail checks that a policy reports in advance why its run would be refused. It still acts
// when the cluster dies, because the cause may be fixed by then.
func TestRunWouldFail(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		standby := w.plan("standby", "standby")
		p := w.healthyPolicy(failOverTo("standby"))
		w.until(p, "sure", has(v1beta1.ConditionReady, "Watching"))

		plan := &v1beta1.RecoveryPlan{ObjectMeta: w.named("prod")}
		hook := v1beta1.SwitchHook{Name: "dns", URL: "https://dns.example.com", SecretRef: &v1beta1.LocalSecretReference{Name: "dns"}}
		w.edit(plan, func() { plan.Spec.Failover = &v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{hook}} })
		w.until(p, "the Secret of a hook", has(v1beta1.ConditionReady, "WouldFail"))
		w.must(w.c.Create(t.Context(), &corev1.Secret{ObjectMeta: w.named("dns")}))

		recoverable := func(status metav1.ConditionStatus) {
			w.must(w.c.Get(t.Context(), client.ObjectKeyFromObject(standby), standby))
			standby.Status.Conditions = []metav1.Condition{{
				Type: v1beta1.ConditionRecoverable, Status: status, Reason: "Unrecoverable", Message: "Git: the branch is gone",
				ObservedGeneration: standby.Generation, LastTransitionTime: metav1.Now(),
			}}
			w.must(w.c.Status().Update(t.Context(), standby))
		}
		recoverable(metav1.ConditionTrue)
		w.until(p, "sure again", has(v1beta1.ConditionReady, "Watching"))
		recoverable(metav1.ConditionFalse)
		w.until(p, "the branch", has(v1beta1.ConditionReady, "WouldFail"))
		w.set("prod", refused)
		w.until(p, "requested", requested)
	})
}
