package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

const admissionGroup = "admissionregistration.k8s.io"

// admissionPolicies makes objects wait for the policies that match them or their pods, because a policy does not
// apply to what exists already. A binding turns its policy on, so it comes after the policy and the parameters.
func (b *builder) admissionPolicies(workloads []workload) {
	for _, kind := range []string{"MutatingAdmissionPolicy", "ValidatingAdmissionPolicy"} {
		for _, binding := range b.byKind[schema.GroupKind{Group: admissionGroup, Kind: kind + "Binding"}] {
			spec := nested.Map(b.items[binding].Unstructured.Object, "spec")
			policy := b.find(schema.GroupKind{Group: admissionGroup, Kind: kind}, "", nested.String(spec, "policyName"))
			if policy < 0 {
				continue
			}
			rules := nested.Map(b.items[policy].Unstructured.Object, "spec")
			needed := append(b.parameters(nested.Map(rules, "paramKind"), nested.Map(spec, "paramRef")), policy)
			b.join([]int{binding}, needed, Applied, reference, "a policy with its parameters", "admission policy")
			candidates := b.admitted(workloads, nested.Map(rules, "matchConstraints"), nested.Map(spec, "matchResources"))
			matched := slices.DeleteFunc(candidates, func(i int) bool {
				// safeUpgrades orders CRDs, and the API server applies no policy to policies.
				return slices.Contains(needed, i) || b.items[i].id.Group == admissionGroup || b.items[i].id.GroupKind() == definitionKind
			})
			for _, i := range matched {
				b.prefer(i, binding, Ready, interception, "admission policy")
			}
		}
	}
}

// parameters returns the objects that a binding can give to its policy.
func (b *builder) parameters(kind, ref map[string]any) []int {
	if ref == nil {
		return nil
	}
	selector, _ := selectorAt(ref, "selector")
	name, namespace := nested.String(ref, "name"), nested.String(ref, "namespace")
	all := b.byKind[schema.FromAPIVersionAndKind(nested.String(kind, "apiVersion"), nested.String(kind, "kind")).GroupKind()]
	return slices.DeleteFunc(slices.Clone(all), func(i int) bool {
		it := b.items[i]
		return name != "" && name != it.id.Name ||
			namespace != "" && namespace != it.id.Namespace ||
			selector != nil && !selector.Matches(labels.Set(it.labels))
	})
}

// admitted returns the objects that a policy and its binding match. It ignores exclusions, because waiting is harmless.
func (b *builder) admitted(workloads []workload, policy, binding map[string]any) []int {
	m := newMatcher(b.set, workloads)
	matches := func(resources map[string]any) []int {
		rules := resources["resourceRules"]
		if rules == nil {
			rules = policy["resourceRules"]
		}
		in, _ := readWebhook(map[string]any{
			"rules":             rules,
			"namespaceSelector": resources["namespaceSelector"],
			"objectSelector":    resources["objectSelector"],
		}, true)
		return slices.Compact(slices.Sorted(slices.Values(m.matches(in))))
	}
	bound := matches(binding)
	return slices.DeleteFunc(matches(policy), func(i int) bool { _, found := slices.BinarySearch(bound, i); return !found })
}
