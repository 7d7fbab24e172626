package order

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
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

// enginePolicies does the same for the policies of an engine such as Kyverno, which registers its webhooks only when it runs.
func enginePolicies(s *set, g *draft) {
	policies := slices.DeleteFunc(slices.Clone(s.Items), func(it *index.Item) bool { return len(it.Facts().Admits) == 0 })
	for _, alike := range text.Group(policies, func(it *index.Item) schema.GroupKind { return it.ID.GroupKind() }) {
		engine := s.controllersOf(alike[0].ID.GroupKind())
		if len(engine) == 0 {
			continue
		}
		basic := s.basicNamespaces(engine)
		goesFirst := func(i int) bool {
			it := s.Items[i]
			if it.Is(index.Namespace) {
				return basic[it.ID.Name]
			}
			return basic[it.ID.Namespace]
		}
		for _, policy := range alike {
			for _, w := range engine {
				g.prefer(policy.At, w.At, Ready, conversion, "its policy engine")
			}
			matched := slices.DeleteFunc(s.admittedBy(policy), goesFirst)
			g.join(matched, []int{policy.At}, Ready, interception, policy.ID.String(), "policy")
		}
	}
}

// basicNamespaces returns those that a policy engine can need for its nodes, its certificate or its image: the namespaces of
// operators and of its registry. The empty one stands for cluster-scoped objects, such as their roles.
func (s *set) basicNamespaces(engine []*index.Workload) map[string]bool {
	basic := map[string]bool{metav1.NamespaceNone: true, metav1.NamespaceSystem: true}
	for _, w := range engine {
		for _, image := range kinds.Path("containers.image").Strings(w.Pod) {
			registry, _ := s.Hosts.Serving(index.HostOf(image))
			basic[registry.Namespace] = true
		}
	}
	for _, w := range s.Workloads {
		isOperator := slices.ContainsFunc(kinds.Controllers(), func(c *kinds.Controller) bool { return c.RunsIn(w.Unstructured) })
		if isOperator || slices.Contains(s.forNodes, w) {
			basic[w.ID.Namespace] = true
		}
	}
	return basic
}

// admittedBy returns the objects of the kinds that a policy names, and for pods their workloads. It ignores selectors.
func (s *set) admittedBy(policy *index.Item) (matched []int) {
	names := policy.AdmittedKinds()
	for _, it := range s.Items {
		if text.Overlap(names, []string{"*", it.ID.Kind, s.Resource(it.ID.GroupKind())}) {
			matched = append(matched, it.At)
		}
	}
	if text.Overlap(names, []string{"Pod", "pods"}) {
		matched = append(matched, podPositions(s.Workloads)...)
	}
	return slices.DeleteFunc(text.Distinct(matched), func(i int) bool {
		return policy.ID.Namespace != "" && policy.ID.Namespace != s.Items[i].ID.Namespace
	})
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
