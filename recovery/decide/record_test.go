package decide

import (
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/runtest"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

func TestTargetName(t *testing.T) {
	run := func(operation v1beta1.Operation, uid string) *v1beta1.RecoveryRun {
		r := &v1beta1.RecoveryRun{}
		r.UID, r.Spec.Operation = types.UID(uid), operation
		return r
	}
	if got := recovery.TargetName(run(rebuilding, "a"), "dev"); got != "dev" {
		t.Errorf("rebuild: %s", got)
	}
	long := strings.Repeat("x", 36) + "-" + strings.Repeat("y", 13)
	seen := map[string]bool{}
	for _, uid := range []string{"a", "b", "c"} {
		got := recovery.TargetName(run(drilling, uid), long)
		if len(got) > 50 || seen[got] || strings.Contains(got, "--") {
			t.Errorf("drill: %q", got)
		}
		if seen[got] = true; !template.ThrowAway(got) || template.ThrowAway(long+"-drill-room") {
			t.Errorf("%s can be confused with a user's name", got)
		}
		if recovery.TargetName(run(drilling, uid), long) != got {
			t.Error("the name of a drill changes")
		}
	}
}

func TestBoundedNamesDiffer(t *testing.T) {
	a, b := text.Bounded(strings.Repeat("x", 64), 63), text.Bounded(strings.Repeat("x", 65), 63)
	if a == b || len(a) > 63 || len(b) > 63 || text.Bounded("dev", 63) != "dev" {
		t.Errorf("the names are %s and %s", a, b)
	}
}

func TestCleanupFailureIsAdded(t *testing.T) {
	run := in(drilling, v1beta1.PhaseWaves).Run
	recovery.RecordFailure(run, v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "NotApplied", Message: "first"}, t0)
	recovery.RecordCleanup(run, t0)
	recovery.RecordFailure(run, v1beta1.Failure{Phase: v1beta1.PhaseCleanup, Reason: "TimedOut", Message: "second"}, t0)
	f := run.Status.Failure
	if f.Reason != "CleanupFailed" || !strings.Contains(f.Message, "first") || !strings.Contains(f.Message, "second") {
		t.Errorf("%+v", f)
	}
	if !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionCleanedUp) || !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionStateApplied) {
		t.Errorf("%+v", run.Status.Conditions)
	}
}

func TestObjective(t *testing.T) {
	for took, want := range map[time.Duration]metav1.ConditionStatus{time.Minute: metav1.ConditionTrue, time.Minute + time.Second: metav1.ConditionFalse} {
		run := in(rebuilding, v1beta1.PhaseVerify).Run
		run.Status.Pinned.Plan.Objective.RecoveryTime = &v1beta1.Duration{Duration: time.Minute}
		recovery.RecordVerified(run, "1 of 1 objects match", t0.Add(took))
		if got := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionObjectiveMet); got == nil || got.Status != want {
			t.Errorf("%s: %+v", took, got)
		}
	}
}

// TestAFailoverRecoversWithItsSwitch checks that a failover has recovered only once users are sent
// to the new cluster.
func TestAFailoverRecoversWithItsSwitch(t *testing.T) {
	for name, test := range map[string]struct {
		hooks  bool
		fails  v1beta1.Phase
		took   time.Duration
		status metav1.ConditionStatus
	}{
		"switched too late":       {hooks: true, took: time.Hour, status: metav1.ConditionFalse},
		"no hooks":                {took: time.Minute, status: metav1.ConditionTrue},
		"a hook fails":            {hooks: true, fails: v1beta1.PhaseSwitch, status: metav1.ConditionFalse},
		"not committed":           {hooks: true, fails: v1beta1.PhaseCommit, status: metav1.ConditionFalse},
		"no hooks, not committed": {fails: v1beta1.PhaseCommit, status: metav1.ConditionFalse},
	} {
		run := takingOver(v1beta1.PhaseVerify).Run
		run.Status.Pinned.Plan.Objective.RecoveryTime = &v1beta1.Duration{Duration: 10 * time.Minute}
		if !test.hooks {
			run.Status.Pinned.FromPlan.Failover.Switch = nil
		}
		recovery.RecordVerified(run, "1 of 1 objects match", t0.Add(time.Minute))
		for recovery.Current(run) != nil {
			if recovery.Current(run).Name == test.fails {
				recovery.RecordFailure(run, v1beta1.Failure{Phase: test.fails, Reason: "HookFailed"}, t0.Add(time.Hour))
				break
			}
			recovery.RecordAdvance(run, "", t0.Add(time.Hour))
		}
		met := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionObjectiveMet)
		if took := recovery.RecoveryTime(run); took != test.took || met == nil || met.Status != test.status {
			t.Errorf("%s: recovered in %s, want %s; objective met: %+v", name, took, test.took, met)
		}
	}
}

func TestWaitingKeepsItsStart(t *testing.T) {
	run := in(rebuilding, v1beta1.PhaseProvision).Run
	if !recovery.RecordWaiting(run, recovery.Decision{Waiting: "x"}, t0) || recovery.RecordWaiting(run, recovery.Decision{Waiting: "x"}, t0.Add(time.Minute)) {
		t.Error("a change is not reported, or no change is")
	}
	if !run.Status.Waiting.Since.Time.Equal(t0) || run.Status.Waiting.Until == nil {
		t.Errorf("%+v", run.Status.Waiting)
	}
	recovery.RecordWaiting(run, recovery.Decision{Waiting: strings.Repeat("é", 2000)}, t0)
	if text := run.Status.Waiting.For; len(text) > recovery.MaxWaiting || !utf8.ValidString(text) {
		t.Errorf("%d bytes, valid %t", len(text), utf8.ValidString(text))
	}
}

// TestLintFindsFaults breaks a valid status in each way that Lint has to find.
func TestLintFindsFaults(t *testing.T) {
	good := func() *v1beta1.RecoveryRun {
		run := in(rebuilding, v1beta1.PhaseVerify).Run
		run.Status.Pinned.Objects, run.Status.Verification = 1, &v1beta1.VerificationSummary{Matched: 1}
		run.Status.ReportBytes = 1000
		recovery.RecordVerified(run, "1 of 1 objects match", t0)
		recovery.RecordAdvance(run, "", t0)
		recovery.RecordFinish(run, t0)
		return run
	}
	if faults := runtest.Lint(good()); len(faults) > 0 {
		t.Fatalf("a good status: %v", faults)
	}
	for name, spoil := range map[string]func(*v1beta1.RecoveryRunStatus){
		"stale condition": func(s *v1beta1.RecoveryRunStatus) { s.Conditions[0].ObservedGeneration = 0 },
		"reason in words": func(s *v1beta1.RecoveryRunStatus) { s.Conditions[0].Reason = "not so" },
		"not verified": func(s *v1beta1.RecoveryRunStatus) {
			meta.RemoveStatusCondition(&s.Conditions, v1beta1.ConditionVerified)
		},
		"nothing verified":    func(s *v1beta1.RecoveryRunStatus) { s.Pinned.Objects, s.Verification.Matched = 0, 0 },
		"partly verified":     func(s *v1beta1.RecoveryRunStatus) { s.Pinned.Objects = 2 },
		"no report":           func(s *v1beta1.RecoveryRunStatus) { s.ReportBytes = 0 },
		"failed and not":      func(s *v1beta1.RecoveryRunStatus) { s.Failure = &v1beta1.Failure{} },
		"phases out of order": func(s *v1beta1.RecoveryRunStatus) { s.Phases[1].StartedAt = metav1.NewMicroTime(t0.Add(-time.Hour)) },
		"open phase":          func(s *v1beta1.RecoveryRunStatus) { s.Phases[1].FinishedAt = nil },
		"still waiting":       func(s *v1beta1.RecoveryRunStatus) { s.Waiting = &v1beta1.Waiting{For: "x"} },
		"early verdict":       func(s *v1beta1.RecoveryRunStatus) { s.FinishedAt = nil },
		"ends early":          func(s *v1beta1.RecoveryRunStatus) { at := metav1.NewMicroTime(t0.Add(-time.Hour)); s.FinishedAt = &at },
	} {
		run := good()
		spoil(&run.Status)
		if len(runtest.Lint(run)) == 0 {
			t.Errorf("%s: not found", name)
		}
	}
}

// TestTimesNeverGoBack sets the clock back in every phase and checks that nothing ends before it
// begins.
func TestTimesNeverGoBack(t *testing.T) {
	for _, operation := range []v1beta1.Operation{rebuilding, v1beta1.OperationTeardown, drilling} {
		run := in(operation, v1beta1.PhasePreflight).Run
		now := t0
		for range 10 {
			now = now.Add(-time.Minute)
			if recovery.Current(run) == nil {
				break
			}
			if recovery.Current(run).Name == v1beta1.PhaseVerify {
				run.Status.Pinned.Objects, run.Status.Verification = 1, &v1beta1.VerificationSummary{Matched: 1}
				recovery.RecordVerified(run, "1 of 1 objects match", now)
			}
			recovery.RecordAdvance(run, "done", now)
		}
		recovery.RecordFinish(run, now)
		last := run.Status.StartedAt.Time
		for _, p := range run.Status.Phases {
			if p.StartedAt.Time.Before(last) || p.FinishedAt == nil || p.FinishedAt.Time.Before(p.StartedAt.Time) {
				t.Errorf("%s: phase %s from %s to %s, after %s", operation, p.Name, p.StartedAt, p.FinishedAt, last)
			}
			last = p.FinishedAt.Time
		}
		if run.Status.FinishedAt.Time.Before(last) {
			t.Errorf("%s: finished at %s, its last phase ended at %s", operation, run.Status.FinishedAt, last)
		}
		if operation != v1beta1.OperationTeardown && recovery.RecoveryTime(run) < 0 {
			t.Errorf("%s: recovered in %s", operation, recovery.RecoveryTime(run))
		}
	}
}

// TestPlanReady checks that a refusal that protects a cluster does not count as a fault of the
// plan.
func TestPlanReady(t *testing.T) {
	for reason, want := range map[string]metav1.ConditionStatus{
		"": metav1.ConditionTrue, "StateInvalid": metav1.ConditionFalse, "SecretUnusable": metav1.ConditionFalse,
		"WouldLose": metav1.ConditionTrue, "TeardownForbidden": metav1.ConditionTrue, "Held": metav1.ConditionTrue, "LeftoverCollides": metav1.ConditionTrue,
		"Cancelled": metav1.ConditionTrue, "OutageOver": metav1.ConditionTrue,
	} {
		plan := &v1beta1.RecoveryPlan{Generation: 3}
		run := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Pinned: &v1beta1.PinnedInputs{PlanGeneration: 3}}}
		recovery.RecordPlanReady(plan, run, t0) // a successful preflight
		if reason != "" {
			run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhasePreflight, Reason: reason, Message: "because"}
		}
		recovery.RecordPlanReady(plan, run, t0)
		if got := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionReady); got == nil || got.Status != want {
			t.Errorf("%q: %+v, want %s", reason, got, want)
		}
	}
}
