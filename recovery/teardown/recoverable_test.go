package teardown

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/loss"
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
