// Package runtest checks the status of runs in tests.
package runtest

import (
	"fmt"
	"regexp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

var camelCase = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*$`)

// Lint returns the rules that a run's status breaks. Tests check every status that a controller
// writes.
func Lint(run *v1beta1.RecoveryRun) []string {
	l := &linter{run: run}
	l.conditions()
	l.phases()
	l.outcome()
	return l.faults
}

type linter struct {
	run    *v1beta1.RecoveryRun
	faults []string
}

func (l *linter) check(ok bool, format string, args ...any) {
	if !ok {
		l.faults = append(l.faults, fmt.Sprintf(format, args...))
	}
}

func (l *linter) conditions() {
	for _, c := range l.run.Status.Conditions {
		// Canceling a run raises its generation.
		behind := l.run.Status.FinishedAt == nil && c.ObservedGeneration < l.run.Generation
		l.check(behind || c.ObservedGeneration == l.run.Generation,
			"condition %s has observedGeneration %d, want %d", c.Type, c.ObservedGeneration, l.run.Generation)
		l.check(camelCase.MatchString(c.Reason), "condition %s has reason %q, want one CamelCase word", c.Type, c.Reason)
		l.check(c.Status != "False" || c.Message != "", "condition %s is False without a message", c.Type)
		l.check(!c.LastTransitionTime.IsZero(), "condition %s has no transition time", c.Type)
	}
}

func (l *linter) phases() {
	var last time.Time
	for i, p := range l.run.Status.Phases {
		l.check(!p.StartedAt.Time.Before(last), "phase %s begins before the one before it ends", p.Name)
		last = p.StartedAt.Time
		l.check(p.FinishedAt != nil || i == len(l.run.Status.Phases)-1, "phase %s never ended although another followed", p.Name)
		if p.FinishedAt != nil {
			l.check(!p.FinishedAt.Time.Before(last), "phase %s ends before it begins", p.Name)
			last = p.FinishedAt.Time
		}
	}
	if s := l.run.Status; s.Waiting != nil {
		l.check(s.Waiting.For != "", "status.waiting has no text")
	}
}

func (l *linter) outcome() {
	s := l.run.Status
	succeeded := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionSucceeded)
	if s.StartedAt != nil {
		l.check(succeeded != nil, "a started run has no condition Succeeded")
		l.check(s.Epoch > 0, "a started run has no epoch")
	}
	if s.FinishedAt == nil {
		l.check(succeeded == nil || succeeded.Status == "Unknown", "Succeeded is %v before the end", succeeded)
		return
	}
	l.check(succeeded != nil && succeeded.Status != "Unknown", "a finished run has no result")
	l.check(recovery.Current(l.run) == nil, "a finished run is still in a phase")
	l.check(s.Waiting == nil, "a finished run waits for %v", s.Waiting)
	reported := meta.IsStatusConditionFalse(s.Conditions, v1beta1.ConditionReportStored)
	l.check(s.ReportBytes > 0 || l.run.DeletionTimestamp != nil || reported, "a finished run has no report")
	l.check((s.Failure == nil) == l.holds(v1beta1.ConditionSucceeded), "Succeeded and failure contradict each other")
	if s.StartedAt != nil {
		l.check(!s.FinishedAt.Time.Before(s.StartedAt.Time), "it finished before it started")
	}
	if l.holds(v1beta1.ConditionSucceeded) {
		l.success()
	}
}

func (l *linter) holds(condition string) bool {
	return meta.IsStatusConditionTrue(l.run.Status.Conditions, condition)
}

// success checks that a successful run has the proof that its operation requires.
func (l *linter) success() {
	s := l.run.Status
	if l.run.Spec.Operation != v1beta1.OperationTeardown {
		standby := s.Failover != nil && s.Failover.Standby // applied and provisioned by an earlier run
		built := l.holds(v1beta1.ConditionStateApplied) && l.holds(v1beta1.ConditionClusterProvisioned)
		l.check(l.holds(v1beta1.ConditionVerified) && (standby || built), "it succeeded without being verified, applied and provisioned")
		l.check(s.RecoveredAt != nil && !s.RecoveredAt.Time.After(s.FinishedAt.Time), "it succeeded without a recovery time before its end")
		v := s.Verification
		complete := v != nil && s.Pinned != nil && v.Matched+v.Skipped == s.Pinned.Objects
		l.check(complete && v.Matched > 0, "it succeeded without a complete match of more than zero objects")
	}
	if recovery.FailsOver(l.run) {
		f := s.Failover
		l.check(recovery.FenceBegan(l.run) && f.Fence != v1beta1.FenceStarted, "a failover succeeded without a result of the fence")
		committed := recovery.Entered(l.run, v1beta1.PhaseCommit) != nil
		l.check(f != nil && committed && f.ActiveEpoch > 0, "a failover succeeded without a new epoch")
	}
	if l.run.Spec.Operation == v1beta1.OperationDrill {
		l.check(l.holds(v1beta1.ConditionCleanedUp), "a drill succeeded without cleaning up")
	}
}
