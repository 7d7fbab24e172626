package unpulled

import (
	"slices"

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
	operators := x.Operators()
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
