package teardown

import (
	"cmp"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// ResumeTimeout is how long a run tries to resume its GitOps owners. The lock
// of the cluster must not depend on them forever, and the next run tries again.
const ResumeTimeout = 2 * time.Minute

// Replaced returns the cluster that a run deletes or isolates; nil if there is none.
func Replaced(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	return cmp.Or(recovery.Isolated(run), run.Status.Previous)
}

// ToSuspend reports whether an owner has to be suspended before the run deletes or isolates its cluster.
func ToSuspend(run *v1beta1.RecoveryRun, owner v1beta1.GitOpsOwner) bool {
	old := Replaced(run)
	return !owner.Suspended && old != nil && owner.Cluster == old.Name
}

// SuspendFirst returns the decision to suspend the GitOps objects that would recreate the cluster; nil if none is left.
func SuspendFirst(o recovery.Observation) *recovery.Decision {
	for _, owner := range o.Run.Status.GitOpsOwners {
		if (o.Cluster.Exists || o.Run.Status.Compromised != nil) && ToSuspend(o.Run, owner) {
			return &recovery.Decision{Action: recovery.SuspendOwners}
		}
	}
	return nil
}

// ResumesOwners reports whether a run that ends has GitOps owners without an outcome. It includes
// those without a recorded suspension, because the controller may have crashed before the record.
func ResumesOwners(run *v1beta1.RecoveryRun) bool {
	return slices.ContainsFunc(run.Status.GitOpsOwners, func(owner v1beta1.GitOpsOwner) bool { return owner.Outcome == "" })
}
