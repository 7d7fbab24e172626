package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
)

// safeUpgradesPolicy is the admission policy that comes with the CRDs of Gateway API 1.5 and later.
const safeUpgradesPolicy = "safe-upgrades.gateway.networking.k8s.io"

var (
	admissionPolicyKind  = schema.GroupKind{Group: admissionGroup, Kind: "ValidatingAdmissionPolicy"}
	admissionBindingKind = schema.GroupKind{Group: admissionGroup, Kind: "ValidatingAdmissionPolicyBinding"}
)

// Refusal is a CRD of Gateway API that its admission policy refuses once it has its binding.
type Refusal struct{ Definition, Policy, Binding manifests.ID }

// safeUpgrades makes the binding of safeUpgradesPolicy wait for the CRDs that the policy refuses.
func (b *builder) safeUpgrades() {
	policy := b.find(admissionPolicyKind, "", safeUpgradesPolicy)
	if policy < 0 {
		return
	}
	for _, binding := range b.byKind[admissionBindingKind] {
		spec := nested.Map(b.items[binding].Unstructured.Object, "spec")
		if nested.String(spec, "policyName") != safeUpgradesPolicy || !slices.Contains(nested.Strings(spec, "validationActions"), "Deny") {
			continue
		}
		for _, crd := range b.byKind[definitionKind] {
			if refuses(b.items[policy].Unstructured.Object, b.items[crd].Unstructured.Object) {
				b.need(binding, crd, Applied, Hard, "CRD that the policy refuses")
				b.refusals = append(b.refusals, Refusal{Definition: b.items[crd].id, Policy: b.items[policy].id, Binding: b.items[binding].id})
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
