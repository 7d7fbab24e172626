package failover

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// ManagedBy returns the management cluster of one of the run's clusters, and its pinned UID; nil is
// the one that has the run. The two clusters of a failover can have different ones.
func ManagedBy(run *v1beta1.RecoveryRun, cluster string) (named *v1beta1.LocalSecretReference, pinned types.UID) {
	p := run.Status.Pinned
	if p == nil {
		return nil, ""
	}
	if f := run.Status.Failover; f != nil && cluster == f.From.Cluster {
		return p.FromPlan.Cluster.ManagementClusterSecretRef, f.FromManagementUID
	}
	return p.Plan.Cluster.ManagementClusterSecretRef, p.ManagementUID
}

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
	if named, _ := ManagedBy(run, about.Name); named == nil {
		return 0
	}
	return lookElsewhere
}
