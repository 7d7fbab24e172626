package detect

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// Leaving returns the UID of the watched Cluster if it is being deleted, or is gone although the policy expected it
// to be up; otherwise it is empty.
func Leaving(policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan, seen capi.Observation) types.UID {
	last := policy.Status.Cluster
	switch {
	case !seen.Exists && last != nil && last.Name == plan.Spec.Cluster.Name:
		return last.UID
	case !seen.DeletingSince.IsZero():
		return seen.UID
	}
	return ""
}

// Expect returns the observation with Planned, Vanished and Watched. deletedByRun is true if a run has deleted the
// Cluster that is Leaving. A paused Cluster is not watched, because clusterctl move pauses a Cluster before it deletes it.
func Expect(o Observation, plan *v1beta1.RecoveryPlan, seen capi.Observation, deletedByRun bool) Observation {
	leaving, active := Leaving(o.Policy, plan, seen), plan.Status.Active
	o.Watched = nil
	switch {
	case !seen.Exists && leaving != "" && !deletedByRun:
		o.Vanished = leaving
	case active != nil && active.Plan != plan.Name:
		o.Planned = true
	case leaving != "":
		o.Planned = deletedByRun
	default:
		o.Planned = !seen.Initialized
	}
	if seen.Exists && !seen.Paused && !o.Planned {
		o.Watched = &v1beta1.WatchedCluster{Name: seen.Name, UID: seen.UID, Endpoint: seen.Endpoint}
	}
	return o
}
