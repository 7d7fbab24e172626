package controller

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/record"
)

// other creates the plan that takes over from "plan". Its cluster is "spare".
func (w *world) other() {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryPlan{
		Namespace: namespace, Name: "other",
		Spec: v1beta1.RecoveryPlanSpec{
			Source:  v1beta1.GitSource{URL: "https://git.example.com/fleet.git"},
			Cluster: v1beta1.ClusterTemplate{Name: "spare", Path: "capi"},
			State:   []v1beta1.StatePath{{Path: "state"}},
		},
	}))
}

// switches adds two switch hooks to a plan.
func switches(p *v1beta1.RecoveryPlan) {
	p.Spec.Failover = &v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{
		{Name: "dns", URL: "https://dns.example.com"},
		{Name: "pager", URL: "https://pager.example.com"},
	}}
}

// byHook fences with a hook instead of a deletion.
func byHook(p *v1beta1.RecoveryPlan) {
	switches(p)
	p.Spec.Failover.Fence = v1beta1.FencePolicy{Method: v1beta1.FenceHook, Hook: &v1beta1.Hook{URL: "https://power.example.com/off"}}
}

func takesOver(operation v1beta1.Operation) *v1beta1.FailoverRequest {
	switch operation {
	case v1beta1.OperationFailover:
		return &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}
	case v1beta1.OperationFailback:
		return &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "plan"}}
	}
	return nil
}

// expectedBy makes failovers ungraceful.
func expectedBy(operation v1beta1.Operation) v1beta1.Expectation {
	if takesOver(operation) != nil {
		return v1beta1.Expectation{State: v1beta1.ExpectDead}
	}
	return v1beta1.Expectation{}
}

// calls returns the keys of all hook calls, without the run.
func (w *world) calls() []string {
	var keys []string
	for _, m := range w.posts {
		if !slices.Contains(keys, m.Key) {
			keys = append(keys, m.Key)
		}
	}
	for i, key := range keys {
		_, keys[i], _ = strings.Cut(key, "/")
	}
	return keys
}

func (w *world) active() *v1beta1.ActiveRole {
	w.t.Helper()
	s, err := record.Active(w.t.Context(), w.store.Store, &v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan", Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}})
	w.must(err)
	return s
}

func (w *world) serves(plan string, epoch int64) bool {
	s := w.active()
	return s != nil && s.Plan == plan && s.Epoch == epoch && s.Pending.Plan == ""
}

func (w *world) phases(run *v1beta1.RecoveryRun) string {
	var names []string
	for _, p := range run.Status.Phases {
		names = append(names, string(p.Name))
	}
	return strings.Join(names, " ")
}

// succeeds drives a run to its end and checks that it succeeded.
func (w *world) succeeds(name string) *v1beta1.RecoveryRun {
	w.t.Helper()
	run := w.finish(name)
	if run.Status.Failure != nil {
		w.t.Fatalf("run %s: %+v", name, run.Status.Failure)
	}
	return run
}

// failsWith drives a run to its end and checks that it failed for this reason.
func (w *world) failsWith(name, reason string, says ...string) *v1beta1.RecoveryRun {
	w.t.Helper()
	run := w.finish(name)
	f := run.Status.Failure
	if f == nil || f.Reason != reason {
		w.t.Fatalf("run %s: %+v, want reason %s", name, f, reason)
	}
	for _, say := range says {
		if !strings.Contains(f.Message, say) {
			w.t.Errorf("run %s says %q, want it to say %q", name, f.Message, say)
		}
	}
	return run
}

// TestFailoverAndBack fails over from a dead cluster, checks that a rebuild cannot bring the old
// one back, and fails back.
func TestFailoverAndBack(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	old := w.existing(earlier)
	w.engine.lossErr = fmt.Errorf("the cluster does not answer") // the losses are unknown

	w.requestRun("over", v1beta1.OperationFailover)
	run := w.succeeds("over")
	if got, want := w.phases(run), "Preflight Fence Provision Bootstrap Waves Verify Switch Commit"; got != want {
		t.Errorf("phases %s, want %s", got, want)
	}
	if got := w.clusters(); !slices.Equal(got, []string{"spare"}) || w.deletes[old.UID] != 1 || len(w.deletes) != 1 {
		t.Errorf("clusters %v, deleted %v", got, w.deletes)
	}
	if got := w.calls(); !slices.Equal(got, []string{"switch-dns", "switch-pager"}) || len(w.posts) != 2 {
		t.Errorf("hooks %v in %d messages", got, len(w.posts))
	}
	body := w.posts[0].Body.(failover.Message)
	if body.Kind != "Switch" || body.Epoch != 1 || body.From.Cluster != "dev" || body.To.Cluster != "spare" || body.To.Endpoint == "" {
		t.Errorf("the hook got %+v", body)
	}
	if !w.serves("other", 1) || w.cluster("spare").Annotations[keys.AnnotationActiveEpoch] != "1" || w.cluster("spare").Annotations[keys.AnnotationActive] != "true" {
		t.Errorf("%+v serves, annotations %v", w.active(), w.cluster("spare").Annotations)
	}
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "plan"}, plan))
	if s := plan.Status.Active; s == nil || s.Plan != "other" || s.Cluster != "spare" || s.Epoch != 1 || s.Run != "over" {
		t.Errorf("the plan says %+v", plan.Status.Active)
	}
	if run.Status.Loss == nil || run.Status.Loss.Unreadable == "" {
		t.Errorf("the unknown loss is not told: %+v", run.Status.Loss)
	}

	w.requestRun("again", v1beta1.OperationFailover)
	w.failsWith("again", "ActiveConflict", "is already active")
	w.requestRun("back-door", v1beta1.OperationRebuild)
	w.failsWith("back-door", "NotActive", "refloat failover back plan", "epoch 1")

	w.engine.lossErr = nil
	w.requestRun("back", v1beta1.OperationFailback)
	w.succeeds("back")
	if got := w.clusters(); !slices.Equal(got, []string{"dev"}) || !w.serves("plan", 2) || len(w.posts) != 4 {
		t.Errorf("clusters %v, %+v serves, %d messages", got, w.active(), len(w.posts))
	}
	w.requestRun("rebuild", v1beta1.OperationRebuild)
	w.succeeds("rebuild")
	w.requestRun("nothing", v1beta1.OperationFailback)
	w.failsWith("nothing", "ActiveConflict", "is already active")
}

// TestFailoverToItself refuses two plans with the same cluster, and plans that do not exist.
func TestFailoverToItself(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	inc := w.existing(earlier)
	w.requestRun("lonely", v1beta1.OperationFailover)
	w.failsWith("lonely", "PlanNotFound", "other")
	w.other()
	other := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "other"}, other))
	other.Spec.Cluster.Name = "dev"
	w.must(w.store.Store.Update(t.Context(), other))
	w.requestRun("same", v1beta1.OperationFailover)
	w.failsWith("same", "Invalid", "are for the same cluster")
	if w.uid("dev") != inc.UID || len(w.deletes) > 0 {
		t.Error("the cluster was touched")
	}
}

// TestFailoverToStandby checks that an existing cluster takes over only if it matches.
func TestFailoverToStandby(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	old := w.existing(earlier)
	w.requestFor("other", "standby", v1beta1.OperationRebuild)
	w.succeeds("standby")
	spare := w.uid("spare")

	live := w.engine.live
	w.engine.live = map[string]map[string]bool{}
	w.requestRun("differs", v1beta1.OperationFailover)
	w.failsWith("differs", "StandbyDiffers", "nothing was fenced", "refloat teardown other")
	advises(t, w.run("differs"), w.clock.Now(), "refloat verify other")
	w.engine.live = live
	if w.uid("dev") != old.UID || len(w.deletes) > 0 || w.active() != nil || len(w.posts) > 0 {
		t.Fatalf("something was touched: deleted %v, %+v serves", w.deletes, w.active())
	}

	w.requestRun("over", v1beta1.OperationFailover)
	run := w.succeeds("over")
	if got, want := w.phases(run), "Preflight Fence Verify Switch Commit"; got != want {
		t.Errorf("phases %s, want %s", got, want)
	}
	if w.uid("spare") != spare || w.deletes[old.UID] != 1 || !w.serves("other", 1) {
		t.Errorf("UID %s, before %s; deleted %v; %+v serves", w.uid("spare"), spare, w.deletes, w.active())
	}
}

// TestGracefulFailover checks that the teardown rules apply: losses, holds and the drain.
func TestGracefulFailover(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	old := w.existing(earlier)
	w.engine.loss = &loss.Preview{Lost: []loss.Item{{ID: manifests.ID{Kind: "ConfigMap", Namespace: "a", Name: "by-hand"}, What: loss.Object, Class: loss.Lost}}, Total: 1}
	graceful := func(name string) {
		w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
			Namespace: namespace, Name: name,
			Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationFailover,
				Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}, Expect: v1beta1.Expectation{State: v1beta1.ExpectAlive}},
		}))
	}
	graceful("precious")
	w.failsWith("precious", "WouldLose", "by-hand")
	w.engine.loss = nil
	hold := &v1beta1.Hold{Namespace: namespace, Name: "hold",
		Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Until: new(metav1.NewTime(w.clock.Now().Add(time.Hour))), Reason: "audit"}}
	w.must(w.store.Store.Create(t.Context(), hold))
	graceful("held")
	w.failsWith("held", "Held", "audit")
	if w.uid("dev") != old.UID || w.active() != nil {
		t.Fatal("the cluster was touched")
	}
	w.must(w.store.Store.Delete(t.Context(), hold))
	graceful("over")
	run := w.succeeds("over")
	if d := run.Status.Deletion.Drain; d == nil || d.Outcome != v1beta1.DrainComplete {
		t.Errorf("the drain: %+v", d)
	}
}

// TestDrainedBeforeItIsStopped checks that a graceful failover drains the old cluster before a hook
// powers it off, because it cannot release anything after that. A cluster that is kept is not
// drained.
func TestDrainedBeforeItIsStopped(t *testing.T) {
	for method, want := range map[v1beta1.FenceMethod]v1beta1.DrainOutcome{v1beta1.FenceDeleteAfterHook: v1beta1.DrainComplete, v1beta1.FenceHook: ""} {
		t.Run(string(method), func(t *testing.T) {
			w := newWorld(t)
			w.plan(func(p *v1beta1.RecoveryPlan) { byHook(p); p.Spec.Failover.Fence.Method = method })
			w.other()
			w.existing(earlier)
			outcome := func() v1beta1.DrainOutcome {
				if d := w.run("over").Status.Deletion.Drain; d != nil {
					return d.Outcome
				}
				return ""
			}
			w.hook = func(m httpclient.Message) (string, error) {
				if strings.HasSuffix(m.Key, "/fence") && outcome() != want {
					t.Errorf("stopped with the drain at %q, want %q", outcome(), want)
				}
				return "200 OK", nil
			}
			w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{
				Namespace: namespace, Name: "over",
				Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationFailover,
					Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}, Expect: v1beta1.Expectation{State: v1beta1.ExpectAlive}},
			}))
			w.succeeds("over")
			if outcome() != want {
				t.Errorf("the drain: %q, want %q", outcome(), want)
			}
		})
	}
}

// TestCancelBeforeTheFence checks that nothing is touched and no transition is left open.
func TestCancelBeforeTheFence(t *testing.T) {
	w := newWorld(t)
	w.plan(needsApproval)
	w.other()
	old := w.existing(earlier)
	w.requestBy("ada", "over", v1beta1.OperationFailover)
	w.until("over", "the question", inPhase(v1beta1.PhaseApproval))
	w.revise("over", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "false alarm"} })
	w.failsWith("over", "Cancelled")
	if w.uid("dev") != old.UID || w.active() != nil {
		t.Error("something was touched")
	}
	w.requestBy("ada", "rebuild", v1beta1.OperationTeardown)
	w.until("rebuild", "its turn", inPhase(v1beta1.PhaseApproval))
}

// TestFailoverContinues completes a failover that failed after its fence, with the cluster that it
// created.
func TestFailoverContinues(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	old := w.existing(earlier)
	w.engine.applyErr = recovery.Faultf("NotApplied", "Deployment a did not become ready")
	w.requestRun("over", v1beta1.OperationFailover)
	w.failsWith("over", "NotApplied")
	spare := w.uid("spare")
	w.engine.applyErr = nil
	w.engine.wrote = map[string]int{}
	for _, live := range w.engine.live {
		delete(live, "o1") // the last wave was not applied
	}
	w.deleteFinishedRuns()
	w.requestRun("go-on", v1beta1.OperationFailover)
	run := w.succeeds("go-on")
	if got, want := w.phases(run), "Preflight Fence Provision Bootstrap Waves Verify Switch Commit"; got != want {
		t.Errorf("phases %s, want %s", got, want)
	}
	if w.uid("spare") != spare || w.deletes[old.UID] != 1 || len(w.deletes) != 1 || !w.serves("other", 2) {
		t.Errorf("UID %s, before %s; deleted %v; %+v serves", w.uid("spare"), spare, w.deletes, w.active())
	}
	if r := run.Status.Retried; r == nil || r.Name != "over" {
		t.Errorf("retried %+v", r)
	}
}

// TestKillFailover kills the controller at each write of every kind of failover.
func TestKillFailover(t *testing.T) {
	for name, test := range map[string]struct {
		plan      func(*v1beta1.RecoveryPlan)
		operation v1beta1.Operation
		before    v1beta1.Operation // requested first, undisturbed
		standby   bool
		serves    string
		epoch     int64
		calls     int
	}{
		"back":           {plan: switches, before: v1beta1.OperationFailover, operation: v1beta1.OperationFailback, serves: "plan", epoch: 2, calls: 4},
		"to a standby":   {plan: byHook, standby: true, operation: v1beta1.OperationFailover, serves: "other", epoch: 1, calls: 3},
		"by a directory": {plan: byDirectory, standby: true, operation: v1beta1.OperationFailover, serves: "other", epoch: 1, calls: 1},
		"by both": {plan: func(p *v1beta1.RecoveryPlan) {
			byHook(p)
			p.Spec.Failover.Fence.Method = v1beta1.FenceDeleteAfterHook
		},
			standby: true, operation: v1beta1.OperationFailover, serves: "other", epoch: 1, calls: 3},
	} {
		t.Run(name, func(t *testing.T) {
			begin := func(t *testing.T) *world {
				w := newWorld(t)
				w.plan(test.plan)
				w.other()
				w.existing(earlier)
				if test.standby {
					w.requestFor("other", "standby", v1beta1.OperationRebuild)
					w.succeeds("standby")
				}
				if test.before != "" {
					w.requestRun("before", test.before)
					w.succeeds("before")
				}
				w.writes = 0
				w.requestRun("run", test.operation)
				return w
			}
			killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
				if run.Status.Phase != "Succeeded" || !w.serves(test.serves, test.epoch) || len(w.calls()) != test.calls {
					t.Errorf("%s (%+v), %+v serves, calls %v", run.Status.Phase, run.Status.Failure, w.active(), w.calls())
				}
			}}.everywhere(t)
		})
	}
}

// TestDeadClusterIsAskedOnce checks that a silent old cluster delays an ungraceful failover only for
// one short check.
func TestDeadClusterIsAskedOnce(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.store.Workload(w.existing(earlier).UID).Stop()
	w.engine.lossErr = fmt.Errorf("the losses of a dead cluster were checked")
	w.requestRun("over", v1beta1.OperationFailover)
	if loss := w.succeeds("over").Status.Loss; loss == nil || !strings.Contains(loss.Unreadable, "the cluster does not answer") {
		t.Errorf("loss %+v", loss)
	}
}
