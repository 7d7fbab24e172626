package controller_test

import (
	"bytes"
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/e2e/scheduleload"
	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/recovery/detection"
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

// TestSecondOpinion checks that no run starts while an observer sees the cluster alive. Without an
// observer that sees it dead, a run needs approval.
func TestSecondOpinion(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.start(nil)
	p := w.policy("prod", func(s *v1alpha1.FailoverPolicySpec) {
		s.Mode = v1alpha1.FailoverAutomatic
		s.Observers = []v1alpha1.Observer{{Name: "b"}}
	})
	w.until(p, "limited", has(v1alpha1.ConditionReady, v1alpha1.ReasonProposesOnly))
	plan := &v1alpha1.RecoveryPlan{}
	w.must(w.c.Get(t.Context(), client.ObjectKeyFromObject(p), plan))
	plan.Spec.Teardown.Loss.Unreachable = v1alpha1.UnreachableAllowRebuild
	w.must(w.c.Update(t.Context(), plan))
	w.until(p, "healthy", lives)
	reported := func(state v1alpha1.SignalState) func(*v1alpha1.FailoverPolicy) bool {
		return func(p *v1alpha1.FailoverPolicy) bool {
			return len(p.Status.Signals) == 2 && p.Status.Signals[1].Name == "observer/b" && p.Status.Signals[1].State == state
		}
	}
	w.until(p, "without a word of the observer", reported(v1alpha1.SignalUnknown))
	w.see(p, v1alpha1.SignalHealthy)
	w.set("prod", refused)
	w.until(p, "held back", has(v1alpha1.ConditionArmed, "SeenAlive"))
	w.until(p, "told what the observer sees", reported(v1alpha1.SignalHealthy))
	w.noRunFor(2 * time.Second)
	w.see(p, v1alpha1.SignalUnknown)
	w.until(p, "held back", has(v1alpha1.ConditionArmed, "NoSecondOpinion"))
	w.noRunFor(2 * time.Second)
	w.see(p, v1alpha1.SignalFailing)
	w.until(p, "requested", requested)
	spec := w.runs(1)[0].Spec.Proposal
	if spec.NeedsApproval || len(spec.Evidence) != 2 || spec.Evidence[1].Name != "observer/b" || spec.Evidence[1].State != v1alpha1.SignalFailing {
		t.Errorf("the proposal is %+v", spec)
	}
}

// see writes the sighting of observer b.
func (w *world) see(p *v1alpha1.FailoverPolicy, state v1alpha1.SignalState) {
	w.t.Helper()
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: detection.SightingName(p.Name, "b")}}
	err := w.c.Get(w.t.Context(), client.ObjectKeyFromObject(lease), lease)
	found := err == nil
	detection.WriteSighting(lease, detection.Sighting{Observer: "b", State: state, Since: time.Now(), Message: "m"}, "uid-prod", time.Now())
	if found {
		w.must(w.c.Update(w.t.Context(), lease))
		return
	}
	w.must(w.c.Create(w.t.Context(), lease))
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

func TestReports(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	address := testenv.Address(t)
	w.start(func(o *controller.Options) { o.WebhookAddr = address })
	key := []byte("canary-0123456789")
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: "key"}, Data: map[string][]byte{"key": key}}
	w.must(w.c.Create(t.Context(), secret))
	p := w.policy("prod", func(s *v1alpha1.FailoverPolicySpec) {
		s.Unhealthy.Signals = []v1alpha1.Signal{{Name: "told", Webhook: &v1alpha1.WebhookSignal{SecretRef: v1alpha1.LocalSecretReference{Name: "key"}}}}
	})
	w.until(p, "watched", has(v1alpha1.ConditionClusterHealthy, "Unknown"))
	send := func(signal string, body []byte, id, signature string) int {
		t.Helper()
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, fmt.Sprintf("http://%s/signals/%s/prod/%s", address, w.ns, signal), bytes.NewReader(body))
		w.must(err)
		request.Header.Set(detection.HeaderID, id)
		request.Header.Set(detection.HeaderSignature, signature)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return 0
		}
		defer response.Body.Close()
		return response.StatusCode
	}
	good, bad := []byte(`{"healthy": true}`), []byte(`{"healthy": false, "reason": "smoke"}`)
	now := time.Now()
	sign := func(id string, body []byte, at time.Time) string {
		return detection.Sign(key, id, detection.About(w.ns, "prod", "told"), body, at)
	}
	first := sign("1", good, now)
	for name, c := range map[string]struct{ got, want int }{
		"another signal": {send("other", good, "1", sign("1", good, now)), http.StatusUnauthorized},
		"unsigned":       {send("told", good, "1", ""), http.StatusUnauthorized},
		"wrong key":      {send("told", good, "1", detection.Sign([]byte("another-key-0123456"), "1", detection.About(w.ns, "prod", "told"), good, now)), http.StatusUnauthorized},
		"for another":    {send("told", good, "1", detection.Sign(key, "1", detection.About(w.ns, "other", "told"), good, now)), http.StatusUnauthorized},
		"old":            {send("told", good, "1", sign("1", good, now.Add(-time.Hour))), http.StatusUnauthorized},
		"no report":      {send("told", []byte("{}"), "1", sign("1", []byte("{}"), now)), http.StatusBadRequest},
	} {
		if c.got != c.want {
			t.Errorf("%s: %d, want %d", name, c.got, c.want)
		}
	}
	if code := send("told", bytes.Repeat([]byte("x"), 100<<20), "1", "t=1,v1=00"); code != http.StatusRequestEntityTooLarge && code != 0 {
		t.Errorf("a body of 100 MB: %d", code)
	}
	w.runs(0)
	if code := send("told", good, "1", first); code != http.StatusNoContent {
		t.Fatalf("a good report: %d", code)
	}
	w.until(p, "healthy", lives)
	if code := send("told", good, "1", first); code != http.StatusConflict {
		t.Errorf("the same once more: %d", code)
	}
	if code := send("told", bad, "2", sign("2", bad, now.Add(time.Millisecond))); code != http.StatusNoContent {
		t.Fatalf("a bad report: %d", code)
	}
	w.until(p, "requested", requested)
	w.start(nil)
	raw := fmt.Sprintf("%+v %+v", p.Status, w.runs(1)[0].Spec)
	if strings.Contains(raw, "canary") || !strings.Contains(raw, "smoke") {
		t.Errorf("what is told: %s", raw)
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
