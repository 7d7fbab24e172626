package teardown

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// CheckLoss is the name of the check of a plan that tells beforehand why a teardown would be refused.
const CheckLoss = "Loss"

// deletingTimeout is how long a run waits for a silent cluster that is already being deleted.
const deletingTimeout = 10 * time.Second

// LossCheckTimeout returns how long a run waits for a silent cluster. It does not wait for one that a
// FailoverPolicy found dead.
func LossCheckTimeout(run *v1beta1.RecoveryRun, found LossFound) time.Duration {
	switch {
	case run.Spec.Proposal != nil && recovery.IntentOf(run).Dead():
		return 0
	case found.irrelevant(run):
		return deletingTimeout
	}
	return recovery.SilenceTimeout
}

// LossFound is the result of a check for losses.
type LossFound struct {
	// Preview is nil if the losses are unknown.
	Preview *loss.Preview
	// Unreadable is why they are unknown.
	Unreadable string
	// Silent is true if the cluster did not answer at all, false if it answered in part.
	Silent bool
	// Going is true if the Cluster is already being deleted.
	Going bool
	// LongAfterFailure is true if a failed run left the cluster so long ago that users may have fixed it and worked in it.
	LongAfterFailure bool
}

// irrelevant reports whether unknown losses do not matter, because the cluster is being deleted anyway.
// In a failover they do.
func (f LossFound) irrelevant(run *v1beta1.RecoveryRun) bool {
	return f.Preview == nil && f.Going && !recovery.FailsOver(run)
}

// PreviewHolds is how long a preview is valid. An approval may take a day, so older ones are
// repeated before the deletion.
const PreviewHolds = 2 * time.Minute

// PreviewFirst repeats an old preview before the run touches its cluster; nil if that is not
// needed. It does not run after a drain, which changes the result, nor once a fence began, unless
// that was paused.
func PreviewFirst(o recovery.Observation) *recovery.Decision {
	if recovery.FenceBegan(o.Run) && !pausedInFence(o.Run) {
		return nil
	}
	if !StillWhole(o.Run) || !recovery.IntentOf(o.Run).Graceful() || !o.Cluster.DeletingSince.IsZero() {
		return nil
	}
	l := o.Run.Status.Loss
	deletionUndone := l != nil && l.Going // the preflight saw a deletion that is gone, for example because etcd was restored
	if fresh(lookedAt(o.Run), o.Now) && !deletionUndone && !beforeApproval(o.Run) {
		return nil
	}
	waiting := fmt.Sprintf("a new loss check of Cluster %s, because the last one is outdated", o.Run.Status.Previous.Name)
	return new(JobRecheck.Await(o, waiting))
}

// pausedInFence reports whether a fence was paused while users could keep working in the old
// cluster, because no hook had stopped it.
func pausedInFence(run *v1beta1.RecoveryRun) bool {
	current := recovery.Current(run)
	return current != nil && current.Paused != nil && recovery.FenceRecord(run) == nil
}

// beforeApproval reports whether the last check is older than the approval. Users keep working
// while they wait for an approval.
func beforeApproval(run *v1beta1.RecoveryRun) bool {
	a := run.Status.Approval
	return a != nil && a.ApprovedAt != nil && lookedAt(run).Before(a.ApprovedAt.Time)
}

// fresh reports whether a preview is still valid. A preview from the future was made with another
// clock, so its age is unknown.
func fresh(looked, now time.Time) bool {
	return now.Before(looked.Add(PreviewHolds)) && !looked.After(now.Add(time.Minute))
}

// StillWhole reports whether the run has yet to touch a cluster that it did not create. A survey
// that found nothing to drain does not count.
func StillWhole(run *v1beta1.RecoveryRun) bool {
	return consent.NeedsSlot(run) && (run.Status.Deletion.Drain == nil || run.Status.Deletion.Drain.Outcome == v1beta1.DrainNothing)
}

// Untouched reports whether the run has neither changed anything that existed before it nor created
// anything.
func Untouched(run *v1beta1.RecoveryRun) bool {
	touched := recovery.DeletionRequested(run) || recovery.PreviousDrain(run) != nil
	return recovery.Entered(run, v1beta1.PhaseProvision) == nil && !recovery.FenceBegan(run) && !touched
}

// lookedAt returns when the losses were last checked, or when the preflight ended.
func lookedAt(run *v1beta1.RecoveryRun) time.Time {
	l, p := run.Status.Loss, recovery.Entered(run, v1beta1.PhasePreflight)
	switch {
	case l != nil && l.At != nil:
		return l.At.Time
	case p != nil && p.FinishedAt != nil:
		return p.FinishedAt.Time
	}
	return time.Time{}
}

// RecordLossAgain replaces the recorded losses with those of the repeated check.
func RecordLossAgain(run *v1beta1.RecoveryRun, found LossFound, at time.Time) {
	run.Status.Loss = &v1beta1.LossSummary{}
	if StillWhole(run) {
		run.Status.Deletion.Drain = nil // it may have external resources by now
	}
	RecordLoss(run, found)
	run.Status.Loss.At = new(metav1.NewTime(at))
}

// HalfBuilt reports whether a run only replaces the cluster that the run before it has just failed to bring up.
func (f LossFound) HalfBuilt(run *v1beta1.RecoveryRun) bool {
	return recovery.Repeats(run) && !recovery.FailsOver(run) && !f.LongAfterFailure
}

// JudgeLoss decides whether a cluster may be deleted. It returns a Fault if not, otherwise a note
// for users, which may be empty.
func JudgeLoss(run *v1beta1.RecoveryRun, cluster string, found LossFound) (*recovery.Fault, string) {
	policy, plan := recovery.OutgoingPlan(run).Teardown, recovery.OutgoingSide(run).Plan
	// The data of a dead cluster is already lost, and often it is unknown what it was.
	warn := run.Spec.Ignores(v1beta1.OverrideLoss) || !recovery.IntentOf(run).Graceful()
	list := fmt.Sprintf("refloat loss %s -n %s", plan, run.Namespace)
	if found.irrelevant(run) {
		return nil, fmt.Sprintf("Cluster %s is already being deleted; data loss unknown: %s", cluster, found.Unreadable)
	}
	if found.Preview == nil {
		// A schedule cannot know whether a silent cluster is dead or behind a broken network.
		allowed := found.Silent && run.Spec.Operation == v1beta1.OperationRebuild && run.Spec.Schedule == nil &&
			(policy.Loss.Unreachable == v1beta1.UnreachableAllowRebuild || recovery.Proposed(run)) // the approver sees that the losses are unknown
		dispensable := found.Silent && policy.Disposable == v1beta1.DisposableObjectsAndVolumes
		if warn || allowed || dispensable || found.HalfBuilt(run) { // such a cluster often has an API without a backend
			return nil, fmt.Sprintf("data loss unknown for Cluster %s: %s", cluster, found.Unreadable)
		}
		fault := recovery.Faultf(v1beta1.ReasonLossUnknown,
			"data loss unknown for Cluster %s, so it was not deleted: %s; %s",
			cluster, found.Unreadable, remedy(run.Spec.Operation, found.Silent))
		ifDead := fmt.Sprintf("rebuild it: refloat rebuild %s --ungraceful -n %s", plan, run.Namespace)
		if recovery.FailsOver(run) {
			ifDead = "start this run again with --ungraceful"
		}
		return fault.WithRemedy("if the cluster works, fix access to it and check again: "+list, "if the cluster is dead, "+ifDead), ""
	}
	if found.Preview.Clean() {
		return nil, ""
	}
	what := WouldLose(found.Preview, cluster)
	if warn {
		return nil, what
	}
	fault := recovery.Faultf(v1beta1.ReasonWouldLose, "%s; it was not deleted. 'refloat loss %s' lists everything. Commit what you need%s",
		what, plan, keepOutside(found.Preview))
	return fault.WithRemedy(
		"see what would be lost, and who wrote it: "+list,
		"commit the objects that you need to the repository (see docs/guides/loss.md)",
		"or allow the loss: spec.teardown.disposable or spec.teardown.loss.waivers of plan "+plan,
		"or, for a development cluster that may lose everything, set spec.teardown.loss.policy to Warn"), ""
}

// WouldLose counts the losses that no rule excuses, and names the first ones with the manager that last wrote each.
func WouldLose(p *loss.Preview, cluster string) string {
	var names []string
	for _, i := range p.Counting() {
		names = append(names, LossLine(i))
	}
	return fmt.Sprintf("%s would be lost with Cluster %s: %s", Losses(p), cluster, recovery.Some(names))
}

// keepOutside says what to do about data outside of the cluster, which no repository can hold.
func keepOutside(p *loss.Preview) string {
	if !slices.ContainsFunc(p.Counting(), func(i loss.Item) bool { return i.Outside != "" }) {
		return ""
	}
	return "; to keep an external resource, change its deletion policy; to let Refloat delete it, add a waiver for its kind"
}

// remedy says what to do if the losses are unknown. A cluster that answers in part is not dead: one
// of its API services is broken.
func remedy(operation v1beta1.Operation, silent bool) string {
	if !silent {
		return "make all of its APIs readable (delete APIServices without a backend: kubectl get apiservices), or add --override loss"
	}
	if operation == v1beta1.OperationRebuild {
		return "make it reachable, or, if it is dead, add --ungraceful (spec.expect.state: Unreachable)"
	}
	return "make it reachable, or add --override loss"
}

// Losses counts the losses that no rule excuses, such as "3 objects, 1 volume".
func Losses(p *loss.Preview) string {
	const outside = loss.What("Outside")
	counts := map[loss.What]int{}
	for _, i := range p.Counting() {
		if i.Outside != "" {
			counts[outside]++
		} else {
			counts[i.What]++
		}
	}
	var parts []string
	for _, part := range []struct {
		what loss.What
		noun string
	}{
		{loss.Object, "object"},
		{loss.Fields, "changed object"},
		{loss.Data, "volume"},
		{outside, "external resource"},
	} {
		if n := counts[part.what]; n > 0 {
			parts = append(parts, text.Count(n, part.noun))
		}
	}
	summary := strings.Join(parts, ", ")
	if rest := p.Total - len(p.Counting()); rest > 0 {
		summary += fmt.Sprintf(" and %d more", rest)
	}
	return summary
}

// LossLine describes one lost item in a few words.
func LossLine(i loss.Item) string {
	s := i.ID.String()
	switch i.What {
	case loss.Data:
		s = "the data of " + s
		if i.NoBackup != "" {
			s += " (" + i.NoBackup + ")"
		}
	case loss.Fields:
		var paths []string
		for _, f := range i.Fields {
			paths = append(paths, f.Path)
		}
		if len(paths) > 0 {
			s += " (" + recovery.Some(paths) + ")"
		}
	case loss.Object:
	}
	if i.By.Manager == "" || i.What == loss.Data {
		return s
	}
	s += ", written by " + i.By.Manager
	if i.By.Time != nil {
		s += " at " + i.By.Time.Format(time.RFC3339)
	}
	return s
}

// RecordLoss stores when the losses were checked, or why they could not be.
func RecordLoss(run *v1beta1.RecoveryRun, found LossFound) {
	switch {
	case found.Preview != nil:
		run.Status.Loss = &v1beta1.LossSummary{At: new(metav1.NewTime(found.Preview.At))}
	case found.Unreadable != "":
		run.Status.Loss = &v1beta1.LossSummary{Unreadable: text.Shorten(found.Unreadable, recovery.MaxWaiting), Going: found.irrelevant(run)}
	}
}

// Consequences tells an approver how much is lost. It is empty if no loss was found.
func (f LossFound) Consequences() []string {
	if f.Preview == nil || len(f.Preview.Lost) == 0 {
		return nil
	}
	lost := map[loss.What]int{}
	for _, item := range f.Preview.Lost {
		lost[item.What]++
	}
	return []string{fmt.Sprintf("These are lost with the old cluster, because they are not in Git: objects %d, fields %d, volumes %d.",
		lost[loss.Object], lost[loss.Fields], lost[loss.Data])}
}

// LossRules returns the loss rules of a plan.
func LossRules(plan v1beta1.RecoveryPlanSpec, now time.Time) loss.Rules {
	disposable := plan.Teardown.Disposable
	rules := loss.Rules{Now: now, DisposableObjects: disposable != "", DisposableVolumes: disposable == v1beta1.DisposableObjectsAndVolumes}
	for _, w := range plan.Teardown.Loss.Waivers {
		if w.Leftover != "" {
			continue // its empty pattern would match every object
		}
		rules.Waivers = append(rules.Waivers, loss.Waiver{Pattern: manifests.Pattern(w.Object), Reason: w.Reason, Until: w.Until.Time})
	}
	rules.Kept = recovery.KeptSecrets(plan)
	rules.Undrained = plan.Teardown.Drain.Policy == v1beta1.DrainSkip
	return rules
}

// ExpectedOfPlan returns the objects that a cluster may have besides the manifests, and that no label marks as such.
func ExpectedOfPlan(plan v1beta1.RecoveryPlanSpec) []manifests.ID {
	expected := append(hub.Installed(plan), recovery.KeptSecrets(plan)...)
	for _, grant := range capi.Grants(plan.Access) {
		expected = append(expected, verify.UserRole(grant.Namespace, "ClusterRole/"+grant.ClusterRole))
	}
	return expected
}

// ExpectedOn returns the objects that a run writes to a cluster besides the manifests from Git.
func ExpectedOn(plan v1beta1.RecoveryPlanSpec) []manifests.ID {
	out := ExpectedOfPlan(plan)
	for _, s := range plan.KeptSecrets {
		out = append(out, manifests.ID{Kind: "Namespace", Name: s.Namespace})
	}
	for _, s := range plan.BootstrapSecrets {
		out = append(out,
			manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.SecretRef.Name},
			manifests.ID{Kind: "Namespace", Name: s.Namespace})
	}
	return out
}
