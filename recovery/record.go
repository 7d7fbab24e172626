package recovery

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// ApprovalDigest covers everything that a user approves. If any of it changes, older approvals do
// not count.
func ApprovalDigest(run *v1beta1.RecoveryRun) string {
	pinned, outgoing, to := run.Status.Pinned, OutgoingTarget(run), IncomingSide(run)
	raw, err := json.Marshal(struct {
		Run, Plan                           types.UID
		PlanGeneration                      int64
		Operation                           v1beta1.Operation
		Commit, RenderDigest, ClusterDigest string
		Cluster                             string
		ClusterUID                          types.UID
		ToPlan                              types.UID
		ToCluster                           string
	}{
		run.UID, pinned.PlanUID, pinned.PlanGeneration, run.Spec.Operation,
		pinned.Commit, pinned.RenderDigest, pinned.ClusterDigest, outgoing.Name, outgoing.UID, to.UID, to.Cluster,
	})
	if err != nil {
		return "" // cannot happen: strings and numbers always marshal
	}
	return "sha256:" + text.Digest(raw)
}

// The functions below record events in a run's status. They change only the given object, and the
// caller provides the times.

// Maximum lengths of texts in the status.
const (
	MaxMessage = 4096
	MaxFailure = 8192
	MaxWaiting = 1024
)

// setPhase sets the summary that users see. Decisions do not depend on it.
func setPhase(run *v1beta1.RecoveryRun, phase string) { run.Status.Phase = v1beta1.RunPhase(phase) }

// RecordStart copies the plan into the run and enters Preflight.
func RecordStart(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan, now time.Time) {
	s := &run.Status
	s.ObservedGeneration = run.Generation
	s.Epoch++
	s.StartedAt = Micro(now)
	s.Pinned = &v1beta1.PinnedInputs{PlanUID: plan.UID, PlanGeneration: plan.Generation, Plan: *plan.Spec.DeepCopy()}
	s.Pinned.CompromisedSince = plan.CompromisedSince()
	if p := run.Spec.Point; p != nil && p.Compromised && (!AfterAttack(run) || p.Before.Before(s.Pinned.CompromisedSince)) {
		s.Pinned.CompromisedSince = p.Before
	}
	SetCondition(run, now, v1beta1.ConditionSucceeded, metav1.ConditionUnknown, v1beta1.ReasonRunInProgress, "the run is in progress")
	enter(run, v1beta1.PhasePreflight, now)
}

// RecordAdvance ends the current phase and enters the next one.
func RecordAdvance(run *v1beta1.RecoveryRun, message string, now time.Time) {
	current := Current(run)
	if current == nil {
		return
	}
	name := current.Name
	leave(run, message, now)
	switch name {
	case v1beta1.PhaseBootstrap, v1beta1.PhaseTeardown, v1beta1.PhaseCleanup, v1beta1.PhaseWaves:
		SetCondition(run, now, conditionOf(name), metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
	case v1beta1.PhaseRegister:
		status, reason := metav1.ConditionTrue, v1beta1.ReasonSucceeded
		if !Registered(run) {
			status, reason = metav1.ConditionFalse, v1beta1.ReasonTimedOut
		}
		SetCondition(run, now, v1beta1.ConditionRegistered, status, reason, message)
	case v1beta1.PhaseFence:
		recordFenced(run, message, now)
	case v1beta1.PhaseSwitch:
		SetCondition(run, now, v1beta1.ConditionSwitched, metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
		recordObjective(run, now)
	}
	following := next(run, name)
	if following == v1beta1.PhaseApproval {
		run.Status.Approval = &v1beta1.ApprovalRecord{Digest: ApprovalDigest(run)}
	}
	if following != "" {
		enter(run, following, now)
	}
}

// recordFenced records that a fence succeeded. A waiver that the run asked for is no longer needed.
func recordFenced(run *v1beta1.RecoveryRun, message string, now time.Time) {
	f := run.Status.Failover
	if f == nil || f.Fence != v1beta1.FenceStarted {
		return
	}
	f.Fence, f.WaiverDigest = v1beta1.FenceDone, ""
	if f.FromIdle || run.Status.Previous == nil && FenceCall(run) == nil {
		f.Fence = v1beta1.FenceNothing
	}
	SetCondition(run, now, v1beta1.ConditionFenced, metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
}

// RecordFailure ends the current phase with the reason why the run cannot succeed. If the cleanup
// fails after an earlier failure, the message names both.
func RecordFailure(run *v1beta1.RecoveryRun, failure v1beta1.Failure, now time.Time) {
	failure.Message = text.Shorten(failure.Message, MaxFailure)
	if first := run.Status.Failure; first != nil && failure.Phase == v1beta1.PhaseCleanup {
		failure.Message = text.Shorten(first.Message+"; then the cleanup failed: "+failure.Message, MaxFailure)
		failure.Reason = v1beta1.ReasonCleanupFailed
	}
	run.Status.ObservedGeneration = run.Generation
	run.Status.Failure = &failure
	if kind := conditionOf(failure.Phase); kind != "" {
		SetCondition(run, now, kind, metav1.ConditionFalse, failure.Reason, failure.Message)
	}
	objective := run.Status.Pinned != nil && run.Status.Pinned.Plan.Objective.RecoveryTime != nil
	if objective && !run.IsTeardown() && RecoveredAt(run) == nil {
		SetCondition(run, now, v1beta1.ConditionObjectiveMet, metav1.ConditionFalse, v1beta1.ReasonFailed,
			"the cluster was not recovered")
	}
	leave(run, failure.Message, now)
}

// RecordCleanup enters the Keep or Cleanup phase of a failed drill.
func RecordCleanup(run *v1beta1.RecoveryRun, now time.Time) {
	leave(run, "", now)
	if run.Spec.Drill.Keep != nil && Entered(run, v1beta1.PhaseKeep) == nil {
		enter(run, v1beta1.PhaseKeep, now)
		return
	}
	enter(run, v1beta1.PhaseCleanup, now)
}

// RecordLate records that the cluster of a drill still exists after the limit.
func RecordLate(run *v1beta1.RecoveryRun, message string, now time.Time) {
	SetCondition(run, now, v1beta1.ConditionCleanedUp, metav1.ConditionFalse, v1beta1.ReasonTimedOut, message)
}

// RecordVerified records a complete match. It also records the recovery time, unless users still
// have to be sent to the cluster.
func RecordVerified(run *v1beta1.RecoveryRun, verdict string, now time.Time) {
	s := &run.Status
	now = onward(run, now)
	s.RecoveredAt, s.Waiting = Micro(now), nil
	SetCondition(run, now, v1beta1.ConditionVerified, metav1.ConditionTrue, v1beta1.ReasonSucceeded, verdict)
	recordObjective(run, now)
}

func recordObjective(run *v1beta1.RecoveryRun, now time.Time) {
	if RecoveredAt(run) == nil {
		return
	}
	met, message := DataObjective(run)
	status, reason := metav1.ConditionTrue, v1beta1.ReasonSucceeded
	if !met {
		status, reason = metav1.ConditionFalse, v1beta1.ReasonDataTooOld
	}
	if limit := run.Status.Pinned.Plan.Objective.RecoveryTime; limit != nil {
		took := RecoveryTime(run)
		if took > limit.Duration {
			status, reason = metav1.ConditionFalse, v1beta1.ReasonTooLate
		}
		times := fmt.Sprintf("recovered in %s, the objective is %s", text.Duration(took.Round(time.Millisecond)), text.Duration(limit.Duration))
		message = strings.TrimSuffix(times+"; "+message, "; ")
	}
	if message != "" {
		SetCondition(run, now, v1beta1.ConditionObjectiveMet, status, reason, message)
	}
}

// RecordFinish sets the result of the run.
func RecordFinish(run *v1beta1.RecoveryRun, at time.Time) {
	s := &run.Status
	at = onward(run, at)
	s.ObservedGeneration = run.Generation
	leave(run, "", at)
	s.FinishedAt = Micro(at)
	s.Waiting, s.Progress = nil, nil
	for i := range s.Conditions {
		s.Conditions[i].ObservedGeneration = run.Generation // cancelling raises it
	}
	setPhase(run, string(StateOf(run)))
	if s.Failure != nil {
		SetCondition(run, at, v1beta1.ConditionSucceeded, metav1.ConditionFalse, s.Failure.Reason, s.Failure.Message)
		return
	}
	message := "the cluster is deleted; it can be rebuilt from commit " + s.Pinned.Commit
	if !run.IsTeardown() {
		message = Verdict(run)
	}
	if s.Failover != nil {
		message = verdictOf(run)
	}
	if s.Data != nil {
		message += "; " + s.Data.Summary
	}
	SetCondition(run, at, v1beta1.ConditionSucceeded, metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
	if c := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionPointStored); c != nil && c.Status == metav1.ConditionFalse {
		addToVerdict(run, at, "; "+text.Shorten(c.Message, MaxFailure/2))
	}
}

// RecordNoReport records that a finished run has no report.
func RecordNoReport(run *v1beta1.RecoveryRun, at time.Time) {
	const message = "the report could not be stored"
	SetCondition(run, at, v1beta1.ConditionReportStored, metav1.ConditionFalse, v1beta1.ReasonFailed, message)
	addToVerdict(run, at, "; "+message)
}

// RecordArchived records whether the store has the report of a finished run. The result of the run stays as it is.
func RecordArchived(run *v1beta1.RecoveryRun, err error, at time.Time) {
	if err != nil {
		SetCondition(run, at, v1beta1.ConditionReportStored, metav1.ConditionFalse, v1beta1.ReasonFailed,
			text.Shorten("the report is not in the store, so it will be deleted with the run: "+err.Error(), MaxWaiting))
		addToVerdict(run, at, "; the report could not be written to the store")
		return
	}
	SetCondition(run, at, v1beta1.ConditionReportStored, metav1.ConditionTrue, v1beta1.ReasonSucceeded, "the report is in the store")
}

func addToVerdict(run *v1beta1.RecoveryRun, at time.Time, remark string) {
	if c := run.Condition(v1beta1.ConditionSucceeded); c != nil {
		SetCondition(run, at, c.Type, c.Status, c.Reason, text.Shorten(c.Message, MaxFailure-len(remark))+remark)
	}
}

// RecordWaiting records what the run waits for. It reports whether that changed.
func RecordWaiting(run *v1beta1.RecoveryRun, d Decision, now time.Time) bool {
	s := &run.Status
	waiting := text.Shorten(d.Waiting, MaxWaiting)
	if len(s.Phases) == 0 && s.Phase == "" {
		setPhase(run, "Queued")
	}
	if s.Waiting != nil && s.Waiting.For == waiting && s.Waiting.Reason == d.Reason {
		return false
	}
	RecordAdmitted(run, now)
	since, until := d.Since, d.Until
	if since.IsZero() {
		since = now
	}
	if until.IsZero() && !AskedUnfenced(run) && !Pauses(d.Reason) { // a user has no time limit
		until = Deadline(run)
	}
	s.Waiting = &v1beta1.Waiting{Reason: d.Reason, Run: d.Holder, For: waiting, Since: *Micro(since)}
	if !until.IsZero() {
		s.Waiting.Until = Micro(until)
	}
	return true
}

// onward returns the time to record for now, but never one before a recorded time. Clocks can be
// set back, and differ between processes.
func onward(run *v1beta1.RecoveryRun, now time.Time) time.Time {
	latest := func(t *metav1.MicroTime) {
		if t != nil && t.After(now) {
			now = t.Time
		}
	}
	latest(run.Status.StartedAt)
	latest(run.Status.RecoveredAt)
	for i := range run.Status.Phases {
		latest(&run.Status.Phases[i].StartedAt)
		latest(run.Status.Phases[i].FinishedAt)
	}
	return now
}

func enter(run *v1beta1.RecoveryRun, phase v1beta1.Phase, now time.Time) {
	now = onward(run, now)
	run.Status.Phases = append(run.Status.Phases, v1beta1.PhaseRecord{Name: phase, StartedAt: *Micro(now)})
	setPhase(run, string(phase))
}

func leave(run *v1beta1.RecoveryRun, message string, now time.Time) {
	RecordAdmitted(run, now)
	run.Status.Waiting, run.Status.Progress = nil, nil
	if current := Current(run); current != nil {
		current.FinishedAt = Micro(onward(run, now))
		current.Message = text.Shorten(message, MaxMessage)
	}
}

// conditionOf returns the condition that says whether a phase has succeeded.
func conditionOf(phase v1beta1.Phase) string {
	switch phase {
	case v1beta1.PhaseProvision, v1beta1.PhaseBootstrap:
		return v1beta1.ConditionClusterProvisioned
	case v1beta1.PhaseSecrets, v1beta1.PhaseWaves:
		return v1beta1.ConditionStateApplied
	case v1beta1.PhaseVerify:
		return v1beta1.ConditionVerified
	case v1beta1.PhaseTeardown, v1beta1.PhaseCleanup:
		return v1beta1.ConditionCleanedUp
	case v1beta1.PhaseFence, v1beta1.PhaseIsolate:
		return v1beta1.ConditionFenced
	case v1beta1.PhaseSwitch, v1beta1.PhaseCommit:
		return v1beta1.ConditionSwitched
	case v1beta1.PhasePreflight, v1beta1.PhaseApproval, v1beta1.PhaseRegister, v1beta1.PhaseKeep:
	}
	return ""
}

// SetCondition sets a condition of the run for its present generation.
func SetCondition(run *v1beta1.RecoveryRun, now time.Time, kind string, status metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(&run.Status.Conditions, metav1.Condition{
		Type: kind, Status: status, Reason: reason, Message: text.Shorten(message, MaxFailure),
		ObservedGeneration: run.Generation, LastTransitionTime: metav1.NewTime(now),
	})
}

// Micro returns a time with the precision that the API server stores.
func Micro(t time.Time) *metav1.MicroTime {
	m := metav1.NewMicroTime(t.Truncate(time.Microsecond))
	return &m
}
