package status

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// Details are the facts about one cluster that a list has no room for.
type Details struct {
	Spec *v1beta1.RecoveryPlanSpec
	// Rebuilt is nil unless a rebuild or a failover brought up the cluster that exists now.
	Rebuilt *v1beta1.RebuiltCluster
	// NextCommit is the commit that the last check rendered; empty if there is none.
	NextCommit string
	// Versions of Kubernetes on the control plane. There are several during an upgrade, and none if the Cluster
	// does not exist or reports none.
	Versions []string
	// Provider is the kind of the infrastructure object; empty if it is not known.
	Provider string
	Points   []v1beta1.RecoveryPoint
	// Sleeps is true if a schedule deletes the cluster.
	Sleeps bool
}

// MaxSnooze returns how long the strictest schedule lets users delay a teardown, but no more than most.
func (c *Cluster) MaxSnooze(most time.Duration) time.Duration {
	for _, s := range c.schedules {
		if s.object.Spec.Teardown != nil {
			most = min(most, schedules.MaxSnooze(&s.object.Spec))
		}
	}
	return most
}

// Details returns more facts about the cluster. The caller must not change them.
func (c *Cluster) Details() Details {
	s := &c.plan.Status
	d := Details{Spec: &c.plan.Spec, Rebuilt: c.rebuilt, Points: s.Points}
	d.Sleeps = slices.ContainsFunc(c.schedules, func(s *schedule) bool { return s.object.Spec.Teardown != nil })
	if s.Check != nil {
		d.NextCommit = s.Check.Commit
	}
	if c.live == nil {
		return d
	}
	d.Provider = c.live.Spec.InfrastructureRef.Kind
	if plane := c.live.Status.ControlPlane; plane != nil {
		for _, v := range plane.Versions {
			d.Versions = append(d.Versions, v.Version)
		}
	}
	if wanted := c.live.Spec.Topology.Version; len(d.Versions) == 0 && wanted != "" {
		d.Versions = []string{wanted}
	}
	return d
}
