package record

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// maxLeftovers is the limit of ClusterRecordSpec.Leftovers.
const maxLeftovers = 256

// AddResult adds what a run has done so far to the record of one of its clusters, so that no later run needs this one.
// It can be repeated. Only the holder of the lock says which Cluster has the name, because any other run may be outdated.
func AddResult(record *v1beta1.ClusterRecordSpec, cluster string, run *v1beta1.RecoveryRun) {
	if run.Status.Pinned == nil {
		return
	}
	if s := record.Active; s != nil && s.Pending.Run.UID == run.UID {
		addPending(&s.Pending, run)
	}
	holds := record.Holder != nil && record.Holder.UID == run.UID
	if cluster == recovery.OutgoingSide(run).Cluster {
		addLeftovers(record, teardown.LeftBy(run))
		if holds {
			addPrevious(record, run)
		}
	}
	target := run.Status.Target
	if cluster != recovery.IncomingSide(run).Cluster || !target.HasCluster() {
		return
	}
	if !run.IsDrill() {
		if holds {
			addTarget(record, run)
		}
	} else if failure := run.Status.Failure; failure != nil && drill.Misdirected(failure) {
		record.MisdirectedDrill = target.Name
	}
}

// addPending records what the next run needs to complete or undo a failover. A run that has not failed is from a backup,
// or still works, so it may get further.
func addPending(pending *v1beta1.PendingFailover, run *v1beta1.RecoveryRun) {
	entered := func(phase v1beta1.Phase) bool { return recovery.Entered(run, phase) != nil }
	switch {
	case recovery.FallbackCause(run) != "":
		pending.Stage = v1beta1.StageCommitFailed
	case entered(v1beta1.PhaseProvision), entered(v1beta1.PhaseSwitch), entered(v1beta1.PhaseCommit):
		pending.Stage = v1beta1.StageTouched
	case pending.Stage == v1beta1.StageBegun && run.Status.Failure != nil:
		pending.Stage = v1beta1.StageUntouched
	}
	if target := run.Status.Target; target != nil {
		pending.ClusterUID = target.UID
	}
	if run.Status.Failure == nil {
		return
	}
	switch f := run.Status.Failure; f.Reason {
	case v1beta1.ReasonIdentityChanged, v1beta1.ReasonClusterDeleted, v1beta1.ReasonManagementCluster:
		if f.Phase != v1beta1.PhaseFence { // there it was the old cluster
			pending.ClusterDigest = ""
		}
	}
}

// addLeftovers replaces earlier entries for the same resources. If the list is full, the oldest entries are dropped.
func addLeftovers(record *v1beta1.ClusterRecordSpec, left []v1beta1.RecordedLeftover) {
	for _, l := range left {
		if l.LeftAt.Before(&record.RecoveredAt) {
			continue
		}
		others := slices.DeleteFunc(record.Leftovers, func(known v1beta1.RecordedLeftover) bool {
			return known.Kind == l.Kind && known.ID == l.ID
		})
		record.Leftovers = append(others[max(len(others)-maxLeftovers+1, 0):], l)
	}
}

func addPrevious(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun) {
	previous, target := run.Status.Previous, run.Status.Target
	if !previous.HasCluster() {
		return
	}
	replaced := target.HasCluster() && target.UID == record.Incarnation.UID
	if !replaced { // a repetition must keep what is known of the new cluster
		addIncarnation(record, previous)
	}
	if recovery.DeletionRequested(run) {
		record.DeletedUID = previous.UID
	}
}

func addTarget(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun) {
	addIncarnation(record, run.Status.Target)
	known, recoveredAt := &record.Incarnation, run.Status.RecoveredAt
	if recoveredAt != nil || !known.Recovered {
		known.Run = run.Name
	}
	if recoveredAt != nil { // no leftover blocked these manifests
		known.Recovered, record.RecoveredAt, record.Leftovers = true, *recoveredAt, nil
	}
	if recoveredAt == nil || run.Status.Failure != nil || run.Spec.Operation != v1beta1.OperationRebuild {
		return
	}
	pinned := run.Status.Pinned
	known.Rebuilt = &v1beta1.RebuiltCluster{
		Commit:        pinned.Commit,
		Digest:        pinned.RebuildDigest,
		ClusterDigest: pinned.ClusterDigest,
		PlanDigest:    consent.PlanDigest(pinned.Plan),
		Scheduled:     run.Spec.Schedule != nil,
		Point:         pinned.Point,
		At:            metav1.NewTime(recoveredAt.Time).Rfc3339Copy(),
	}
}

func addIncarnation(record *v1beta1.ClusterRecordSpec, inc *v1beta1.Incarnation) {
	record.SetClusterUID(inc.UID)
	record.Incarnation.KubeSystemUID = cmp.Or(inc.KubeSystemUID, record.Incarnation.KubeSystemUID)
}
