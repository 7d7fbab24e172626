package record

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestAppliedTo(t *testing.T) {
	run := func(system types.UID, failover *v1beta1.FailoverRecord) *v1beta1.RecoveryRun {
		r := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "plan"}}}
		r.Status.Pinned, r.Status.Failover = &v1beta1.PinnedInputs{}, failover
		if failover != nil {
			r.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "other"}}
		}
		r.Status.Target = &v1beta1.Incarnation{UID: "one", KubeSystemUID: system}
		return r
	}
	toOther := &v1beta1.FailoverRecord{}
	for name, test := range map[string]struct {
		run     *v1beta1.RecoveryRun
		plan    string
		cluster types.UID
		want    bool
	}{
		"a rebuild":                             {run("inside", nil), "plan", "one", true},
		"a failover, of the plan it made":       {run("inside", toOther), "other", "one", true},
		"a failover is not of its primary plan": {run("inside", toOther), "plan", "one", false},
		"a run that never reached its cluster":  {run("", nil), "plan", "one", false},
		"another cluster":                       {run("inside", nil), "plan", "two", false},
		"a new run of the same name":            {&v1beta1.RecoveryRun{}, "plan", "one", false},
		"a deleted run":                         {nil, "plan", "one", false},
	} {
		if got := AppliedTo(test.run, test.plan, test.cluster); got != test.want {
			t.Errorf("%s: %t, want %t", name, got, test.want)
		}
	}
}

func TestNotRecovered(t *testing.T) {
	now := &metav1.MicroTime{Time: time.Now()}
	pinned := &v1beta1.PinnedInputs{Commit: "0123456789abcdef"}
	for name, test := range map[string]struct {
		status     v1beta1.RecoveryRunStatus
		note, says string
	}{
		"recovered": {status: v1beta1.RecoveryRunStatus{RecoveredAt: now}},
		"under way": {status: v1beta1.RecoveryRunStatus{Pinned: pinned}, says: "refloat run watch run"},
		"failed": {status: v1beta1.RecoveryRunStatus{Pinned: pinned, FinishedAt: now, Failure: &v1beta1.Failure{Phase: v1beta1.PhaseWaves}},
			note: "commit 0123456789ab of run run, which failed in Waves"},
	} {
		t.Run(name, func(t *testing.T) {
			run := &v1beta1.RecoveryRun{Status: test.status}
			run.Name = "run"
			note, fault := NotRecovered(run)
			if !strings.Contains(note, test.note) || (note == "") != (test.note == "") {
				t.Errorf("note %q, want %q", note, test.note)
			}
			if (fault == nil) != (test.says == "") || fault != nil && !strings.Contains(fault.Message, test.says) {
				t.Errorf("fault %v, want %q", fault, test.says)
			}
		})
	}
}
