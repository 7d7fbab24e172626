package recovery

import "slices"

// ClusterRecord is what Refloat remembers about the cluster of a name. It outlives every incarnation,
// run and plan, so that a plan that is created again, renamed or copied cannot undo it (design rule 17).
type ClusterRecord struct {
	// Plan is the plan of the last rebuild or teardown that passed its preflight.
	Plan string
	// FormerPlans had the cluster before, the latest first. Their holds outlive them.
	FormerPlans []string
	// Primaries are the clusters for which a failover has made this one active, now or earlier.
	Primaries []string
	// Requests lists the runs that were requested, the oldest first. Each operation has its own list,
	// and so do scheduled runs. A run has 16 characters: 8 for its name and 8 for its UID.
	Requests map[string]string
}

// maxFormerPlans limits ClusterRecord.FormerPlans.
const maxFormerPlans = 8

// SetPlan records whose cluster it is.
func (r *ClusterRecord) SetPlan(plan string) {
	former := slices.DeleteFunc(r.Plans(), func(name string) bool { return name == plan })
	r.Plan, r.FormerPlans = plan, former[:min(len(former), maxFormerPlans)]
}

// Plans returns Plan and FormerPlans.
func (r *ClusterRecord) Plans() []string {
	return slices.DeleteFunc(append([]string{r.Plan}, r.FormerPlans...), func(name string) bool { return name == "" })
}

// ClusterRecordName returns the name of the ConfigMap with the record of a cluster.
func ClusterRecordName(cluster string) string {
	return Bounded("refloat.cluster."+cluster, MaxReportName)
}
