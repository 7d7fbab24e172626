package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

const admissionGroup = "admissionregistration.k8s.io"

// admissionPolicies makes objects wait for the policies that match them or their pods, because a policy does not
// apply to what exists already. A binding turns its policy on, so it comes after the policy and the parameters.
func admissionPolicies(s *set, g *draft) {
	for _, kind := range []string{"MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"} {
		for _, binding := range s.OfKind(schema.GroupKind{Group: admissionGroup, Kind: kind + "Binding"}) {
			policy := s.find(schema.GroupKind{Group: admissionGroup, Kind: kind}, "", nested.String(binding.Spec, "policyName"))
			if policy < 0 {
				continue
			}
			rules := s.Items[policy].Spec
			needed := append(s.parameters(nested.Map(rules, "paramKind"), nested.Map(binding.Spec, "paramRef")), policy)
			g.join([]int{binding.At}, needed, Applied, reference, "a policy with its parameters", "admission policy")
			candidates := s.admitted(nested.Map(rules, "matchConstraints"), nested.Map(binding.Spec, "matchResources"))
			matched := slices.DeleteFunc(candidates, func(i int) bool {
				// safeUpgrades orders CRDs, and the API server applies no policy to policies.
				return slices.Contains(needed, i) || s.Items[i].ID.Group == admissionGroup || s.Items[i].Is(index.CRD)
			})
			for _, i := range matched {
				g.prefer(i, binding.At, Ready, interception, "admission policy")
			}
		}
	}
}

// parameters returns the objects that a binding can give to its policy.
func (s *set) parameters(kind, ref map[string]any) []int {
	if ref == nil {
		return nil
	}
	selector, _ := manifests.ParseSelector(nested.Map(ref, "selector"))
	name, namespace := nested.String(ref, "name"), nested.String(ref, "namespace")
	all := s.OfKind(schema.FromAPIVersionAndKind(nested.String(kind, "apiVersion"), nested.String(kind, "kind")).GroupKind())
	return slices.DeleteFunc(positions(all), func(i int) bool {
		it := s.Items[i]
		return name != "" && name != it.ID.Name ||
			namespace != "" && namespace != it.ID.Namespace ||
			selector != nil && !selector.Matches(labels.Set(it.Labels))
	})
}

// admitted returns the objects that a policy and its binding match. It ignores exclusions, because waiting is harmless.
func (s *set) admitted(policy, binding map[string]any) []int {
	matches := func(resources map[string]any) []int {
		rules := resources
		if rules["resourceRules"] == nil {
			rules = policy
		}
		in, _ := index.NewInterceptor(nested.Maps(rules, "resourceRules"), resources)
		return text.Distinct(s.Intercepted(in))
	}
	bound := matches(binding)
	return slices.DeleteFunc(matches(policy), func(i int) bool { _, found := slices.BinarySearch(bound, i); return !found })
}
