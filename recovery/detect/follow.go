package detect

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// PlanOf returns the plan whose cluster had an outage.
func PlanOf(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage) string {
	return cmp.Or(outage.Plan, policy.Spec.PlanRef.Name)
}

// Following returns what a policy does while the cluster of a standby is active for its plan. It watches that
// cluster, and proposes its rebuild. It never acts alone, because its author chose the mode for another cluster.
// The API server takes the place of HTTP signals, because their URLs may lead to the fenced cluster.
func Following(spec v1beta1.FailoverPolicySpec, standby string) v1beta1.FailoverPolicySpec {
	spec.PlanRef.Name = standby
	spec.Mode = v1beta1.FailoverPropose
	spec.StandbyRef = nil
	signals := slices.DeleteFunc(slices.Clone(spec.Unhealthy.Signals), func(s v1beta1.Signal) bool { return s.HTTP != nil })
	probed := slices.ContainsFunc(signals, func(s v1beta1.Signal) bool { return s.APIServer != nil || s.Name == DefaultSignal })
	if len(signals) < len(spec.Unhealthy.Signals) && !probed {
		signals = append(signals, v1beta1.Signal{Name: DefaultSignal, APIServer: &v1beta1.APIServerSignal{}})
	}
	spec.Unhealthy.Signals = signals
	return spec
}
