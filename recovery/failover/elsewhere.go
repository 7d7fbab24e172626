package failover

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// lookElsewhere is how often to check another management cluster, where nothing is watched.
const lookElsewhere = 2 * time.Second

// AgainElsewhere returns when a waiting run has to check another management cluster again; 0 if it
// waits for nothing there.
func AgainElsewhere(run *v1beta1.RecoveryRun) time.Duration {
	current := recovery.Current(run)
	if current == nil || run.Status.Pinned == nil {
		return 0
	}
	about := run.Status.Target
	switch current.Name {
	case v1beta1.PhasePreflight, v1beta1.PhaseApproval, v1beta1.PhaseWaves:
		return 0
	case v1beta1.PhaseTeardown, v1beta1.PhaseFence:
		about = run.Status.Previous
	}
	if about == nil {
		return 0
	}
	if recovery.ScopeOf(run).SideOf(about.Name).Spec.Cluster.ManagementClusterSecretRef == nil {
		return 0
	}
	return lookElsewhere
}
