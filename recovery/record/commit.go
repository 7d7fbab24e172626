package record

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// AddCommit adds to the record of a run's new cluster whether its commit came up. Only the holder of the lock does that,
// so a drill that ends days later cannot undo what other runs have found.
func AddCommit(ctx context.Context, a *access.Access, record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun, now time.Time) error {
	if run.Status.Pinned == nil || record.Holder == nil || record.Holder.UID != run.UID {
		return nil
	}
	if run.IsDrill() {
		plan, err := a.PlanNamed(ctx, run.Namespace, recovery.IncomingSide(run).Plan)
		if err != nil || plan == nil || plan.Temporary() {
			return err
		}
		second, err := IsSecondPlan(ctx, a, record, plan)
		if err != nil {
			return err
		}
		if second {
			addOfSecondPlan(record, run, now)
			return nil
		}
	}
	recovery.RecordFailedCommit(record, run, now)
	return nil
}

// addOfSecondPlan records the drill of a second plan. That can have other manifests at the same commit, so the result
// counts only for its manifests, and never replaces a failure of the first plan.
func addOfSecondPlan(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun, now time.Time) {
	known, failed := record.FailedCommit, recovery.FailedCommitOf(run, now)
	switch {
	case run.Status.RecoveredAt != nil:
		if known != nil && known.Digest == run.Status.Pinned.RebuildDigest {
			record.FailedCommit = nil
		}
	case failed != nil && (known == nil || known.Commit == ""):
		failed.Commit = ""
		record.FailedCommit = failed
	}
}

// FailedCommit returns the commit that failed last for a plan whose cluster has this record. Until its first run, a
// cluster with nameInGit has the failure from its last name.
func FailedCommit(
	ctx context.Context, a *access.Access, record *v1beta1.ClusterRecordSpec, plan *v1beta1.RecoveryPlan,
) (*v1beta1.FailedCommit, error) {
	if record.FailedCommit != nil || len(record.Requests) > 0 || plan.Spec.Cluster.NameInGit == "" {
		return record.FailedCommit, nil
	}
	former, err := access.FormerRecord(ctx, a, client.ObjectKeyFromObject(plan))
	return former.FailedCommit, err
}

// IsSecondPlan reports whether another plan names the cluster too, and this one did not have it last.
func IsSecondPlan(ctx context.Context, a *access.Access, record *v1beta1.ClusterRecordSpec, plan *v1beta1.RecoveryPlan) (bool, error) {
	if record.Plan() == plan.Name {
		return false, nil
	}
	others, err := a.SharingPlans(ctx, plan.Namespace, plan.Name, plan.Spec.Cluster.Name)
	return len(others) > 0, err
}
