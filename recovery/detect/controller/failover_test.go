package controller_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestPropose checks that a dead cluster causes one run, which contains the evidence and waits for
// approval. The run is withdrawn when the cluster recovers.
func TestPropose(t *testing.T) { inMemory(t, proposeAndWithdraw) }

func proposeAndWithdraw(t *testing.T, w *world) {
	p := w.healthyPolicy(nil)
	w.set("prod", refused)
	w.until(p, "requested", requested)
	run := w.runs(1)[0]
	spec := run.Spec
	switch {
	case spec.Operation != v1beta1.OperationRebuild, spec.PlanRef.Name != "prod", spec.Expect.Cluster != "prod", spec.RequestedBy == "":
		t.Errorf("the run is %+v", spec)
	case spec.Proposal == nil || !spec.Proposal.NeedsApproval || spec.Expect.ClusterUID != "uid-prod" || spec.Proposal.UID != p.UID:
		t.Errorf("the proposal is %+v", spec.Proposal)
	case len(spec.Proposal.Evidence) != 1 || !strings.HasSuffix(spec.Proposal.Evidence[0], ": connection refused"):
		t.Errorf("the evidence is %+v", spec.Proposal.Evidence)
	case !spec.Proposal.OutageSince.Equal(&p.Status.LastOutage().Since):
		t.Errorf("the outage began at %s, the run says %s", p.Status.LastOutage().Since, spec.Proposal.OutageSince)
	}
	w.start() // a new process without any readings
	// The new controller finds a status that it would write itself, so only a change shows that it probes.
	w.set("prod", starting)
	w.until(p, "watched again", func(p *v1beta1.FailoverPolicy) bool { return p.Status.Signals[0].Message == "it is starting" })
	w.set("prod", refused)
	w.until(p, "dead again", func(p *v1beta1.FailoverPolicy) bool { return p.Status.Signals[0].Message == "connection refused" })
	w.sleep(2 * p.Spec.Unhealthy.For.Duration)
	w.runs(1)
	w.set("prod", up)
	w.until(p, "over", func(p *v1beta1.FailoverPolicy) bool { return over(p) && lives(p) })
	if run := w.runs(1)[0]; run.Spec.Cancel == nil || !strings.Contains(run.Spec.Cancel.Reason, "answered again") {
		t.Errorf("the run was not taken back: %+v", run.Spec.Cancel)
	}
}

// TestFleetLooksDead checks that no run starts when many clusters look dead at once.
func TestFleetLooksDead(t *testing.T) {
	for name, how := range map[string]state{"refused": refused, "cut off": cut} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(_ *testing.T, w *world) {
				w.start()
				var all []*v1beta1.FailoverPolicy
				for i := range 25 {
					all = append(all, w.policy(fmt.Sprintf("c%d", i), nil))
				}
				for _, p := range all {
					w.until(p, "healthy", lives)
				}
				for _, p := range all {
					w.set(p.Name, how)
				}
				for _, p := range all {
					w.until(p, "frozen", has(v1beta1.ConditionArmed, "BreakerOpen"))
				}
				w.until(all[0], "the outage", func(p *v1beta1.FailoverPolicy) bool { return p.Status.LastOutage() != nil })
				w.noRunFor(10 * time.Second)
				for _, p := range all[1:] {
					w.set(p.Name, up)
				}
				for _, p := range all[1:] {
					w.until(p, "healthy again", lives)
				}
				// The cluster that is still dead may only be the slowest to recover.
				w.noRunFor(5 * time.Second)
			})
		})
	}
}

// TestBreakerCloses checks that a cluster that stays dead gets its run five minutes after the others have recovered.
func TestBreakerCloses(t *testing.T) {
	inMemory(t, func(_ *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		other := w.policy("other", nil)
		w.until(other, "healthy", lives)
		w.set("prod", refused)
		w.set("other", refused)
		w.until(p, "frozen", has(v1beta1.ConditionArmed, "BreakerOpen"))
		w.set("other", up)
		w.noRunFor(5 * time.Minute)
		w.until(p, "requested", requested)
		w.runs(1)
	})
}

// TestSilence checks that a cluster that stays unreachable counts as dead.
func TestSilence(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		w.set("prod", cut)
		w.until(p, "requested", requested)
		if e := w.runs(1)[0].Spec.Proposal.Evidence[0]; !strings.Contains(e, "was Failing") || strings.Contains(e, "127.0.0.1") {
			t.Errorf("the evidence is %+v", e)
		}
	})
}

// TestAutomaticNeedsTwoSignals checks that a run starts without an approval only if the plan allows it, and two signals
// fail. A second signal that is healthy or unknown prevents the run.
func TestAutomaticNeedsTwoSignals(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		proposesOnly := func(because string) func(*v1beta1.FailoverPolicy) bool {
			return func(p *v1beta1.FailoverPolicy) bool {
				ready := meta.FindStatusCondition(p.Status.Conditions, v1beta1.ConditionReady)
				return ready.Reason == v1beta1.ReasonProposesOnly && strings.Contains(ready.Message, because)
			}
		}
		p := w.healthyPolicy(func(s *v1beta1.FailoverPolicySpec) { s.Mode = v1beta1.FailoverAutomatic })
		w.until(p, "limited by the plan", proposesOnly("spec.teardown.loss.unreachable"))
		plan := &v1beta1.RecoveryPlan{ObjectMeta: w.named("prod")}
		w.edit(plan, func() { plan.Spec.Teardown.Loss.Unreachable = v1beta1.UnreachableAllowRebuild })
		w.until(p, "limited by its signal", proposesOnly("add a second signal"))
		w.edit(p, func() {
			second := v1beta1.Signal{Name: "second", Condition: clusterv1.ClusterControlPlaneAvailableCondition}
			p.Spec.Unhealthy.Signals = append(p.Spec.Unhealthy.Signals, second)
			p.Spec.Unhealthy.Quorum = 1
		})
		w.until(p, "limited by its quorum", proposesOnly("spec.unhealthy.quorum"))
		w.edit(p, func() { p.Spec.Unhealthy.Quorum = 0 })
		w.until(p, "ready", has(v1beta1.ConditionReady, v1beta1.ReasonWatching))

		object := &clusterv1.Cluster{ObjectMeta: w.named("prod")}
		w.must(w.c.Create(t.Context(), object))
		report := func(status metav1.ConditionStatus, want v1beta1.SignalState) {
			w.mu.Lock()
			w.clusters["prod"].conditions = []metav1.Condition{
				{Type: clusterv1.ClusterControlPlaneAvailableCondition, Status: status, LastTransitionTime: metav1.Now()},
			}
			w.mu.Unlock()
			w.edit(object, func() {}) // only the event counts, because the world answers for Cluster API
			w.until(p, "told about the condition", func(p *v1beta1.FailoverPolicy) bool { return p.Status.Signals[1].State == want })
		}
		report(metav1.ConditionTrue, v1beta1.SignalHealthy)
		w.set("prod", refused)
		w.noRunFor(time.Minute)
		report(metav1.ConditionUnknown, v1beta1.SignalUnknown)
		w.noRunFor(time.Minute)
		report(metav1.ConditionFalse, v1beta1.SignalFailing)
		w.until(p, "requested", requested)
		proposal := w.runs(1)[0].Spec.Proposal
		if proposal.NeedsApproval || len(proposal.Evidence) != 2 || !strings.Contains(proposal.Evidence[1], "was Failing") {
			t.Errorf("the proposal is %+v", proposal)
		}
	})
}

// TestBarriers checks that no run starts while something else works on the cluster.
func TestBarriers(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		until := metav1.NewTime(time.Now().Add(time.Hour))
		hold := &v1beta1.Hold{
			ObjectMeta: w.named("h"),
			Spec:       v1beta1.HoldSpec{PlanRef: &p.Spec.PlanRef, Until: &until, Reason: "I know"},
		}
		w.must(w.c.Create(t.Context(), hold))
		w.until(p, "held", has(v1beta1.ConditionArmed, "Held"))
		w.set("prod", refused)
		w.until(p, "suspected", has(v1beta1.ConditionClusterHealthy, "Suspected"))
		w.noRunFor(time.Minute)
		run := &v1beta1.RecoveryRun{
			ObjectMeta: w.named("by-hand"),
			Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "prod"}, Operation: v1beta1.OperationRebuild},
		}
		w.must(w.c.Create(t.Context(), run))
		w.must(w.c.Delete(t.Context(), hold))
		w.until(p, "left to the other run", has(v1beta1.ConditionArmed, "RunInProgress"))
		w.sleep(time.Minute)
		w.runs(1)
		w.must(w.c.Delete(t.Context(), run))
		w.until(p, "requested", requested)
	})
}

// TestHoldOfAllPlans checks that a hold without a plan stops the policies of its namespace.
func TestHoldOfAllPlans(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		hold := &v1beta1.Hold{ObjectMeta: w.named("stop")}
		hold.Spec = v1beta1.HoldSpec{Runs: v1beta1.HoldAutomatic, Reason: "the data center moves"}
		w.must(w.c.Create(t.Context(), hold))
		w.until(p, "stopped", has(v1beta1.ConditionArmed, "Held"))
		w.set("prod", refused)
		w.until(p, "suspected", has(v1beta1.ConditionClusterHealthy, "Suspected"))
		w.noRunFor(time.Minute)
		w.must(w.c.Delete(t.Context(), hold))
		w.until(p, "requested", requested)
	})
}

// TestHoldOfAllNamespaces checks that a hold without a plan in the controller's namespace stops all
// policies.
func TestHoldOfAllNamespaces(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		w.options.System = "refloat-system"
		p := w.healthyPolicy(nil)
		hold := &v1beta1.Hold{Namespace: w.options.System, Name: "stop"}
		hold.Spec.Reason = "the data center moves"
		w.must(w.c.Create(t.Context(), hold))
		w.until(p, "stopped", has(v1beta1.ConditionArmed, "Held"))
		w.must(w.c.Delete(t.Context(), hold))
		w.until(p, "armed again", has(v1beta1.ConditionArmed, "Watching"))
	})
}

func TestFailoverToStandby(t *testing.T) { inMemory(t, failOverToStandby) }

func failOverToStandby(t *testing.T, w *world) {
	w.plan("standby", "standby")
	p := w.healthyPolicy(failOverTo("standby"))
	w.set("prod", refused)
	w.until(p, "requested", requested)
	spec := w.runs(1)[0].Spec
	if spec.Operation != v1beta1.OperationFailover || spec.Failover == nil || spec.Failover.To.Name != "standby" ||
		spec.Expect.State != v1beta1.ExpectDead || !spec.Proposal.NeedsApproval {
		t.Errorf("the run is %+v", spec)
	}
}

func TestProblems(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		second := &v1beta1.FailoverPolicy{ObjectMeta: w.named("second"), Spec: v1beta1.FailoverPolicySpec{PlanRef: p.Spec.PlanRef}}
		w.must(w.c.Create(t.Context(), second))
		w.until(second, "refused", has(v1beta1.ConditionReady, "Conflict"))
		w.must(w.c.Delete(t.Context(), p))
		w.until(second, "the only one", lives)
		lost := &v1beta1.FailoverPolicy{ObjectMeta: w.named("lost")}
		lost.Spec.PlanRef.Name = "none"
		w.must(w.c.Create(t.Context(), lost))
		w.until(lost, "refused", has(v1beta1.ConditionReady, "PlanNotFound"))
		w.until(lost, "reported to notifiers", has(v1beta1.ConditionClusterHealthy, "PlanNotFound"))

		w.plan("twin", "prod")
		for to, reason := range map[string]string{"none": "PlanNotFound", "twin": "Invalid"} {
			w.edit(second, func() { failOverTo(to)(&second.Spec) })
			w.until(second, "refused", has(v1beta1.ConditionReady, reason))
		}
	})
}

// TestNoWrites checks that a healthy cluster causes no writes to the management cluster.
func TestNoWrites(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		version := p.ResourceVersion
		w.sleep(time.Minute)
		if probes := w.cluster("prod").leases.Load(); probes < 60 {
			t.Errorf("the cluster was probed %d times in a minute, want once a second", probes)
		}
		w.until(p, "still healthy", lives)
		if p.ResourceVersion != version {
			t.Errorf("the policy was written: %+v", p.Status)
		}
	})
}
