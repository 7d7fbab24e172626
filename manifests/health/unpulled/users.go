package unpulled

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// usersOf returns the objects that need each object: webhooks and APIServices need their backends,
// custom resources need their operators, and pods need the objects that their Secrets come from.
func usersOf(x *index.Index, made *generated.Index) map[int][]int {
	users := map[int][]int{}
	for _, w := range x.Workloads {
		for _, r := range workload.References(w.Pod) {
			id := w.Beside(r.Kind, r.Name)
			maker, _ := made.LikelyMaker(id)
			if i, ok := x.Position(maker); ok && x.Get(id) == nil && !r.Optional {
				users[i] = append(users[i], w.At)
			}
		}
	}
	operators := operatorsOf(x)
	for _, it := range x.Items {
		servers := operators[it.ID.GroupKind()]
		for _, service := range it.Services() {
			_, behind := x.Backend(service)
			servers = slices.Concat(servers, behind)
		}
		for _, w := range servers {
			users[w.At] = append(users[w.At], it.At)
		}
	}
	return users
}

// operatorsOf returns the workloads that may write the status of each custom kind. Rules for all API
// groups do not count, because tools such as Flux have them without being the operator.
func operatorsOf(x *index.Index) map[schema.GroupKind][]*index.Workload {
	rules := map[manifests.ID][]map[string]any{}
	for _, binding := range x.OfKind(index.RoleBinding, index.ClusterRoleBinding) {
		if role := x.Get(binding.Role()); role != nil {
			for account := range binding.Accounts() {
				rules[account] = append(rules[account], role.WriteRules()...)
			}
		}
	}
	all := map[schema.GroupKind][]*index.Workload{}
	for _, crd := range x.CRDs {
		status := []string{crd.Plural + "/status", "*", "*/status"}
		writes := func(rule map[string]any) bool {
			return slices.Contains(nested.Strings(rule, "apiGroups"), crd.Kind.Group) && text.Overlap(nested.Strings(rule, "resources"), status)
		}
		for _, w := range x.Workloads {
			// The pods of Jobs do not keep running.
			if w.ID.Group != "batch" && slices.ContainsFunc(rules[w.Account()], writes) {
				all[crd.Kind] = append(all[crd.Kind], w)
			}
		}
	}
	return all
}
