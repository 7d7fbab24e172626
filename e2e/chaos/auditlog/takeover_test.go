package auditlog

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

func (w *teller) side(verb, name string, uid types.UID, serves string) {
	c := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "n", Name: name, UID: uid, Labels: map[string]string{keys.LabelCluster: name},
		Annotations: map[string]string{keys.AnnotationRun: "run-uid", keys.AnnotationEpoch: "1", keys.AnnotationActive: serves}}}
	w.say(Management, verb, "cluster.x-k8s.io", "clusters", "n", name, nil, c)
}

func (w *teller) call(t *Takeover) {
	w.clock = w.clock.Add(10 * time.Millisecond)
	c := Call{Hook: "dns", Key: "run-uid/switch-dns", Raw: []byte(`{}`), Received: w.clock}
	c.Message.Kind, c.Message.RunUID, c.Message.Epoch, c.Message.From.UID, c.Message.To.Cluster = "Switch", "run-uid", 1, "old", "spare"
	t.Calls = append(t.Calls, c)
}

// failover returns a complete run: the old cluster is deleted, another one takes over, and users
// are sent there.
func failover(t *testing.T) Case {
	w := &teller{t: t, clock: began, user: "one"}
	known := &Takeover{Record: "dev", FromPlan: "plan", ToPlan: "standby", To: "spare", Users: "users", Stopped: map[types.UID]time.Time{}}
	w.run = v1beta1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "n", Name: "run", UID: "run-uid", Generation: 1},
		Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover}}
	w.finalizers("refloat.dev/run")
	w.clusterRecord("create", "dev", v1beta1.ClusterRecordSpec{Holder: &theRun})
	w.clusterRecord("create", "spare", v1beta1.ClusterRecordSpec{Holder: &theRun})
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		at := w.now()
		s.StartedAt, s.Epoch, s.ObservedGeneration = &at, 1, 1
		s.Pinned, s.Failover = &v1beta1.PinnedInputs{Commit: "c", RenderDigest: "d", ClusterDigest: "e", Objects: 1}, &v1beta1.FailoverRecord{ActiveEpoch: 1}
		s.Conditions = []metav1.Condition{w.condition("Succeeded", "Unknown")}
		w.enter(v1beta1.PhasePreflight)(s)
	})
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		s.Previous, s.Target = &v1beta1.Incarnation{Name: "dev", UID: "old"}, &v1beta1.Incarnation{Name: "spare"}
		w.enter(v1beta1.PhaseFence)(s)
	})
	active := &v1beta1.ActiveRole{
		ActiveStatus: v1beta1.ActiveStatus{Plan: "plan", Epoch: 1}, Pending: v1beta1.PendingFailover{Plan: "standby", Run: theRun},
	}
	w.clusterRecord("update", "dev", v1beta1.ClusterRecordSpec{Holder: &theRun, Active: active})
	w.side("patch", "dev", "old", "false")
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		at := w.now()
		s.Failover.Fence, s.Deletion.RequestedAt = v1beta1.FenceStarted, &at
	})
	w.say(Management, "delete", "cluster.x-k8s.io", "clusters", "n", "dev", bound("old"), nil)
	known.Stopped["old"] = w.clock
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		s.Failover.Fence = v1beta1.FenceDone
		w.enter(v1beta1.PhaseProvision)(s)
	})
	w.side("create", "spare", "new", "")
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		s.Target.UID, s.Target.KubeSystemUID = "new", "system"
		w.enter(v1beta1.PhaseWaves)(s)
	})
	w.apply("namespaces", "", "shop")
	w.record(w.enter(v1beta1.PhaseVerify))
	w.say(Workload, "list", "", "namespaces", "", "", nil, nil)
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		at := w.now()
		s.RecoveredAt, s.Verification = &at, &v1beta1.VerificationSummary{Matched: 1}
	})
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		w.enter(v1beta1.PhaseSwitch)(s)
		s.Calls = []v1beta1.CallRecord{{Step: v1beta1.CallSwitch, Name: "switch-dns", StartedAt: w.now()}}
	})
	w.call(known)
	w.record(func(s *v1beta1.RecoveryRunStatus) { s.Calls[0].Outcome = v1beta1.CallDone })
	w.say(Management, "patch", "", "configmaps", "n", "users", nil, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "n", Name: "users"}})
	w.record(w.enter(v1beta1.PhaseCommit))
	w.side("patch", "spare", "new", "true")
	active = &v1beta1.ActiveRole{ActiveStatus: v1beta1.ActiveStatus{Plan: "standby", Epoch: 1, Run: "run"}}
	w.clusterRecord("update", "dev", v1beta1.ClusterRecordSpec{Holder: &theRun, Active: active})
	w.record(func(s *v1beta1.RecoveryRunStatus) {
		w.leave(s)
		at := w.now()
		s.FinishedAt = &at
		s.Conditions, s.ReportBytes, s.Phase = nil, 1000, "Succeeded"
		for _, kind := range []string{"Succeeded", "Verified", "StateApplied", "ClusterProvisioned", "CleanedUp", "Fenced", "Switched"} {
			s.Conditions = append(s.Conditions, w.condition(kind, "True"))
		}
	})
	w.clusterRecord("update", "dev", v1beta1.ClusterRecordSpec{Active: active})
	w.clusterRecord("update", "spare", v1beta1.ClusterRecordSpec{})
	w.finalizers()
	return Case{
		Namespace: "n", Run: "run", RunUID: "run-uid", Operation: v1beta1.OperationFailover, Cluster: "dev", LiveUID: "old",
		Identity: map[types.UID]types.UID{"new": "system"}, State: []string{"namespaces/shop"}, Canaries: []string{"hush"}, Takeover: known, Events: w.events,
	}
}

func TestGoodFailoverPasses(t *testing.T) {
	for _, b := range Judge(failover(t)) {
		t.Errorf("%s", b)
	}
}

// replaced replaces text in the response of the nth event of a verb and resource.
func replaced(verb, resource string, n int, old, now string) func(*Case) {
	return event(verb, resource, n, func(e *Event) {
		e.ResponseObject = json.RawMessage(strings.ReplaceAll(string(e.ResponseObject), old, now))
	})
}

// called changes the call of the hook. repeated adds one a moment later.
func called(change func(*Call)) func(*Case) {
	return func(c *Case) { change(&c.Takeover.Calls[0]) }
}

func repeated(after time.Duration, change func(*Call)) func(*Case) {
	return func(c *Case) {
		call := c.Takeover.Calls[0]
		call.Received = call.Received.Add(after)
		change(&call)
		c.Takeover.Calls = append(c.Takeover.Calls, call)
	}
}

// craftedFailovers are cases with one violation each.
var craftedFailovers = []struct {
	rule, name string
	change     func(*Case)
}{
	{"one-run-per-cluster", "no lock of the new cluster", drop("create", "clusterrecords", 1)},
	{"nothing-left-behind", "the lock of the new cluster", drop("update", "clusterrecords", 3)},
	{"record-of-who-serves", "no epoch", replaced("update", "clusterrecords", 0, `"epoch":1`, `"epoch":0`)},
	{"record-of-who-serves", "an epoch more", replaced("update", "clusterrecords", 1, `"epoch":1`, `"epoch":2`)},
	{"record-of-who-serves", "begun by another run", replaced("update", "clusterrecords", 0, `run-uid`, `other`)},
	{"record-of-who-serves", "not begun", drop("update", "clusterrecords", 0)},
	{"record-of-who-serves", "begun after the deletion", later("update", "clusterrecords", 0, "delete", "clusters", 0)},
	{"record-of-who-serves", "passed on twice", replaced("update", "clusterrecords", 2, `"run":"run"`, `"run":"other"`)},
	{"record-of-who-serves", "deleted", again("update", "clusterrecords", 1, func(e *Event) { e.Verb = "delete" })},
	{"record-of-who-serves", "still open", replaced("update", "clusterrecords", 1, `"epoch"`, `"pending":{"plan":"standby"},"epoch"`)},
	{"one-cluster-serves", "the old one never went", func(c *Case) { c.Takeover.Stopped = nil }},
	{"one-cluster-serves", "the old one went too late", func(c *Case) { c.Takeover.Stopped["old"] = c.Takeover.Calls[0].Received.Add(time.Millisecond) }},
	{"one-cluster-serves", "workloads applied while the old one existed", func(c *Case) {
		c.Takeover.Stopped["old"] = c.Takeover.Calls[0].Received.Add(-time.Millisecond)
	}},
	{"one-cluster-serves", "hook called before the fence", called(func(c *Call) { c.Received = began })},
	{"one-cluster-serves", "users sent there before the fence", later("patch", "configmaps", 0, "delete", "clusters", 0)},
	{"one-cluster-serves", "users sent there by a replaced process", again("patch", "configmaps", 0, func(e *Event) { e.User.Username = "two" })},
	{"one-cluster-serves", "marked before the verification", later("patch", "clusters", 1, "create", "clusters", 0)},
	{"one-cluster-serves", "the old one marked", replaced("patch", "clusters", 0, `"refloat.dev/active":"false"`, `"refloat.dev/active":"true"`)},
	{"hooks-act-once", "another key", repeated(time.Millisecond, func(c *Call) { c.Key = "other" })},
	{"hooks-act-once", "no key", called(func(c *Call) { c.Key = "" })},
	{"hooks-act-once", "another message", repeated(time.Millisecond, func(c *Call) { c.Raw = []byte(`{"a":1}`) })},
	{"hooks-act-once", "the key of another hook", repeated(time.Millisecond, func(c *Call) { c.Hook = "pager" })},
	{"hooks-act-once", "another epoch", called(func(c *Call) { c.Message.Epoch = 2 })},
	{"hooks-act-once", "after the answer", repeated(50*time.Millisecond, func(*Call) {})},
	{"hooks-act-once", "not recorded", recorded(6, func(r *v1beta1.RecoveryRun) { r.Status.Calls = nil })},
	{"failover-is-definite", "not passed on", drop("update", "clusterrecords", 1)},
	{"failover-is-definite", "passed on and failed", recorded(10, func(r *v1beta1.RecoveryRun) { r.Status.Failure = &v1beta1.Failure{} })},
	{"failover-is-definite", "gone without a record", func(c *Case) {
		recorded(10, func(r *v1beta1.RecoveryRun) { r.Status.Failure = &v1beta1.Failure{} })(c)
		drop("update", "clusterrecords", 0)(c)
		drop("update", "clusterrecords", 0)(c)
	}},
}

func TestCraftedFailoversAreCaught(t *testing.T) {
	for _, test := range craftedFailovers {
		t.Run(test.rule+"/"+test.name, func(t *testing.T) {
			c := failover(t)
			test.change(&c)
			if !slices.ContainsFunc(Judge(c), func(b Breach) bool { return b.Rule == test.rule }) {
				t.Errorf("not caught; found %v", Judge(c))
			}
		})
	}
}

// TestHookIsCalledAgain checks that a repeated call with the same message is accepted before the
// answer, and later once from a frozen process, which sent it before another one took over.
func TestHookIsCalledAgain(t *testing.T) {
	c := failover(t)
	repeated(time.Millisecond, func(*Call) {})(&c)
	for _, b := range Judge(c) {
		t.Errorf("%s", b)
	}
	c = failover(t)
	frozen(&c)
	repeated(50*time.Millisecond, func(*Call) {})(&c)
	for _, b := range Judge(c) {
		t.Errorf("from a frozen process: %s", b)
	}
	repeated(60*time.Millisecond, func(*Call) {})(&c)
	if len(Judge(c)) == 0 {
		t.Error("two calls after the answer are accepted")
	}
}
