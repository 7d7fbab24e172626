package controller

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

func perHour(n int32) func(*v1beta1.TeardownBudgetSpec) {
	return func(s *v1beta1.TeardownBudgetSpec) { s.MaxPerHour = &n }
}

func mostDown(s string) func(*v1beta1.TeardownBudgetSpec) {
	v := intstr.Parse(s)
	return func(spec *v1beta1.TeardownBudgetSpec) { spec.MaxDown = &v }
}

func waitFor(d time.Duration) func(*v1beta1.TeardownBudgetSpec) {
	return func(s *v1beta1.TeardownBudgetSpec) { s.WaitFor = &v1beta1.Duration{Duration: d} }
}

func (w *world) budget(changes ...func(*v1beta1.TeardownBudgetSpec)) {
	w.t.Helper()
	b := &v1beta1.TeardownBudget{Namespace: namespace, Name: "nightly"}
	b.Spec.PlanSelector.MatchLabels = map[string]string{"tier": "dev"}
	for _, change := range changes {
		change(&b.Spec)
	}
	w.must(w.store.Store.Create(w.t.Context(), b))
}

func (w *world) budgeted() *v1beta1.TeardownBudget {
	w.t.Helper()
	b := &v1beta1.TeardownBudget{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: "nightly"}, b))
	return b
}

func labeled(p *v1beta1.RecoveryPlan) { p.Labels = map[string]string{"tier": "dev"} }

// sibling adds another plan of the group. Its cluster works if up is true.
func (w *world) sibling(name string, up bool) {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{Namespace: namespace, Name: name}
	labeled(plan)
	plan.Spec = v1beta1.RecoveryPlanSpec{
		Source: v1beta1.GitSource{URL: "https://git.example.com/fleet.git"}, Cluster: v1beta1.ClusterTemplate{Name: name, Path: "capi"}, State: []v1beta1.StatePath{{Path: "state"}},
	}
	w.must(w.store.Store.Create(w.t.Context(), plan))
	if up {
		w.verified(name)
	}
}

// verified creates a cluster that an earlier run verified.
func (w *world) verified(name string) {
	w.t.Helper()
	m, err := template.Parse(fake.Sources(name), name, namespace)
	w.must(err)
	clusters := w.store.Clusters(w.store.Store)
	inc, err := clusters.Create(w.t.Context(), m, earlier)
	w.must(err)
	w.must(w.store.Settle(w.t.Context()))
	w.must(clusters.MarkApplied(w.t.Context(), inc, metav1.Condition{Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue, Reason: "Verified"}))
}

func (w *world) requestFor(plan, name string, operation v1beta1.Operation) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryRun{
		Namespace: namespace, Name: name,
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: operation},
	}))
}

// TestBudget checks budgets with and without a free slot.
func TestBudget(t *testing.T) {
	invalid := func(s *v1beta1.TeardownBudgetSpec) {
		s.PlanSelector = metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Like"}}}
	}
	elsewhere := func(s *v1beta1.TeardownBudgetSpec) { s.PlanSelector.MatchLabels["tier"] = "prod" }
	for name, test := range map[string]struct {
		budget    []func(*v1beta1.TeardownBudgetSpec)
		world     func(*world)
		operation v1beta1.Operation
		reason    string
		says      string
		slots     int // at the end
	}{
		"room":               {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(1)}, operation: v1beta1.OperationTeardown, slots: 1},
		"room for a rebuild": {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(1), mostDown("50%")}, operation: v1beta1.OperationRebuild, slots: 1},
		"freeze":             {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(0)}, operation: v1beta1.OperationTeardown, reason: "BudgetExceeded", says: "spec.maxPerHour is 0"},
		"freeze, rebuild":    {budget: []func(*v1beta1.TeardownBudgetSpec){mostDown("0")}, operation: v1beta1.OperationRebuild, reason: "BudgetExceeded", says: "at most 0 of 2 clusters may be down"},
		"freeze, drill":      {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(0)}, operation: v1beta1.OperationDrill},
		"freeze of others":   {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(0), elsewhere}, operation: v1beta1.OperationTeardown},
		"sibling is down":    {budget: []func(*v1beta1.TeardownBudgetSpec){mostDown("1")}, world: func(w *world) { w.sibling("third", false) }, operation: v1beta1.OperationTeardown, reason: "BudgetExceeded", says: "down or about to be: third"},
		"malformed":          {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(9), invalid}, operation: v1beta1.OperationTeardown, reason: "BudgetInvalid", says: "spec.planSelector"},
		"no wait": {budget: []func(*v1beta1.TeardownBudgetSpec){perHour(0), waitFor(0)}, operation: v1beta1.OperationTeardown, reason: "BudgetExceeded",
			says: "TeardownBudget nightly had no free slot within 0s"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(labeled)
			w.verified("dev")
			w.sibling("other", true)
			w.budget(test.budget...)
			if test.world != nil {
				test.world(w)
			}
			w.requestRun("run", test.operation)
			if test.reason == "BudgetExceeded" && !strings.Contains(test.says, "0s") {
				run := w.until("run", "its wait", waitsFor(v1beta1.ReasonBudgetExceeded))
				s, until := run.Status.Waiting, recovery.Current(run).StartedAt.Add(time.Hour)
				if !strings.HasPrefix(s.For, "a slot of TeardownBudget nightly: ") || s.Until == nil || !s.Until.Time.Equal(until) {
					t.Errorf("waiting %+v", s)
				}
				w.clock.Step(time.Hour)
			}
			run := w.finish("run")
			f := run.Status.Failure
			if test.reason == "" && f != nil || test.reason != "" && (f == nil || f.Reason != test.reason || f.Phase != v1beta1.PhaseTeardown || !strings.Contains(f.Message, test.says)) {
				t.Fatalf("failure %+v, want %q that says %q", f, test.reason, test.says)
			}
			if test.reason != "" && (len(w.deletes) > 0 || len(w.drains.stopped) > 0) {
				t.Error("the cluster was touched")
			}
			if slots := w.budgeted().Status.Slots; len(slots) != test.slots || test.slots > 0 && slots[0].UID != run.UID {
				t.Errorf("slots %+v", slots)
			}
		})
	}
}

// TestTurnByTurn makes a second run wait until the hour of the first is over. That takes longer
// than the limit of its phase.
func TestTurnByTurn(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		labeled(p)
		p.Spec.Teardown.Timeout = v1beta1.Duration{Duration: 10 * time.Minute}
	})
	w.verified("dev")
	w.sibling("other", true)
	w.budget(perHour(1), waitFor(2*time.Hour))
	w.requestFor("other", "first", v1beta1.OperationTeardown)
	if f := w.finish("first").Status.Failure; f != nil {
		t.Fatalf("%+v", f)
	}
	w.requestRun("second", v1beta1.OperationTeardown)
	run := w.until("second", "its wait", waitsFor(v1beta1.ReasonBudgetExceeded))
	free := w.run("first").Status.Deletion.RequestedAt.Add(time.Hour)
	if want := "1 clusters were deleted in the last hour or are about to be (limit 1); the next slot is free at " + free.UTC().Format(time.RFC3339); !strings.Contains(run.Status.Waiting.For, want) {
		t.Errorf("it waits for %q, want %q", run.Status.Waiting.For, want)
	}
	w.clock.SetTime(free.Add(-time.Minute))
	w.step("second")
	if len(w.deletes) != 1 {
		t.Fatal("it did not wait for its turn")
	}
	w.clock.SetTime(free)
	run = w.finish("second")
	paused := recovery.Paused(run, v1beta1.PhaseTeardown)
	if run.Status.Failure != nil || paused < 50*time.Minute {
		t.Errorf("failure %+v, paused for %s", run.Status.Failure, paused)
	}
	if slots := w.budgeted().Status.Slots; len(slots) != 1 || slots[0].Run != "second" {
		t.Errorf("slots %+v", slots)
	}
}

// TestTwoRunsWantTheLastSlot lets another run take the last slot between the count and the write.
func TestTwoRunsWantTheLastSlot(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.verified("dev")
	w.sibling("other", true)
	w.budget(mostDown("1"))
	w.requestFor("other", "rival", v1beta1.OperationTeardown)
	raced := false
	w.fail = func(verb string, o client.Object) error {
		if _, budget := o.(*v1beta1.TeardownBudget); !budget || raced || verb != "update status" {
			return nil
		}
		raced = true
		b, rival := w.budgeted(), w.run("rival")
		b.Status.Slots = []v1beta1.TeardownSlot{{Run: rival.Name, UID: rival.UID, Cluster: "other"}}
		w.must(w.store.Store.Status().Update(t.Context(), b))
		return nil
	}
	w.requestRun("run", v1beta1.OperationTeardown)
	run := w.until("run", "its wait", waitsFor(v1beta1.ReasonBudgetExceeded))
	if !raced || !strings.Contains(run.Status.Waiting.For, "down or about to be: other") || len(w.deletes) != 0 {
		t.Errorf("raced %t, waits for %q", raced, run.Status.Waiting.For)
	}
	if slots := w.budgeted().Status.Slots; len(slots) != 1 || slots[0].Run != "rival" {
		t.Errorf("slots %+v", slots)
	}
	// The rival is deleted without having deleted anything.
	w.must(w.store.Store.Delete(t.Context(), w.run("rival")))
	if run := w.finish("run"); run.Status.Failure != nil {
		t.Errorf("%+v", run.Status.Failure)
	}
}

// TestFreezeDuringApproval creates the budget after the preflight.
func TestFreezeDuringApproval(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) { labeled(p); needsApproval(p) })
	w.verified("dev")
	w.requestBy("ada", "run", v1beta1.OperationTeardown)
	run := w.until("run", "the approval", inPhase(v1beta1.PhaseApproval))
	w.budget(perHour(0), waitFor(0))
	w.approve("grace", run, nil)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "BudgetExceeded" || len(w.deletes) != 0 {
		t.Errorf("%+v, deleted %v", f, w.deletes)
	}
}

// TestBudgetOfAPlanThatIsGone checks that a run fails if its plan is gone, because it is unknown
// whether a budget applies.
func TestBudgetOfAPlanThatIsGone(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) { labeled(p); needsApproval(p) })
	w.verified("dev")
	w.budget(perHour(9))
	w.requestBy("ada", "run", v1beta1.OperationTeardown)
	run := w.until("run", "the approval", inPhase(v1beta1.PhaseApproval))
	w.must(w.store.Store.Delete(t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan"}))
	w.approve("grace", run, nil)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "BudgetInvalid" || len(w.deletes) != 0 {
		t.Errorf("%+v, deleted %v", f, w.deletes)
	}
}

// TestKillUnderABudget kills the controller at each write of a run that has to wait for a slot. The
// run takes one slot and deletes once.
func TestKillUnderABudget(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := newWorld(t)
		w.plan(labeled)
		w.verified("dev")
		w.sibling("other", false)
		w.budget(perHour(1), mostDown("1"))
		w.requestRun("run", v1beta1.OperationRebuild)
		return w
	}
	// The sibling comes up once the run waits for it.
	drive := func(w *world) *v1beta1.RecoveryRun {
		w.until("run", "its wait", waitsFor(v1beta1.ReasonBudgetExceeded))
		w.verified("other")
		return w.finish("run")
	}
	paused := cmp.FilterPath(func(p cmp.Path) bool { return p.Last().String() == ".Paused" }, cmp.Ignore())
	killing{begin: begin, drive: drive, but: cmp.Options{paused}, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		if slots := w.budgeted().Status.Slots; run.Status.Failure != nil || len(slots) != 1 || slots[0].UID != run.UID {
			t.Errorf("failure %+v, slots %+v", run.Status.Failure, slots)
		}
	}}.everywhere(t)
}

// TestReplacedClusterIsDown checks that a cluster that a failover replaced counts as down, even if it
// still exists.
func TestReplacedClusterIsDown(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.verified("dev")
	w.budget(mostDown("1"))
	for _, active := range []string{"plan", "spare"} {
		plan := w.planned()
		plan.Status.Active = &v1beta1.ActiveStatus{Plan: active, Cluster: active, Epoch: 1}
		w.must(w.store.Store.Status().Update(t.Context(), plan))
		facts, err := w.r.budgets.Facts(t.Context(), w.budgeted())
		if down := facts.Clusters["dev"]; err != nil || down != (active == "spare") {
			t.Errorf("while %s is active: down=%t, %v", active, down, err)
		}
	}
}

// TestRefreshBudget checks that the status of a budget is updated, and only written if it changed.
func TestRefreshBudget(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.verified("dev")
	w.sibling("other", false)
	w.budget(mostDown("50%"))
	refresh := func() *v1beta1.TeardownBudget {
		t.Helper()
		_, err := w.r.budgets.Reconcile(t.Context(), requestFor("nightly"))
		w.must(err)
		return w.budgeted()
	}
	b := refresh()
	if s := b.Status; s.Clusters != 2 || s.Down != 1 || !meta.IsStatusConditionTrue(s.Conditions, v1beta1.ConditionReady) {
		t.Errorf("%+v", s)
	}
	if again := refresh(); again.ResourceVersion != b.ResourceVersion {
		t.Error("what had not changed was written again")
	}
	b.Spec.PlanSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Like"}}
	w.must(w.store.Store.Update(t.Context(), b))
	if c := meta.FindStatusCondition(refresh().Status.Conditions, v1beta1.ConditionReady); c == nil || c.Reason != "Invalid" || !strings.Contains(c.Message, "spec.planSelector") {
		t.Errorf("%+v", c)
	}
	if _, err := w.r.budgets.Reconcile(t.Context(), requestFor("gone")); err != nil {
		t.Error(err)
	}
}

// TestNoTurnAfterAWeekend restarts the controller long after the limit of a wait, when the budget is free again.
func TestNoTurnAfterAWeekend(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.verified("dev")
	w.sibling("other", true)
	w.budget(perHour(1), waitFor(2*time.Hour))
	w.requestFor("other", "first", v1beta1.OperationTeardown)
	w.finish("first")
	w.requestRun("second", v1beta1.OperationTeardown)
	w.until("second", "its wait", waitsFor(v1beta1.ReasonBudgetExceeded))

	w.clock.Step(62 * time.Hour)
	w.replace()
	failure := w.finish("second").Status.Failure
	if failure == nil || failure.Reason != v1beta1.ReasonTimedOut || len(w.deletes) != 1 {
		t.Errorf("failure %+v after %d deletions; want a timeout, and only the deletion of the first run", failure, len(w.deletes))
	}
}
