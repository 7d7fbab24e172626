package verdict

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
)

const (
	// DefaultEvery is the default interval between two checks of a plan.
	DefaultEvery = 30 * time.Minute
	// settle is the minimum age of a plan before its first check. Often the command that
	// creates the plan also starts a run.
	settle = 10 * time.Second
	// unsureEvery is the longest time until a check that could not run is retried.
	unsureEvery = 5 * time.Minute
	// maxAsked limits how much of a request is stored, in bytes.
	maxAsked = 64
)

// Every returns the interval between two checks; 0 when checks only run on request.
func Every(plan *v1beta1.RecoveryPlan) time.Duration {
	if plan.Temporary() {
		return 0
	}
	if every := plan.Spec.Check.Every; every != nil {
		return max(every.Duration, 0)
	}
	return DefaultEvery
}

// Asked returns the check request in the plan's annotation; empty for none.
func Asked(plan *v1beta1.RecoveryPlan) string {
	asked := plan.Annotations[keys.AnnotationCheck]
	return strings.ToValidUTF8(asked[:min(len(asked), maxAsked)], "")
}

// Requested reports whether the request in the plan's annotation has no answer yet.
func Requested(plan *v1beta1.RecoveryPlan) bool {
	asked, last := Asked(plan), plan.Status.Check
	return asked != "" && (last == nil || last.LastHandledRequest != asked)
}

// Hurry moves the next check of a plan to now. It returns false if the plan was never checked.
func Hurry(plan *v1beta1.RecoveryPlan, now time.Time) bool {
	last := plan.Status.Check
	if last == nil {
		return false
	}
	last.NextAt = new(metav1.NewTime(now))
	return true
}

// Hurried reports whether Hurry has changed a plan.
func Hurried(before, after *v1beta1.RecoveryPlan) bool {
	was, is := before.Status.Check, after.Status.Check
	return was != nil && is != nil && was.CheckedAt.Equal(is.CheckedAt) && !was.NextAt.Equal(is.NextAt)
}

// Source is equal for the plans of a namespace that get the same commit from the same request to a Git server.
type Source struct {
	URL, Secret string
	Ref         v1beta1.GitRef
}

// SourceOf returns the Source of a plan.
func SourceOf(plan *v1beta1.RecoveryPlan) Source {
	s := Source{URL: plan.Spec.Source.URL, Ref: plan.Spec.Source.Ref}
	if secret := plan.Spec.Source.SecretRef; secret != nil {
		s.Secret = secret.Name
	}
	return s
}

// Due returns when to check a plan next; false when this only happens on request.
func Due(plan *v1beta1.RecoveryPlan, now time.Time) (time.Time, bool) {
	last := plan.Status.Check
	if Requested(plan) {
		return now, true
	}
	every := Every(plan)
	switch {
	case every == 0: // only Hurry sets a time
		return now, plan.Spec.Check.WebhookSecretRef != nil && last != nil && last.NextAt != nil
	case last == nil || last.CheckedAt == nil:
		return deadline.Later(now, plan.CreationTimestamp.Add(settle)), true
	case observedGeneration(plan) != plan.Generation, ranSince(plan, last.CheckedAt.Time, now), last.NextAt == nil:
		return now, true
	case last.NextAt.Sub(now) > 2*every, last.CheckedAt.Sub(now) > every:
		return now, true // the clock was set back
	}
	return deadline.Later(now, last.NextAt.Time), true
}

// ranSince reports whether a run of the plan ended after the check. Its result may change the
// verdict.
func ranSince(plan *v1beta1.RecoveryPlan, checked, now time.Time) bool {
	last := plan.Status.LastRun()
	return last != nil && last.FinishedAt.After(checked) && !last.FinishedAt.After(now)
}

// observedGeneration returns the generation of the plan that the verdict is about.
func observedGeneration(plan *v1beta1.RecoveryPlan) int64 {
	if c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable); c != nil {
		return c.ObservedGeneration
	}
	return 0
}

// Next returns when to check a plan again after a check now; zero if only on request. An
// unknown result is retried sooner, and so are blockers after a failed rebuild, because a schedule waits for
// the fix. So does a cluster in which GitOps is suspended. The time is up to 10% early, to spread plans that were
// created together.
func Next(plan *v1beta1.RecoveryPlan, status metav1.ConditionStatus, suspended bool, now time.Time) time.Time {
	every := Every(plan)
	if every == 0 {
		return time.Time{}
	}
	last := plan.Status.LastRun()
	awaited := last != nil && last.Operation == v1beta1.OperationRebuild && last.Result != v1beta1.ResultSucceeded
	if status == metav1.ConditionUnknown || status == metav1.ConditionFalse && awaited || suspended {
		every = min(every, unsureEvery)
	}
	const parts = 1000
	h := fnv.New32a()
	_, _ = h.Write([]byte(string(plan.UID) + strconv.FormatInt(now.Unix(), 10))) // never fails
	return now.Add(every - every/10*time.Duration(h.Sum32()%parts)/parts)
}

// Record writes a check of the given generation into the plan's status.
func Record(plan *v1beta1.RecoveryPlan, v Verdict, generation int64, asked string, now time.Time) {
	at := metav1.NewTime(now)
	r := &v1beta1.CheckStatus{
		CheckedAt:          &at,
		Commit:             v.Commit,
		Findings:           shortened(v.Findings),
		Deletes:            v.Deletes,
		Volumes:            v.Volumes,
		DNS:                bounded(v.DNS),
		CloudResources:     v.CloudResources[:min(len(v.CloudResources), maxCloudResources)],
		Expiries:           listed(sorted(v.Expiries), now),
		LastHandledRequest: asked,
	}
	if last := plan.Status.Check; last != nil && v.Commit == "" && len(last.Expiries) > 0 {
		r.Expiries = last.Expiries // the manifests were not read, and alerts about their dates must stay
	}
	if last := plan.Status.Check; last != nil && v.Commit == "" {
		r.CloudResources = last.CloudResources // they are still in use
	}
	if next := Next(plan, v.Status(), v.Suspended, now); !next.IsZero() {
		if e := nextBlocking(r.Expiries, now); e != nil && e.At.Time.Before(next) {
			next = e.At.Add(time.Second) // a certificate is still valid in its last second
		}
		at := metav1.NewTime(next)
		r.NextAt = &at
	}
	plan.Status.Check = r
	meta.SetStatusCondition(&plan.Status.Conditions, v.condition(generation, now))
	if v.Approvals == nil {
		meta.RemoveStatusCondition(&plan.Status.Conditions, v1beta1.ConditionApprovalsTrusted)
		return
	}
	trusted := metav1.Condition{
		Type:               v1beta1.ConditionApprovalsTrusted,
		Status:             metav1.ConditionTrue,
		Reason:             v1beta1.ReasonAsExpected,
		Message:            "the API server verifies who approves a run",
		ObservedGeneration: generation,
		LastTransitionTime: at,
	}
	if v.Approvals.Unproven != "" {
		trusted.Status, trusted.Reason = metav1.ConditionFalse, v1beta1.ReasonPoliciesMissing
		trusted.Message = oneLine("approvals do not count: " + v.Approvals.Unproven)
	}
	meta.SetStatusCondition(&plan.Status.Conditions, trusted)
}

// shortened returns as many findings as the status can hold. The last one then counts the rest.
func shortened(all []v1beta1.Finding) []v1beta1.Finding {
	if len(all) <= maxListed {
		return all
	}
	const kept = maxListed - 1
	rest := all[kept]
	rest.Message = fmt.Sprintf("%d more findings of this and other checks are not listed", len(all)-kept)
	return append(slices.Clone(all[:kept]), rest)
}

// FoundUnsteady reports whether the last check found that rendering the commit again gives
// another result. Runs do not render twice to find out.
func FoundUnsteady(plan *v1beta1.RecoveryPlan, commit string) bool {
	last := plan.Status.Check
	return last != nil && last.Commit == commit && slices.ContainsFunc(last.Findings, func(b v1beta1.Finding) bool {
		return b.Check == CheckRendering && b.Severity == v1beta1.SeverityBlocker
	})
}

// overdue is how late a check may be before the last result no longer counts. Checks
// wait while a run of the plan is active.
const overdue = 2 * time.Hour

// Standing returns the current status of a plan, and why it is Unknown. A check that is too
// old, of another generation, or from before an expiry does not count. Nor do blockers that a later run has disproved.
func Standing(plan *v1beta1.RecoveryPlan, now time.Time) (status metav1.ConditionStatus, why string) {
	c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	r := plan.Status.Check
	switch {
	case c == nil || r == nil || r.CheckedAt == nil:
		return metav1.ConditionUnknown, "it has not been checked yet"
	case c.ObservedGeneration != plan.Generation:
		return metav1.ConditionUnknown, "the plan has changed since its last check"
	case r.NextAt != nil && now.Sub(r.NextAt.Time) > Every(plan)+overdue:
		return metav1.ConditionUnknown, "its next check is overdue: is the controller running?"
	case c.Status == metav1.ConditionFalse && Disproved(plan):
		return metav1.ConditionUnknown, "run " + plan.Status.LastProof().Name + " has succeeded since its last check"
	case c.Status == metav1.ConditionUnknown:
		return c.Status, c.Message
	}
	if e := nextBlocking(r.Expiries, r.CheckedAt.Time); c.Status == metav1.ConditionTrue && e != nil && !e.At.After(now) {
		return metav1.ConditionUnknown, e.Subject + " has expired since the last check"
	}
	return c.Status, ""
}

// Disproved reports whether a run has built the cluster from Git since the last check, so that its blockers no longer hold.
func Disproved(plan *v1beta1.RecoveryPlan) bool {
	check, proof := plan.Status.Check, plan.Status.LastProof()
	return check != nil && proof != nil && proof.Point == "" && check.CheckedAt.Before(&proof.FinishedAt)
}
