package recovery

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// RecordFailedCommit records that the commit of a run did not come up, until it does. A failover can only remove the entry.
func RecordFailedCommit(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun, now time.Time) {
	s, known := run.Status, record.FailedCommit
	if s.Pinned == nil || s.Pinned.Commit == "" {
		return
	}
	if s.RecoveredAt == nil {
		if failed := FailedCommitOf(run, now); failed != nil && !FailsOver(run) {
			record.FailedCommit = addFailure(known, failed, run)
		}
		return
	}
	if known == nil {
		return
	}
	cameUp := s.Target != nil && known.ClusterUID == s.Target.UID && !FailsOver(run)
	if cameUp || known.IsAbout(s.Pinned) {
		record.FailedCommit = nil
	} else if s.Pinned.Point == "" && !run.IsDrill() { // Git works again, so nothing has just failed
		known.Tried = nil
	}
}

// addFailure returns the entry after a failure. After a fallback, it still names the commit that failed first.
func addFailure(known, failed *v1beta1.FailedCommit, run *v1beta1.RecoveryRun) *v1beta1.FailedCommit {
	if known == nil {
		return failed
	}
	tried := TriedBefore(run, known.Tried)
	if len(tried) == 0 {
		return failed
	}
	// The result of a run can be recorded twice.
	recorded := failed.ClusterUID != "" && failed.ClusterUID == known.ClusterUID
	if !recorded && len(tried) < v1beta1.MaxTried {
		known.Tried = append(tried, failed.Tried...)
	}
	known.ClusterUID, known.FinishedAt = failed.ClusterUID, failed.FinishedAt
	return known
}

// TriedBefore returns the part of FailedCommit.Tried that still counts if a run fails. Each rebuild has its own tries, but
// one that falls back at once keeps the failure of the commit.
func TriedBefore(run *v1beta1.RecoveryRun, tried []string) []string {
	switch {
	case run.Status.Pinned.Point == "" || !MayFallBack(run):
		return nil
	case Repeats(run):
		return tried
	}
	return tried[:min(len(tried), 1)]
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
		Tried:      []string{s.Pinned.RebuildDigest},
		Run:        run.Name,
		Message:    text.Shorten(why, MaxWaiting),
		FinishedAt: metav1.NewTime(at),
	}
	if clusterFailed(run) {
		failed.Tried[0] = s.Pinned.ClusterDigest
	}
	if s.Target != nil {
		failed.ClusterUID = s.Target.UID
	}
	return failed
}

// clusterFailed reports whether a run failed before its cluster had started, so that the workloads are not at fault.
func clusterFailed(run *v1beta1.RecoveryRun) bool {
	return conditionOf(run.Status.Failure.Phase) == v1beta1.ConditionClusterProvisioned
}

// FallbackCause returns why a finished run is to be repeated from a recovery point; empty if it is not.
func FallbackCause(run *v1beta1.RecoveryRun) string {
	pinned, why := run.Status.Pinned, notUp(run)
	if pinned == nil || pinned.FallbackFrom == "" || run.Status.Failure == nil || why == "" {
		return ""
	}
	if clusterFailed(run) && pinned.FallbackFrom != v1beta1.PhaseProvision {
		return ""
	}
	return Skip(pinned.Commit, pinned.Author, why).Message
}

// notUp returns why the commit of a run does not come up; empty if the run proves nothing. A
// cancellation, for example, proves nothing. Nor does a check of the user that fails in the isolated copy of a drill.
func notUp(run *v1beta1.RecoveryRun) string {
	if f := run.Status.Failure; f != nil && f.Reason == v1beta1.ReasonCheckFailed && run.IsDrill() {
		return ""
	}
	reasons := []string{
		v1beta1.ReasonTimedOut, v1beta1.ReasonNotApplied,
		v1beta1.ReasonNotMatching, v1beta1.ReasonNotRestored, v1beta1.ReasonCheckFailed,
	}
	for _, kind := range []string{v1beta1.ConditionClusterProvisioned, v1beta1.ConditionStateApplied, v1beta1.ConditionVerified} {
		c := run.Condition(kind)
		if c != nil && c.Status == metav1.ConditionFalse && slices.Contains(reasons, c.Reason) {
			return c.Message
		}
	}
	return ""
}
