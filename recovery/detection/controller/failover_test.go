package controller_test

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/e2e/scheduleload"
	"github.com/refloat-dev/refloat/recovery/detection/controller"
)

func authority(s *httptest.Server) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})
}

func lives(p *v1alpha1.FailoverPolicy) bool {
	return meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.ConditionClusterHealthy)
}

func requested(p *v1alpha1.FailoverPolicy) bool {
	return p.Status.Outage != nil && p.Status.Outage.Run != ""
}

// TestPropose checks that a dead cluster causes one run, which contains the evidence and waits for
// approval. The run is withdrawn when the cluster recovers.
func TestPropose(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	w.set("prod", refused)
	w.until(p, "requested", requested)
	run := w.runs(1)[0]
	spec := run.Spec
	switch {
	case spec.Operation != v1alpha1.OperationRebuild, spec.PlanRef.Name != "prod", spec.Cluster != "prod", spec.RequestedBy == "":
		t.Errorf("the run is %+v", spec)
	case spec.Proposal == nil || !spec.Proposal.NeedsApproval || spec.Proposal.ClusterUID != "uid-prod" || spec.Proposal.UID != p.UID:
		t.Errorf("the proposal is %+v", spec.Proposal)
	case len(spec.Proposal.Evidence) != 1 || spec.Proposal.Evidence[0].Message != "connection refused":
		t.Errorf("the evidence is %+v", spec.Proposal.Evidence)
	case !spec.Proposal.OutageSince.Equal(&p.Status.Outage.Since):
		t.Errorf("the outage began at %s, the run says %s", p.Status.Outage.Since, spec.Proposal.OutageSince)
	}
	w.start(nil) // a new process without any readings
	w.until(p, "watched again", func(p *v1alpha1.FailoverPolicy) bool {
		return len(p.Status.Signals) > 0 && p.Status.Signals[0].Message == "connection refused"
	})
	w.runs(1)
	w.set("prod", up)
	w.until(p, "over", func(p *v1alpha1.FailoverPolicy) bool { return p.Status.Outage.OverAt != nil && lives(p) })
	if run := w.runs(1)[0]; run.Spec.Cancel == nil || !strings.Contains(run.Spec.Cancel.Reason, "answered again") {
		t.Errorf("the run was not taken back: %+v", run.Spec.Cancel)
	}
}

// TestFleetLooksDead checks that no run starts when many clusters look dead at once.
func TestFleetLooksDead(t *testing.T) {
	t.Parallel()
	for name, how := range map[string]state{"refused": refused, "cut off": cut} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.start(nil)
			var all []*v1alpha1.FailoverPolicy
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
				w.until(p, "frozen", has(v1alpha1.ConditionArmed, "BreakerOpen"))
			}
			w.until(all[0], "the outage", func(p *v1alpha1.FailoverPolicy) bool { return p.Status.Outage != nil })
			w.noRunFor(6 * time.Second)
			for _, p := range all[1:] {
				w.set(p.Name, up)
			}
			for _, p := range all[1:] {
				w.until(p, "healthy again", lives)
			}
			// The cluster that is still dead may only be the slowest to recover.
			w.noRunFor(3 * time.Second)
		})
	}
}

// TestSilence checks that a cluster that stays unreachable counts as dead.
func TestSilence(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	w.set("prod", cut)
	w.until(p, "requested", requested)
	if e := w.runs(1)[0].Spec.Proposal.Evidence[0]; e.State != v1alpha1.SignalFailing || strings.Contains(e.Message, "127.0.0.1") {
		t.Errorf("the evidence is %+v", e)
	}
}

// TestBarriers checks that no run starts while something else works on the cluster.
func TestBarriers(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	hold := &v1alpha1.Hold{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "h"},
		Spec:       v1alpha1.HoldSpec{PlanRef: &v1alpha1.PlanReference{Name: "prod"}, Until: new(metav1.NewTime(time.Now().Add(time.Hour))), Reason: "I know"},
	}
	w.must(w.c.Create(t.Context(), hold))
	w.until(p, "held", has(v1alpha1.ConditionArmed, "Held"))
	w.set("prod", refused)
	w.until(p, "suspected", has(v1alpha1.ConditionClusterHealthy, "Suspected"))
	w.noRunFor(2 * time.Second)
	run := &v1alpha1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "by-hand"},
		Spec:       v1alpha1.RecoveryRunSpec{PlanRef: v1alpha1.PlanReference{Name: "prod"}, Operation: v1alpha1.OperationRebuild},
	}
	w.must(w.c.Create(t.Context(), run))
	w.must(w.c.Delete(t.Context(), hold))
	w.until(p, "left to the other run", has(v1alpha1.ConditionArmed, "RunUnderWay"))
	w.must(w.c.Delete(t.Context(), run))
	w.until(p, "requested", requested)
}

// TestHoldOfAllPlans checks that a hold without a plan stops the policies of its namespace.
func TestHoldOfAllPlans(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	hold := &v1alpha1.Hold{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "stop"}}
	hold.Spec = v1alpha1.HoldSpec{Runs: v1alpha1.HoldAutomatic, Reason: "the data center moves"}
	w.must(w.c.Create(t.Context(), hold))
	w.until(p, "stopped", has(v1alpha1.ConditionArmed, "AllHeld"))
	w.set("prod", refused)
	w.until(p, "suspected", has(v1alpha1.ConditionClusterHealthy, "Suspected"))
	w.noRunFor(2 * time.Second)
	w.must(w.c.Delete(t.Context(), hold))
	w.until(p, "requested", requested)
}

// TestHoldOfAllNamespaces checks that a hold without a plan in the controller's namespace stops all
// policies.
func TestHoldOfAllNamespaces(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	system := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "system-"}}
	w.must(w.c.Create(t.Context(), system))
	w.start(func(o *controller.Options) { o.System = system.Name })
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	hold := &v1alpha1.Hold{ObjectMeta: metav1.ObjectMeta{Namespace: system.Name, Name: "stop"}, Spec: v1alpha1.HoldSpec{Reason: "the data center moves"}}
	w.must(w.c.Create(t.Context(), hold))
	w.until(p, "stopped", has(v1alpha1.ConditionArmed, "AllHeld"))
	w.must(w.c.Delete(t.Context(), hold))
	w.until(p, "armed again", has(v1alpha1.ConditionArmed, "Watching"))
}

func TestFailoverToStandby(t *testing.T) {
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
	w.set("prod", refused)
	w.until(p, "requested", requested)
	spec := w.runs(1)[0].Spec
	if spec.Operation != v1alpha1.OperationFailover || spec.Failover == nil || spec.Failover.To.Name != "standby" ||
		spec.Failover.Mode != v1alpha1.FailoverUngraceful || !spec.Proposal.NeedsApproval {
		t.Errorf("the run is %+v", spec)
	}
}

func TestProblems(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	second := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "second"}, Spec: v1alpha1.FailoverPolicySpec{PlanRef: p.Spec.PlanRef}}
	w.must(w.c.Create(t.Context(), second))
	w.until(second, "refused", has(v1alpha1.ConditionReady, "AnotherPolicy"))
	w.must(w.c.Delete(t.Context(), p))
	w.until(second, "the only one", lives)
	lost := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "lost"}, Spec: v1alpha1.FailoverPolicySpec{PlanRef: v1alpha1.PlanReference{Name: "none"}}}
	w.must(w.c.Create(t.Context(), lost))
	w.until(lost, "refused", has(v1alpha1.ConditionReady, "PlanNotFound"))

	twin := scheduleload.Plan("twin")
	twin.Namespace, twin.Spec.Cluster.Name = w.ns, "prod"
	w.must(w.c.Create(t.Context(), twin))
	for to, reason := range map[string]string{"none": "StandbyNotFound", "twin": "SameCluster"} {
		w.edit(second, func(s *v1alpha1.FailoverPolicySpec) {
			s.Action = v1alpha1.FailoverAction{Operation: v1alpha1.FailoverToStandby, To: &v1alpha1.PlanReference{Name: to}}
		})
		w.until(second, "refused", has(v1alpha1.ConditionReady, reason))
	}

	for name, spec := range map[string]v1alpha1.FailoverPolicySpec{
		"standby is the primary": {Action: v1alpha1.FailoverAction{Operation: v1alpha1.FailoverToStandby, To: &v1alpha1.PlanReference{Name: "prod"}}},
		"a failover to nowhere":  {Action: v1alpha1.FailoverAction{Operation: v1alpha1.FailoverToStandby}},
		"a rebuild somewhere":    {Action: v1alpha1.FailoverAction{To: &v1alpha1.PlanReference{Name: "other"}}},
		"more than all signals":  {Unhealthy: v1alpha1.UnhealthyRule{Quorum: 2}},
		"a signal of no kind":    {Unhealthy: v1alpha1.UnhealthyRule{Signals: []v1alpha1.Signal{{Name: "s"}}}},
		"a signal of two kinds":  {Unhealthy: v1alpha1.UnhealthyRule{Signals: []v1alpha1.Signal{{Name: "s", APIServer: &v1alpha1.APIServerSignal{}, Condition: "RemoteConnectionProbe"}}}},
		"credentials in the URL": {Unhealthy: v1alpha1.UnhealthyRule{Signals: []v1alpha1.Signal{{Name: "s", HTTP: &v1alpha1.HTTPSignal{URL: "https://a:b@c"}}}}},
		"dead within no time":    {Unhealthy: v1alpha1.UnhealthyRule{For: &metav1.Duration{}}},
		"an unknown mode":        {Mode: "Maybe"},
	} {
		spec.PlanRef.Name = "prod"
		bad := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, GenerateName: "bad-"}, Spec: spec}
		if err := w.c.Create(t.Context(), bad); err == nil {
			t.Errorf("%s is accepted", name)
		}
	}
}

// TestNoWrites checks that a healthy cluster causes no writes to the management cluster.
func TestNoWrites(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", nil)
	w.until(p, "healthy", lives)
	before := w.clusters["prod"].leases.Load()
	err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		return w.clusters["prod"].leases.Load() >= before+4, nil
	})
	if err != nil {
		t.Errorf("the cluster was not probed four times: %v", err)
	}
	now := &v1alpha1.FailoverPolicy{}
	w.must(w.c.Get(t.Context(), client.ObjectKeyFromObject(p), now))
	if now.ResourceVersion != p.ResourceVersion {
		t.Errorf("the policy was written: %+v", now.Status)
	}
}
