package status

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/states"
)

// Outage is an outage that a failover policy has confirmed. It lasts until users have a cluster again, so also while
// a run recovers it.
type Outage struct {
	// Since is when the signals began to fail.
	Since  time.Time `json:"since"`
	Policy string    `json:"policy"`
	// Step has the Advice and the Command for the person on call.
	detect.Step `json:",inline"`
}

// InOutage returns the clusters that have an outage, the longest first.
func InOutage(clusters []Cluster) (down []*Cluster) {
	for i := range clusters {
		if clusters[i].Outage != nil {
			down = append(down, &clusters[i])
		}
	}
	slices.SortStableFunc(down, func(a, b *Cluster) int { return a.Outage.Since.Compare(b.Outage.Since) })
	return down
}

// outageOf returns the outage of a cluster; nil if it has none. run is its foremost run, or nil.
func (x *index) outageOf(c *Cluster, run *v1beta1.RecoveryRun) *Outage {
	policy := x.outages[key(c.Namespace, c.Plan)]
	if policy == nil || c.State == states.Up || c.ActivePlan != "" {
		return nil
	}
	outage := detect.Unresolved(policy)
	if outage == nil {
		return nil
	}
	if run != nil && !changesCluster(run) {
		run = nil
	}
	return &Outage{Since: outage.Since.UTC(), Policy: policy.Name, Step: detect.NextStep(policy, outage, run)}
}
