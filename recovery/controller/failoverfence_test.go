package controller

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
)

// TestCouldNotFence checks that a run waits for a user if the hook fails, and that only an approval
// for this fence counts.
func TestCouldNotFence(t *testing.T) {
	w := newWorld(t)
	w.plan(byHook)
	w.other()
	w.existing(earlier)
	w.hook = func(m httpclient.Message) (string, error) {
		if strings.HasSuffix(m.Key, "/fence") {
			return "", httpclient.Refusal("power.example.com answers 403 Forbidden")
		}
		return "200 OK", nil
	}
	w.requestRun("over", v1beta1.OperationFailover)
	couldNot := func(run *v1beta1.RecoveryRun) bool {
		return recovery.AskedUnfenced(run) && run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "--unfenced")
	}
	run := w.until("over", "the question", couldNot)
	c := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionFenced)
	if c == nil || c.Status != metav1.ConditionFalse || c.Reason != "Unfenced" || !strings.Contains(c.Message, "403 Forbidden") {
		t.Errorf("condition %+v", c)
	}
	for range 20 {
		w.step("over")
	}
	if got := w.clusters(); !slices.Equal(got, []string{"dev"}) {
		t.Fatalf("clusters %v before the approval", got)
	}
	w.approve("lin", run, nil)
	w.approve("eve", run, func(a *v1beta1.RunApproval) { a.Spec.Unfenced, a.Spec.Digest = true, "sha256:other" })
	for range 5 {
		w.step("over")
	}
	if !recovery.AskedUnfenced(w.run("over")) {
		t.Fatal("an approval counted that is for something else")
	}
	w.approve("ada", run, waiveFence)
	run = w.succeeds("over")
	f := run.Status.Failover
	named := strings.Contains(recovery.Entered(run, v1beta1.PhaseFence).Message, "ada let the run continue: I pulled the plug")
	if f.Fence != v1beta1.FenceWaived || !named || !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionFenced) {
		t.Errorf("fence %+v", f)
	}
	done := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionSucceeded)
	if !strings.Contains(done.Message, "could not be fenced and may still run") {
		t.Errorf("the verdict: %s", done.Message)
	}
	if w.cluster("dev").Annotations[keys.AnnotationActive] != "false" || !w.serves("other", 1) {
		t.Errorf("%+v serves", w.active())
	}
}

// TestFenceHookIsFixed checks that the run continues by itself once the hook answers.
func TestFenceHookIsFixed(t *testing.T) {
	w := newWorld(t)
	w.plan(byHook)
	w.other()
	w.existing(earlier)
	w.hook = func(httpclient.Message) (string, error) {
		return "", httpclient.Refusal("power.example.com answers 403 Forbidden")
	}
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the question", recovery.AskedUnfenced)
	for range 10 {
		w.step("over")
	}
	if len(w.posts) < 3 || len(w.calls()) != 1 {
		t.Errorf("%d messages with the keys %v, want the same again", len(w.posts), w.calls())
	}
	w.hook = nil
	run := w.succeeds("over")
	if f := run.Status.Failover; f.Fence != v1beta1.FenceDone || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced) {
		t.Errorf("fence %+v", f)
	}
}

// TestFenceHookWithoutItsSecret checks that the run continues by itself once the Secret of the hook
// exists again.
func TestFenceHookWithoutItsSecret(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		byHook(p)
		p.Spec.Failover.Fence.Hook.SecretRef = &v1beta1.LocalSecretReference{Name: "power"}
	})
	w.other()
	w.existing(earlier)
	power := func() *corev1.Secret {
		return &corev1.Secret{Namespace: namespace, Name: "power", Data: map[string][]byte{"token": []byte("canary-power")}}
	}
	w.must(w.store.Store.Create(t.Context(), power()))
	w.hook = func(httpclient.Message) (string, error) {
		w.must(w.store.Store.Delete(t.Context(), power())) // a user replaces it
		w.hook = nil
		return "", httpclient.Refusal("power.example.com answers 403 Forbidden")
	}
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the question", recovery.AskedUnfenced)
	for range 10 {
		w.step("over")
	}
	w.must(w.store.Store.Create(t.Context(), power()))
	run := w.succeeds("over")
	if f := run.Status.Failover; f.Fence != v1beta1.FenceDone {
		t.Errorf("fence %+v", f)
	}
}

// TestWaivedFenceIsTriedAgain checks that the hook is called once more before users are sent to the
// new cluster, after a user let the run continue without it. The call does not block the run.
func TestWaivedFenceIsTriedAgain(t *testing.T) {
	for name, answers := range map[string]bool{"it answers": true, "it does not": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(byHook)
			w.other()
			w.existing(earlier)
			refuses, switched, late := true, 0, false
			w.hook = func(m httpclient.Message) (string, error) {
				if !strings.HasSuffix(m.Key, "/fence") {
					switched++
					return "200 OK", nil
				}
				if refuses {
					return "", httpclient.Refusal("power.example.com answers 403 Forbidden")
				}
				late = late || switched > 0
				return "200 OK", nil
			}
			w.requestRun("over", v1beta1.OperationFailover)
			run := w.until("over", "the question", recovery.AskedUnfenced)
			w.approve("ada", run, waiveFence)
			w.until("over", "the answer", inPhase(v1beta1.PhaseProvision))
			refuses = !answers
			run = w.succeeds("over")
			want := v1beta1.FenceWaived
			if answers {
				want = v1beta1.FenceDone
			}
			if f := run.Status.Failover; f.Fence != want || meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced) != answers || late {
				t.Errorf("fence %+v, called after the switch: %t", f, late)
			}
			if calls := w.calls(); len(calls) != 3 {
				t.Errorf("hooks were called with the keys %v, want one for the fence and one for each switch", calls)
			}
		})
	}
}

// TestFenceTakesTooLong checks that a user is asked, and that the run continues by itself if the
// deletion ends after all.
func TestFenceTakesTooLong(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.Failover = &v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Timeout: v1beta1.Duration{Duration: time.Minute}}}
	})
	w.other()
	w.existing(earlier)
	w.edit("dev", func(c *clusterv1.Cluster) { c.Finalizers = append(c.Finalizers, "example.com/stuck") })
	w.requestRun("over", v1beta1.OperationFailover)
	w.until("over", "the question", recovery.AskedUnfenced)
	if c := meta.FindStatusCondition(w.run("over").Status.Conditions, v1beta1.ConditionFenced); c == nil || !strings.Contains(c.Message, "within 1m") {
		t.Errorf("condition %+v", c)
	}
	w.edit("dev", func(c *clusterv1.Cluster) {
		c.Finalizers = slices.DeleteFunc(c.Finalizers, func(s string) bool { return s == "example.com/stuck" })
	})
	run := w.succeeds("over")
	if f := run.Status.Failover; f.Fence != v1beta1.FenceDone || !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionFenced) {
		t.Errorf("fence %+v", f)
	}
}

func waiveFence(a *v1beta1.RunApproval) { a.Spec.Unfenced, a.Spec.Reason = true, "I pulled the plug" }
