// Package why explains a run from its status alone: what it waits for or why it failed, since when,
// what happens next, and what the user can do.
package why

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/states"
)

// Finished is the Next of a run after which nothing happens.
const Finished = "the run has finished"

// Answer is the explanation of one run, or of a failover policy. That has no operation.
type Answer struct {
	Run       string            `json:"run"`
	Plan      string            `json:"plan"`
	Operation v1beta1.Operation `json:"operation"`
	State     states.State      `json:"state"`
	// Phase is the phase that the run is in or failed in.
	Phase v1beta1.Phase `json:"phase,omitempty"`
	// Reason is the reason of a failure, in one word for scripts.
	Reason string `json:"reason,omitempty"`
	// Cause explains the state in one sentence that names the object.
	Cause string `json:"cause"`
	// Since is when the state began. Until is when the run fails if nothing changes.
	Since *time.Time `json:"since,omitempty"`
	Until *time.Time `json:"until,omitempty"`
	// Next is what happens without user action.
	Next string `json:"next"`
	// Consequences are those of the approval that the run waits for.
	Consequences []string `json:"consequences,omitempty"`
	// Do lists what the user can do.
	Do []string `json:"do,omitempty"`
	// Retry and Point are true if a retry or a recovery point may help. The web page has buttons for them.
	Retry bool `json:"-"`
	Point bool `json:"-"`
}

// adviser writes commands. The zero value is for users whose current namespace is the run's
// namespace.
type adviser struct{ elsewhere string }

func adviserOf(run *v1beta1.RecoveryRun, namespace string) adviser {
	if run.Namespace == namespace {
		return adviser{}
	}
	return adviser{elsewhere: " -n " + run.Namespace}
}

// refloat returns a command for an object in the run's namespace.
func (by adviser) refloat(command, about string, more ...string) string {
	return strings.Join(append([]string{"refloat", command, about + by.elsewhere}, more...), " ")
}

func (by adviser) orEnd(run *v1beta1.RecoveryRun) string {
	return "or cancel the run: " + by.refloat("run cancel", run.Name, "--reason …")
}

// Explain explains the state of a run at a given time. namespace is the user's current namespace.
// The suggested commands name the run's namespace if it is a different one.
func Explain(run *v1beta1.RecoveryRun, now time.Time, namespace string) Answer {
	by := adviserOf(run, namespace)
	a := Answer{Run: run.Name, Plan: run.Spec.PlanRef.Name, Operation: run.Spec.Operation, State: recovery.StateOf(run)}
	if current := recovery.Current(run); current != nil {
		a.Phase, a.Since = current.Name, when(&current.StartedAt)
	}
	switch s := run.Status; {
	case s.FinishedAt != nil && s.Failure == nil:
		return by.succeeded(run, a)
	case a.State == states.CleaningUp:
		return by.cleaning(run, a)
	case s.Failure != nil:
		return by.failed(run, a)
	case s.StartedAt == nil:
		return by.queued(run, a)
	}
	return by.underWay(run, a, now)
}

func when(t *metav1.MicroTime) *time.Time {
	if t == nil {
		return nil
	}
	return &t.Time
}

func (by adviser) succeeded(run *v1beta1.RecoveryRun, a Answer) Answer {
	a.Since, a.Next = when(run.Status.FinishedAt), Finished
	a.Cause = "the run succeeded"
	if c := run.Condition(v1beta1.ConditionSucceeded); c != nil && c.Message != "" {
		a.Cause += ": " + c.Message
	}
	if c := run.Condition(v1beta1.ConditionObjectiveMet); c != nil && c.Status == metav1.ConditionFalse {
		a.Cause += "; the objective was missed: " + c.Message
		what := "see where the time went: "
		if recovery.InTime(run) {
			what = "see what each restored backup lacks: "
		}
		a.Do = append(a.Do, what+by.refloat("report", run.Name, "-v"))
	}
	if note := report.TrafficNote(run); note != "" {
		a.Do = append(a.Do, note)
	}
	for _, note := range []string{recovery.NotAsBefore(run), recovery.PointNote(run), recovery.SuspensionNote(recovery.ScopeOf(run))} {
		if note != "" {
			a.Cause += "; " + note
		}
	}
	return a
}

func (by adviser) failed(run *v1beta1.RecoveryRun, a Answer) Answer {
	f := run.Status.Failure
	a.Phase, a.Reason, a.Cause = f.Phase, f.Reason, f.Message
	for i := range run.Status.Phases {
		if p := &run.Status.Phases[i]; p.Name == f.Phase {
			a.Since = when(p.FinishedAt)
		}
	}
	if a.Since == nil {
		a.Since = when(run.Status.FinishedAt)
	}
	a.Next = Finished + whatIsLeft(run)
	if !run.Finished() {
		a.Next = "the run stores its report and finishes" + whatIsLeft(run)
	}
	a.Do, a.Retry = by.remedies(run), retryMayHelp(run)
	return a
}

func whatIsLeft(run *v1beta1.RecoveryRun) string {
	s := run.Status
	switch {
	case recovery.FailsOver(run):
		return afterTakeover(run)
	case run.IsDrill() && s.Target.HasCluster() &&
		!meta.IsStatusConditionTrue(s.Conditions, v1beta1.ConditionCleanedUp):
		return fmt.Sprintf("; Cluster %s of the drill may still exist", s.Target.Name)
	case run.IsDrill():
		return ""
	case s.Target.HasCluster():
		return fmt.Sprintf("; Cluster %s stays as it is, not verified", s.Target.Name)
	case s.Previous != nil:
		return ofPrevious(run, s.Previous)
	}
	return ""
}

// ofPrevious describes what happened to the previous cluster.
func ofPrevious(run *v1beta1.RecoveryRun, p *v1beta1.Incarnation) string {
	switch drain := recovery.PreviousDrain(run); {
	case drain != nil && drain.ResumedAt != nil:
		return fmt.Sprintf("; Cluster %s was drained but not deleted: %s", p.Name, drain.Message)
	case !recovery.DeletionRequested(run):
		return fmt.Sprintf("; Cluster %s was not touched", p.Name)
	case meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionCleanedUp):
		return fmt.Sprintf("; Cluster %s is deleted", p.Name)
	case run.Status.Failure.Reason == v1beta1.ReasonTimedOut:
		return fmt.Sprintf("; the deletion of Cluster %s was requested and may continue", p.Name)
	}
	return fmt.Sprintf("; the deletion of Cluster %s was already requested", p.Name)
}

func (by adviser) cleaning(run *v1beta1.RecoveryRun, a Answer) Answer {
	f := run.Status.Failure
	a.Reason = f.Reason
	a.Cause = fmt.Sprintf("the drill failed in %s: %s", f.Phase, f.Message)
	a.Next = "Cluster " + run.Status.Target.Name + " of the drill is deleted, then the run finishes"
	if w := run.Status.Waiting; w != nil {
		a.Next += "; waiting for " + w.For
	}
	a.Do = append(by.remedies(run), by.aboutCopy(run)...)
	return a
}

// aboutCopy returns what users can do with the copy that a drill keeps.
func (by adviser) aboutCopy(run *v1beta1.RecoveryRun) []string {
	if !recovery.Keeping(run) {
		return nil
	}
	return []string{
		"use the copy: " + by.refloat("kubeconfig", run.Name),
		"delete it now: " + by.refloat("run cancel", run.Name, "--reason …"),
	}
}

func (by adviser) queued(run *v1beta1.RecoveryRun, a Answer) Answer {
	created := run.CreationTimestamp.Time
	a.Since, a.Next = &created, "starts when this is done"
	w := run.Status.Waiting
	switch {
	case w != nil:
		a.Cause = "waiting for " + w.For
		if w.Run != "" {
			a.Do = []string{"see what that run is doing: " + by.refloat("why", w.Run)}
		} else if w.Reason == v1beta1.ReasonNoController {
			a.Do = by.aboutWait(run, w.Reason)
		}
	default:
		a.Cause = "no controller has started the run"
		a.Next = "starts within seconds if a controller is running"
		a.Do = []string{"check that a controller is running: refloat sandbox status, or kubectl get pods in the namespace of Refloat"}
	}
	return a
}

func (by adviser) underWay(run *v1beta1.RecoveryRun, a Answer, now time.Time) Answer {
	a.Next = "the phase continues"
	asked := recovery.AskedUnfenced(run) // a run that waits for the user has no time limit
	if deadline := recovery.Deadline(run); !asked && !deadline.IsZero() {
		a.Until = &deadline
	}
	w := run.Status.Waiting
	if a.Phase == v1beta1.PhaseApproval { // the controller writes for whom it waits a moment later
		a.Consequences = run.Status.Consequences
		w = cmp.Or(w, &v1beta1.Waiting{For: "approval", Since: recovery.Current(run).StartedAt})
	}
	if w == nil {
		a.Cause = fmt.Sprintf("the run is in phase %s", a.Phase)
		return a
	}
	a.Since, a.Cause = when(&w.Since), "waiting for "+w.For
	if !asked && w.Until != nil {
		a.Until = when(w.Until)
	}
	a.Next = "continues when this is done"
	if a.Until != nil && !recovery.CleaningUp(run) {
		a.Next += otherwise(run, a.Until.Sub(now).Round(time.Second))
	}
	a.Do = append(by.advice(run, w.Reason), by.aboutCopy(run)...)
	return a
}

// otherwise describes what happens when the time limit passes.
func otherwise(run *v1beta1.RecoveryRun, left time.Duration) string {
	if recovery.PhaseOf(run) == v1beta1.PhaseFence && recovery.FailsOver(run) {
		return fmt.Sprintf("; otherwise Refloat asks for your decision in %s", text.Duration(max(left, 0)))
	}
	if w := run.Status.Waiting; w != nil && (w.Reason == v1beta1.ReasonReleasing || w.Reason == v1beta1.ReasonStopping) {
		return ", or when the drain ends at its time limit"
	}
	if left <= 0 {
		return "; the time limit has passed, so the run fails at the next check"
	}
	return fmt.Sprintf("; otherwise the run fails in %s", text.Duration(left))
}

// OfferPoint adds the last verified recovery point of a plan to the advice for a rebuild that its commit has
// stopped, or names the run that has already used one. namespace is as for Explain.
func (a *Answer) OfferPoint(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan, namespace string) {
	if next := recovery.RepeatedAs(run); next != "" { // its cluster is being replaced, so no retry helps
		a.Retry = false
		a.Do = []string{"see the run that took its place, with a recovery point: " + adviserOf(run, namespace).refloat("why", next)}
		return
	}
	failure := run.Status.Failure
	if failure == nil || run.Spec.Operation != v1beta1.OperationRebuild || !slices.Contains(ofCommit, failure.Reason) {
		return
	}
	hasPoint := slices.ContainsFunc(plan.Status.Points, v1beta1.RecoveryPoint.Verified)
	if hasPoint && (run.Status.Pinned == nil || run.Status.Pinned.Point == "") {
		rebuild := adviserOf(run, namespace).refloat("rebuild", plan.Name, "--last-verified")
		a.Do = append(a.Do, "or go back to what the cluster ran last: "+rebuild)
		a.Point = true
	}
}

// ofCommit are the reasons of failures that another commit may not have.
var ofCommit = []string{
	v1beta1.ReasonRepositoryUnusable, v1beta1.ReasonStateInvalid, v1beta1.ReasonClusterManifestsInvalid,
	v1beta1.ReasonNotApplied, v1beta1.ReasonNotMatching,
	v1beta1.ReasonTimedOut, v1beta1.ReasonCheckFailed,
}
