package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/index"
)

// safeUpgradesPolicy is the admission policy that comes with the CRDs of Gateway API 1.5 and later.
const safeUpgradesPolicy = "safe-upgrades.gateway.networking.k8s.io"

var (
	admissionPolicyKind  = schema.GroupKind{Group: admissionGroup, Kind: "ValidatingAdmissionPolicy"}
	admissionBindingKind = schema.GroupKind{Group: admissionGroup, Kind: "ValidatingAdmissionPolicyBinding"}
)

// RefusedCRD is a CRD of Gateway API that its admission policy refuses once it has its binding.
type RefusedCRD struct{ Definition, Policy, Binding manifests.ID }

// safeUpgrades makes the binding of safeUpgradesPolicy wait for the CRDs that the policy refuses.
func safeUpgrades(s *set, g *draft) {
	policy := s.find(admissionPolicyKind, "", safeUpgradesPolicy)
	if policy < 0 {
		return
	}
	for _, binding := range s.OfKind(admissionBindingKind) {
		denies := slices.Contains(nested.Strings(binding.Spec, "validationActions"), "Deny")
		if binding.Spec["policyName"] != safeUpgradesPolicy || !denies {
			continue
		}
		for _, crd := range s.OfKind(index.CRD) {
			if refuses(s.Items[policy].Raw, crd.Raw) {
				g.need(binding.At, crd.At, Applied, Hard, "CRD that the policy refuses")
				g.refusals = append(g.refusals, RefusedCRD{Definition: crd.ID, Policy: s.Items[policy].ID, Binding: binding.ID})
			}
		}
	}
}

// refuses evaluates the policy, because each release of Gateway API has another limit. An expression
// that Refloat cannot evaluate refuses nothing.
func refuses(policy, crd map[string]any) bool {
	if nested.String(crd, "spec", "group") != "gateway.networking.k8s.io" {
		return false
	}
	return slices.ContainsFunc(nested.Maps(policy, "spec", "validations"), func(v map[string]any) bool {
		allowed, err := health.Holds(nested.String(v, "expression"), map[string]any{"object": crd, "oldObject": crd})
		return err == nil && !allowed
	})
}
