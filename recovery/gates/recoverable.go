package gates

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// AtStake is what is known of the cluster that a run is about to delete.
type AtStake struct {
	// Incarnation is nil, or has no UID, when there is no Cluster.
	Incarnation *v1beta1.Incarnation
	// Loss is the result of the check for losses.
	Loss LossFound
	// NeverUp is true if the run that created the cluster failed before it was verified.
	NeverUp bool
}

// JudgeBlockers decides whether a run may delete a cluster despite blockers. It returns a Fault if
// not, otherwise a note for users, which may be empty.
func JudgeBlockers(run *v1beta1.RecoveryRun, d AtStake, blockers []v1beta1.Finding) (*recovery.Fault, string) {
	if len(blockers) == 0 {
		return nil, ""
	}
	first := fmt.Sprintf("%s: %s", blockers[0].Check, blockers[0].Message)
	if !d.Protected(run) || run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return nil, "a rebuild may fail: " + first
	}
	return recovery.Faultf(v1beta1.ReasonUnrecoverable, "Cluster %s was not deleted, because it cannot be rebuilt (see refloat check %s): %s",
		d.Incarnation.Name, recovery.IncomingSide(run).Plan, first), ""
}

// Protected reports whether blockers prevent the deletion. They do not if the cluster is gone,
// being deleted, left by a failed run, or dead and rebuilt by a user: refusing would save nothing.
// A silent cluster may still work, so it is protected from schedules and policies.
func (d AtStake) Protected(run *v1beta1.RecoveryRun) bool {
	intent := recovery.IntentOf(run)
	inc := d.Incarnation
	switch {
	case inc == nil || inc.UID == "" || !intent.Deletes():
		return false
	case d.Loss.Preview == nil && d.Loss.Unreadable == "": // it never became a cluster
		return false
	case d.Loss.irrelevant(run):
		return false
	case d.NeverUp && run.Spec.Proposal == nil:
		return false
	case run.Spec.Schedule != nil || run.Spec.Proposal != nil:
		return true
	case run.Spec.Operation == v1beta1.OperationTeardown:
		return true
	}
	return inc.KubeSystemUID != "" || !d.Loss.Silent && intent.Graceful()
}

// RecordFailedCommit records that the commit of a run did not come up, until it does. A failover can only remove the entry.
func RecordFailedCommit(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun, now time.Time) {
	s, known := run.Status, record.FailedCommit
	if s.Pinned == nil || s.Pinned.Commit == "" {
		return
	}
	if s.RecoveredAt == nil {
		if failed := FailedCommitOf(run, now); failed != nil && !recovery.FailsOver(run) {
			record.FailedCommit = failed
		}
		return
	}
	if known == nil {
		return
	}
	cameUp := s.Target != nil && known.ClusterUID == s.Target.UID && !recovery.FailsOver(run)
	if cameUp || known.IsAbout(s.Pinned) {
		record.FailedCommit = nil
	}
}

// FailedCommitOf returns the commit that a run could not bring up; nil if it proves nothing about
// it. For a drill, this is known before its cluster is deleted.
func FailedCommitOf(run *v1beta1.RecoveryRun, at time.Time) *v1beta1.FailedCommit {
	s, why := run.Status, notUp(run)
	if s.Pinned == nil || s.Failure == nil || why == "" {
		return nil
	}
	failed := &v1beta1.FailedCommit{
		Commit:     s.Pinned.Commit,
		Digest:     s.Pinned.RebuildDigest,
		Run:        run.Name,
		Message:    text.Shorten(why, recovery.MaxWaiting),
		FinishedAt: metav1.NewTime(at),
	}
	if s.Target != nil {
		failed.ClusterUID = s.Target.UID
	}
	return failed
}

// FallbackDue returns the commit of a finished run if its schedule or its policy is to start another one from a
// recovery point; otherwise nil. That run has no fallback of its own, so there is only one repetition.
func FallbackDue(run *v1beta1.RecoveryRun) *v1beta1.SkippedCommit {
	pinned, failure, why := run.Status.Pinned, run.Status.Failure, notUp(run)
	if pinned == nil || !pinned.HasFallback || failure == nil || why == "" {
		return nil
	}
	if failure.Phase != v1beta1.PhaseWaves && failure.Phase != v1beta1.PhaseVerify {
		return nil
	}
	return &v1beta1.SkippedCommit{Commit: pinned.Commit, Author: pinned.Author, Message: text.Shorten(why, recovery.MaxWaiting)}
}

// notUp returns why the commit of a run does not come up; empty if the run proves nothing. A
// cancellation, for example, proves nothing. Nor does a check of the user that fails in the isolated copy of a drill.
func notUp(run *v1beta1.RecoveryRun) string {
	if f := run.Status.Failure; f != nil && f.Reason == v1beta1.ReasonCheckFailed && isDrill(run) {
		return ""
	}
	reasons := []string{
		v1beta1.ReasonTimedOut, v1beta1.ReasonNotApplied,
		v1beta1.ReasonNotMatching, v1beta1.ReasonNotRestored, v1beta1.ReasonCheckFailed,
	}
	for _, kind := range []string{v1beta1.ConditionClusterProvisioned, v1beta1.ConditionStateApplied, v1beta1.ConditionVerified} {
		c := meta.FindStatusCondition(run.Status.Conditions, kind)
		if c != nil && c.Status == metav1.ConditionFalse && slices.Contains(reasons, c.Reason) {
			return c.Message
		}
	}
	return ""
}
