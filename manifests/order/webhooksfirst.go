package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// webhooksFirst applies a webhook configuration before its backend if that can block no other object. Some
// operators write their CA into it when they start, and exit without it (CloudNativePG 1.30.2). It runs after
// settle, and adds no cycle.
func webhooksFirst(s *set, g *draft) {
	for _, c := range s.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks) {
		if onlyCustom(c) {
			g.beforeBackends(c.At)
		}
	}
}

// onlyCustom reports whether the webhooks of a configuration can match only custom resources. With a built-in kind,
// they could reject what controllers create, such as pods.
func onlyCustom(configuration *index.Item) bool {
	return !slices.ContainsFunc(kinds.Path("webhooks.rules.apiGroups").Values(configuration.Raw), func(group string) bool {
		return group == "*" || slices.ContainsFunc(builtin.Kinds(), func(gk schema.GroupKind) bool { return gk.Group == group })
	})
}

// beforeBackends turns the edges from the backends of a configuration around. The objects that wait for the
// configuration then also wait for the backends.
func (g *draft) beforeBackends(c int) {
	var backends, waiting []int
	var rest []link
	for _, l := range g.soft {
		if l.to == c && l.strength == backend && l.gate == Ready {
			backends = append(backends, l.from)
			continue
		}
		if l.from == c && l.strength == interception && l.gate == Ready {
			waiting = append(waiting, l.to)
		}
		rest = append(rest, l)
	}
	if backends = text.Distinct(backends); len(backends) == 0 {
		return
	}
	slices.Sort(waiting)
	others := slices.DeleteFunc(g.intercepted[c], func(i int) bool { _, waits := slices.BinarySearch(waiting, i); return waits })
	before := predecessors(g.nodes(), slices.Concat(g.strong, rest))
	if len(among(backends, c, before)) > 0 || len(among(others, c, before)) < len(others) {
		return
	}
	g.soft = rest
	for _, w := range backends {
		g.prefer(w, c, Applied, backend, "its webhook configuration")
		for _, i := range waiting {
			g.prefer(i, w, Ready, interception, "backend of a webhook")
		}
	}
}
