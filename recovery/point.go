package recovery

import (
	"fmt"
	"regexp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// MayFallBack reports whether a run may use a recovery point instead of a commit that does not work. A drill is there to
// find such a commit. A teardown creates nothing from the point, so it does not matter what its user has named.
func MayFallBack(run *v1beta1.RecoveryRun) bool {
	s := run.Spec
	if s.Operation == v1beta1.OperationDrill || s.Rebuild.RetryOf != "" || run.Status.Pinned.Plan.Source.Fallback == v1beta1.FallbackNever {
		return false
	}
	return IntentOf(run).Automated() || s.Operation == v1beta1.OperationTeardown || !namesCommit(run)
}

// namesCommit reports whether a user has chosen what a run applies: a recovery point, the state before an attack, a commit
// in the plan, or the newest commit despite its blockers.
func namesCommit(run *v1beta1.RecoveryRun) bool {
	source := run.Status.Pinned.Plan.Source
	inPlan := source.Ref.Commit != "" && source.PromotedFrom == nil && run.Status.Pinned.Point == ""
	return inPlan || run.Spec.Point != nil || AfterAttack(run) || run.Spec.Ignores(v1beta1.OverrideUnrecoverable)
}

// Repeats reports whether the controller started a run in place of one whose commit did not come up.
func Repeats(run *v1beta1.RecoveryRun) bool { return run.Spec.Skipped != nil }

// Continues reports whether a run works on the cluster of a failed one. The repetition of a rebuild replaces that cluster.
func Continues(run *v1beta1.RecoveryRun) bool {
	return run.Status.Retried != nil && (FailsOver(run) || !Repeats(run))
}

// Repetition returns the order that uses a recovery point in the place of a failed run. A rebuild replaces only the Cluster
// which that run has left.
func Repetition(failed *v1beta1.RecoveryRun) v1beta1.RecoveryRunSpec {
	first := failed.Spec.DeepCopy()
	if first.Operation == v1beta1.OperationRebuild {
		left := ptr.Deref(failed.Status.Target, v1beta1.Incarnation{})
		first.Expect = v1beta1.Expectation{Cluster: first.Expect.Cluster, ClusterUID: left.UID}
	}
	return v1beta1.RecoveryRunSpec{
		PlanRef: first.PlanRef, Operation: first.Operation, Expect: first.Expect, Failover: first.Failover,
		Proposal: first.Proposal, RequestedBy: first.RequestedBy, Reason: first.Reason, Skipped: failed.Status.FallbackDue(),
	}
}

// RepeatedAs returns the name of the run that repeats the failed run of a user; empty if there is none.
func RepeatedAs(run *v1beta1.RecoveryRun) string {
	if run.Status.FallbackCause == "" || IntentOf(run).Automated() {
		return ""
	}
	uid := run.Annotations[keys.AnnotationRequestUID] // it survives a restore
	return text.NamePrefix(run.Spec.PlanRef.Name, maxDrillBase) + "-fallback-" + text.Digest(uid)[:8]
}

// UsePoint returns a plan that renders like an earlier version. All that protects
// the cluster or names a Secret stays as it is now: an old point must not bring back an old permission.
func UsePoint(now, then v1beta1.RecoveryPlanSpec) v1beta1.RecoveryPlanSpec {
	plan := now
	plan.Source.Ref, plan.Source.Submodules, plan.Source.PromotedFrom = then.Source.Ref, then.Source.Submodules, nil
	plan.Cluster.Path, plan.Cluster.Variables = then.Cluster.Path, then.Cluster.Variables
	plan.State, plan.KnownKinds, plan.ArgoCD, plan.Waves.Optional = then.State, then.KnownKinds, then.ArgoCD, then.Waves.Optional
	return plan
}

// PointUse describes the recovery point of a run.
type PointUse struct {
	Commit   string
	Verified bool
	// Skipped is the commit that the point replaces; nil if a user asked for the point.
	Skipped *v1beta1.SkippedCommit
}

// PointNote says which recovery point a run uses, and why; empty if it uses none.
func PointNote(run *v1beta1.RecoveryRun) string {
	if c := run.Condition(v1beta1.ConditionFromPoint); c != nil {
		return c.Message
	}
	return ""
}

// FellBack reports whether a run uses a recovery point for its new cluster because it could not use the commit.
func FellBack(run *v1beta1.RecoveryRun) bool {
	c := run.Condition(v1beta1.ConditionFromPoint)
	return c != nil && c.Reason == v1beta1.ReasonFellBack && !run.IsTeardown()
}

// ofCommit matches the commit before an error of rendering.
var ofCommit = regexp.MustCompile(`(?s)^(commit [0-9a-f]{12}): (.*)`)

// CauseFirst moves the commit with which an error of rendering begins to its end.
func CauseFirst(problem string) string { return ofCommit.ReplaceAllString(problem, "$2 ($1)") }

// Skip describes a commit that a run cannot use, beginning with the cause. commit is empty if the run did not get as
// far as reading it.
func Skip(commit, author, why string) *v1beta1.SkippedCommit {
	const maxCause = MaxWaiting * 3 / 4 // the rest is for the commit and its author
	which := fmt.Sprintf("commit %.12s by %s", commit, author)
	if commit == "" {
		which = "the current commit"
	}
	message := fmt.Sprintf("%s (%s cannot be used)", text.Shorten(ofCommit.ReplaceAllString(why, "$2"), maxCause), which)
	return &v1beta1.SkippedCommit{Commit: commit, Message: text.Shorten(message, MaxWaiting)}
}

// RecordPointUsed sets the condition of a run that uses a recovery point.
func RecordPointUsed(run *v1beta1.RecoveryRun, use PointUse, now time.Time) {
	pinned, reason := run.Status.Pinned, v1beta1.ReasonPointRequested
	note := fmt.Sprintf("the run uses recovery point %s with commit %.12s", pinned.Point, use.Commit)
	if !use.Verified {
		note += ", which was never verified"
	}
	switch {
	case pinned.CompromisedSince != nil:
		note += ", because nothing is trusted since " + text.Timestamp(pinned.CompromisedSince)
	case use.Skipped != nil:
		reason = v1beta1.ReasonFellBack
		note = use.Skipped.Message + "; " + note
	}
	SetCondition(run, now, v1beta1.ConditionFromPoint, metav1.ConditionTrue, reason, note)
}

// NeedsPoint reports whether a run has yet to store a recovery point. The drill of an old point stores none,
// because that point would become the last verified one while the cluster runs a newer commit.
func NeedsPoint(run *v1beta1.RecoveryRun) bool {
	s := run.Status
	if s.RecoveredAt == nil || JobPoint.Done(run) {
		return false
	}
	return !run.IsDrill() || s.Pinned.Point == ""
}

// RecordPoint records the name of the stored point, or the error. The run succeeds either way: its cluster
// works, and the next deletion checks the store again.
func RecordPoint(run *v1beta1.RecoveryRun, name string, err error, now time.Time) {
	if err != nil {
		SetCondition(run, now, v1beta1.ConditionPointStored, metav1.ConditionFalse, v1beta1.ReasonFailed,
			"no recovery point was stored: "+err.Error())
		return
	}
	JobPoint.RecordDone(run, "recovery point "+name, now)
}
