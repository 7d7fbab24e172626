package steps

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// ResumePatience is how long a run tries to resume its GitOps owners. The lock
// of the cluster must not depend on them forever, and the next run tries again.
const ResumePatience = 2 * time.Minute

// ToSuspend reports whether an owner has to be suspended before the run deletes its cluster.
func ToSuspend(run *v1alpha1.RecoveryRun, owner v1alpha1.GitOpsOwner) bool {
	return !owner.Suspended && run.Status.Previous != nil && owner.Cluster == run.Status.Previous.Name
}

func suspendFirst(o recovery.Observation) *recovery.Decision {
	for _, owner := range o.Run.Status.GitOpsOwners {
		if o.Cluster.Exists && ToSuspend(o.Run, owner) {
			return &recovery.Decision{Action: recovery.SuspendOwners}
		}
	}
	return nil
}

// ResumesOwners reports whether a run that ends has GitOps owners without an outcome. It includes
// those without a recorded suspension, because the controller may have crashed before the record.
func ResumesOwners(run *v1alpha1.RecoveryRun) bool {
	return slices.ContainsFunc(run.Status.GitOpsOwners, func(owner v1alpha1.GitOpsOwner) bool { return owner.Outcome == "" })
}
