package recovery

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestRecordFailedCommit checks which failures show that a commit does not come up, and that a
// success removes the record.
func TestRecordFailedCommit(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	known := &v1beta1.FailedCommit{Commit: "a", Run: "first"}
	ended := func(commit string, phase v1beta1.Phase, reason string) *v1beta1.RecoveryRun {
		run := &v1beta1.RecoveryRun{Name: "run", Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationDrill}}
		run.Status.Pinned = &v1beta1.PinnedInputs{Commit: commit}
		run.Status.Target = &v1beta1.Incarnation{UID: "made"}
		if reason == "" {
			run.Status.RecoveredAt = Micro(now)
		} else {
			RecordFailure(run, v1beta1.Failure{Phase: phase, Reason: reason, Message: strings.Repeat("why ", 1000)}, now)
		}
		run.Status.FinishedAt = Micro(now)
		return run
	}
	same := func(run *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
		run.Status.Pinned.RebuildDigest = "manifests"
		return run
	}
	cleanup := ended("b", v1beta1.PhaseWaves, "NotApplied")
	RecordFailure(cleanup, v1beta1.Failure{Phase: v1beta1.PhaseCleanup, Reason: "TimedOut", Message: "stuck"}, now)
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
