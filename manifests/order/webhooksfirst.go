package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// webhooksFirst applies a webhook configuration before its backend if that can block no other object. Some
// operators write their CA into it when they start, and exit without it (CloudNativePG 1.30.2). It runs after
// settle, and adds no cycle.
func (b *builder) webhooksFirst() {
	for _, c := range slices.Concat(b.byKind[mutatingKind], b.byKind[validatingKind]) {
		if onlyCustom(b.items[c]) {
			b.beforeBackends(c)
		}
	}
}

// onlyCustom reports whether the webhooks of a configuration can match only custom resources. With a built-in kind,
// they could reject what controllers create, such as pods.
func onlyCustom(configuration item) bool {
	return !slices.ContainsFunc(kinds.Path("webhooks.rules.apiGroups").Values(configuration.Object.Object), func(group string) bool {
		return group == "*" || slices.ContainsFunc(builtin.Kinds(), func(gk schema.GroupKind) bool { return gk.Group == group })
	})
}

// beforeBackends turns the edges from the backends of a configuration around. The objects that wait for the
// configuration then also wait for the backends.
func (b *builder) beforeBackends(c int) {
	var backends, waiting []int
	var rest []link
	for _, l := range b.soft {
		if l.to == c && l.strength == backend && l.gate == Ready {
			backends = append(backends, l.from)
			continue
		}
		if l.from == c && l.strength == interception && l.gate == Ready {
			waiting = append(waiting, l.to)
		}
		rest = append(rest, l)
	}
	if backends = slices.Compact(slices.Sorted(slices.Values(backends))); len(backends) == 0 {
		return
	}
	slices.Sort(waiting)
	others := slices.DeleteFunc(b.intercepted[c], func(i int) bool { _, waits := slices.BinarySearch(waiting, i); return waits })
	before := predecessors(b.nodes(), slices.Concat(b.strong, rest))
	if len(among(backends, c, before)) > 0 || len(among(others, c, before)) < len(others) {
		return
	}
	b.soft = rest
	for _, w := range backends {
		b.prefer(w, c, Applied, backend, "its webhook configuration")
		for _, i := range waiting {
			b.prefer(i, w, Ready, interception, "backend of a webhook")
		}
	}
}
