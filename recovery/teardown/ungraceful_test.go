package teardown

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestJudgeAnswer checks rebuilds for each answer of the old cluster's API server.
func TestJudgeAnswer(t *testing.T) {
	type change = func(*v1beta1.RecoveryRun)
	flag := func(r *v1beta1.RecoveryRun) { r.Spec.Expect.State = v1beta1.ExpectUnreachable }
	allowed := func(r *v1beta1.RecoveryRun) {
		r.Status.Pinned.Plan.Teardown.Loss.Unreachable = v1beta1.UnreachableAllowRebuild
	}
	scheduled := func(r *v1beta1.RecoveryRun) { r.Spec.Schedule = &v1beta1.ScheduledTime{} }
	policy := func(r *v1beta1.RecoveryRun) { r.Spec.Proposal = &v1beta1.Proposal{} }
	failsOver := func(mode v1beta1.ExpectedState) change {
		return func(r *v1beta1.RecoveryRun) {
			r.Spec.Operation, r.Spec.Failover = v1beta1.OperationFailover, &v1beta1.FailoverRequest{}
			r.Spec.Expect.State = mode
			r.Status.Failover = &v1beta1.FailoverRecord{}
		}
	}
	for name, test := range map[string]struct {
		change change
		answer string
		silent time.Duration
		reason string // reason of the Fault, "again" for another check, empty to continue
		says   string
	}{
		"alive":                          {answer: "it answers"},
		"alive, with the flag":           {change: flag, answer: "it answers", reason: v1beta1.ReasonLivesAgain, says: "without --ungraceful"},
		"dead, with the flag":            {change: flag},
		"silent once":                    {reason: "again", says: "--ungraceful"},
		"silent for a while":             {silent: refusalTimeout, reason: "LossUnknown", says: "--ungraceful"},
		"silent for a while, allowed":    {change: allowed, silent: refusalTimeout, reason: "again", says: "--ungraceful"},
		"silent for a minute, allowed":   {change: allowed, silent: recovery.SilenceTimeout},
		"silent for a while, scheduled":  {change: scheduled, silent: refusalTimeout, reason: "again"},
		"silent for a minute, scheduled": {change: scheduled, silent: recovery.SilenceTimeout, reason: "LossUnknown"},
		"allowed, but by a schedule":     {change: func(r *v1beta1.RecoveryRun) { scheduled(r); allowed(r) }, silent: recovery.SilenceTimeout, reason: "LossUnknown"},
		"failover, alive":                {change: failsOver(""), answer: "it answers", reason: v1beta1.ReasonLivesAgain, says: "--graceful"},
		"failover, silent":               {change: failsOver("")},
		"ungraceful failover, alive":     {change: failsOver(v1beta1.ExpectDead), answer: "it answers"},
		"graceful failover, alive":       {change: failsOver(v1beta1.ExpectAlive), answer: "it answers"},
		"found dead by a policy":         {change: func(r *v1beta1.RecoveryRun) { policy(r); allowed(r) }},
	} {
		t.Run(name, func(t *testing.T) {
			run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}}
			run.Status.Pinned = &v1beta1.PinnedInputs{}
			if test.change != nil {
				test.change(run)
			}
			err := JudgeAnswer(run, "dev", test.answer, LossFound{Unreadable: "connection refused", Silent: true}, test.silent)
			got := ""
			if fault := recovery.AsFault(err); fault != nil {
				got = fault.Reason
			} else if err != nil {
				got = "again"
			}
			if got != test.reason || test.says != "" && !strings.Contains(err.Error(), test.says) {
				t.Errorf("%v, want %q that says %q", err, test.reason, test.says)
			}
		})
	}
}
