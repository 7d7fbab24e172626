package status

import "github.com/refloat-dev/refloat/internal/text"

// Role is what a cluster does in a failover pair.
type Role string

// The roles in a pair.
const (
	Active  Role = "Active"
	Standby Role = "Standby"
)

// pairing is what plans and policies say about one plan.
type pairing struct {
	partners []string
	// primary is true if the plan can fail over to another one.
	primary bool
	// activeFor is the plan that has failed over to this one; empty if none has.
	activeFor string
}

func (x *index) addPairs(in *Objects) {
	for i := range in.Plans {
		p := &in.Plans[i]
		if f := p.Spec.Failover; f != nil && f.To != nil {
			x.pair(p.Namespace, p.Name, f.To.Name, false)
		}
		if a := p.Status.Active; a != nil {
			x.pair(p.Namespace, p.Name, a.Plan, true)
		}
	}
	for i := range in.Policies {
		p := &in.Policies[i]
		if to := p.Spec.StandbyRef; to != nil {
			x.pair(p.Namespace, p.Spec.PlanRef.Name, to.Name, false)
		}
	}
}

func (x *index) pair(namespace, primary, standby string, tookOver bool) {
	if primary == standby {
		return
	}
	from, to := x.pairs[key(namespace, primary)], x.pairs[key(namespace, standby)]
	from.partners, from.primary = append(from.partners, standby), true
	to.partners = append(to.partners, primary)
	if tookOver {
		to.activeFor = primary
	}
	x.pairs[key(namespace, primary)], x.pairs[key(namespace, standby)] = from, to
}

// role returns the role of a cluster, and the plans that it is paired with. A cluster that does not exist is never active.
func (x *index) role(c *Cluster) (Role, []string) {
	p := x.pairs[key(c.Namespace, c.Plan)]
	if len(p.partners) == 0 {
		return "", nil
	}
	partners := text.Distinct(p.partners)
	switch {
	case p.activeFor == "" && (c.ActivePlan != "" || !p.primary):
		return Standby, partners
	case c.Gone:
		return "", partners
	}
	return Active, partners
}
