package gates

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify/loss"
	"github.com/refloat-dev/refloat/recovery"
)

// TestJudgeBlockers checks that blockers protect every cluster that may work, and no other.
func TestJudgeBlockers(t *testing.T) {
	lives := func(*v1beta1.RecoveryRun, *AtStake) {}
	dead := func(_ *v1beta1.RecoveryRun, s *AtStake) {
		s.Incarnation.KubeSystemUID, s.Loss = "", LossFound{Unreadable: "no answer", Silent: true}
	}
	and := func(changes ...func(*v1beta1.RecoveryRun, *AtStake)) func(*v1beta1.RecoveryRun, *AtStake) {
		return func(run *v1beta1.RecoveryRun, s *AtStake) {
			for _, change := range changes {
				change(run, s)
			}
		}
	}
	teardown := func(run *v1beta1.RecoveryRun, _ *AtStake) { run.Spec.Operation = v1beta1.OperationTeardown }
	scheduled := func(run *v1beta1.RecoveryRun, _ *AtStake) {
		run.Spec.Schedule = &v1beta1.ScheduledTime{Name: "nightly"}
	}
	neverUp := func(_ *v1beta1.RecoveryRun, s *AtStake) { s.NeverUp = true }
	for name, test := range map[string]struct {
		change  func(*v1beta1.RecoveryRun, *AtStake)
		refused bool
	}{
		"a rebuild":                       {lives, true},
		"a teardown":                      {teardown, true},
		"of a schedule":                   {scheduled, true},
		"of a policy":                     {func(run *v1beta1.RecoveryRun, _ *AtStake) { run.Spec.Proposal = &v1beta1.Proposal{} }, true},
		"holds ignored":                   {func(run *v1beta1.RecoveryRun, _ *AtStake) { run.Spec.Overrides = []v1beta1.Override{"Holds"} }, true},
		"forced":                          {func(run *v1beta1.RecoveryRun, _ *AtStake) { run.Spec.Overrides = []v1beta1.Override{"Unrecoverable"} }, false},
		"no cluster":                      {func(_ *v1beta1.RecoveryRun, s *AtStake) { s.Incarnation = nil }, false},
		"leftovers":                       {func(_ *v1beta1.RecoveryRun, s *AtStake) { s.Incarnation.UID = "" }, false},
		"never provisioned":               {func(_ *v1beta1.RecoveryRun, s *AtStake) { s.Loss = LossFound{} }, false},
		"dead":                            {dead, false},
		"dead, by a schedule":             {and(dead, scheduled), true},
		"dead, a teardown":                {and(dead, teardown), true},
		"denies access":                   {and(dead, func(_ *v1beta1.RecoveryRun, s *AtStake) { s.Loss.Silent = false }), true},
		"being deleted":                   {and(dead, teardown, func(_ *v1beta1.RecoveryRun, s *AtStake) { s.Loss.Going = true }), false},
		"left by a failed run":            {neverUp, false},
		"left by a failed run, teardown":  {and(neverUp, teardown), false},
		"left by a failed run, scheduled": {and(neverUp, scheduled), false},
	} {
		run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "prod"}, Operation: v1beta1.OperationRebuild}}
		s := AtStake{Incarnation: &v1beta1.Incarnation{Name: "eu", UID: "1", KubeSystemUID: "2"}, Loss: LossFound{Preview: &loss.Preview{}}}
		test.change(run, &s)
		fault, note := JudgeBlockers(run, s, []v1beta1.Finding{{Check: "Lint", Message: "a.yaml:1: no"}, {Check: "Lint", Message: "second"}})
		if (fault != nil) != test.refused || (note != "") == test.refused {
			t.Errorf("%s: fault %v, note %q", name, fault, note)
		}
		if fault != nil && fault.Message != "Cluster eu was not deleted, because it cannot be rebuilt (see refloat check prod): Lint: a.yaml:1: no" {
			t.Errorf("%s: %s", name, fault.Message)
		}
		if fault, note := JudgeBlockers(run, s, nil); fault != nil || note != "" {
			t.Errorf("%s, without blockers: %v, %q", name, fault, note)
		}
	}
}

// TestRecordFailedCommit checks which failures show that a commit does not come up, and that a
// success removes the record.
func TestRecordFailedCommit(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	known := &v1beta1.FailedCommit{Commit: "a", Run: "first"}
	ended := func(commit string, phase v1beta1.Phase, reason string) *v1beta1.RecoveryRun {
		run := &v1beta1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Name: "run"}, Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationDrill}}
		run.Status.Pinned = &v1beta1.PinnedInputs{Commit: commit}
		run.Status.Target = &v1beta1.Incarnation{UID: "made"}
		if reason == "" {
			run.Status.RecoveredAt = recovery.Micro(now)
		} else {
			recovery.RecordFailure(run, v1beta1.Failure{Phase: phase, Reason: reason, Message: strings.Repeat("why ", 1000)}, now)
		}
		run.Status.FinishedAt = recovery.Micro(now)
		return run
	}
	same := func(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
		run.Status.Pinned.RebuildDigest = "manifests"
		return run
	}
	cleanup := ended("b", v1beta1.PhaseWaves, "NotApplied")
	recovery.RecordFailure(cleanup, v1beta1.Failure{Phase: v1beta1.PhaseCleanup, Reason: "TimedOut", Message: "stuck"}, now)
	for name, test := range map[string]struct {
		known *v1beta1.FailedCommit
		run   *v1beta1.RecoveryRun
		want  string
	}{
		"an object fails":                {nil, ended("b", v1beta1.PhaseWaves, "NotApplied"), "b run"},
		"no machine comes":               {nil, ended("b", v1beta1.PhaseProvision, "TimedOut"), "b run"},
		"something else is there":        {nil, ended("b", v1beta1.PhaseVerify, "NotMatching"), "b run"},
		"then the cleanup fails":         {nil, cleanup, "b run"},
		"cancelled":                      {nil, ended("b", v1beta1.PhaseWaves, "Cancelled"), ""},
		"interrupted":                    {nil, ended("b", v1beta1.PhaseWaves, "Interrupted"), ""},
		"a defect":                       {nil, ended("b", v1beta1.PhaseWaves, "InternalError"), ""},
		"the lock was lost":              {nil, ended("b", v1beta1.PhaseProvision, "LockLost"), ""},
		"only the cleanup fails":         {nil, ended("b", v1beta1.PhaseCleanup, "TimedOut"), ""},
		"nothing was tried":              {nil, ended("b", v1beta1.PhasePreflight, "TimedOut"), ""},
		"succeeds later":                 {known, ended("a", "", ""), ""},
		"another one succeeds":           {known, ended("b", "", ""), "a first"},
		"the same manifests succeed":     {&v1beta1.FailedCommit{Commit: "a", Run: "first", Digest: "manifests"}, same(ended("b", "", "")), ""},
		"its cluster comes up after all": {&v1beta1.FailedCommit{Commit: "a", Run: "first", ClusterUID: "made"}, ended("b", "", ""), ""},
		"another one fails":              {known, ended("b", v1beta1.PhaseWaves, "NotApplied"), "b run"},
		"cancelled, and one was known":   {known, ended("a", v1beta1.PhaseWaves, "Cancelled"), "a first"},
		"ended before it had any commit": {known, ended("", v1beta1.PhasePreflight, "RepositoryUnusable"), "a first"},
	} {
		record := &v1beta1.ClusterRecordSpec{FailedCommit: test.known}
		RecordFailedCommit(record, test.run, now)
		got := ""
		if f := record.FailedCommit; f != nil {
			got = f.Commit + " " + f.Run
			if len(f.Message) > 1024 {
				t.Errorf("%s: a message of %d bytes", name, len(f.Message))
			}
		}
		if got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}
