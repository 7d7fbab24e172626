package engine

import (
	"net/netip"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/recovery"
)

// DrillOptions converts the drill policy of a plan to options for the drill profile.
func DrillOptions(policy v1beta1.DrillPolicy) (*drill.Options, error) {
	o := &drill.Options{}
	for _, e := range policy.Overrides {
		o.Overrides = append(o.Overrides, drill.Override{
			Pattern: manifests.Pattern(e.ObjectPattern),
			Action:  drill.Action(e.Action),
			Reason:  e.Reason,
		})
	}
	if policy.Egress == nil {
		return o, nil
	}
	o.OpenEgress = policy.Egress.Policy == v1beta1.EgressAllow
	for i, d := range policy.Egress.Allow {
		if _, err := netip.ParsePrefix(d.CIDR); err != nil {
			return nil, recovery.Faultf(v1beta1.ReasonDrillRefused,
				"spec.drill.egress.allow[%d].cidr: %q is not a CIDR such as 10.1.2.0/24", i, d.CIDR)
		}
		o.Destinations = append(o.Destinations, drill.Destination{CIDR: d.CIDR, Ports: d.Ports})
	}
	return o, nil
}
