package order

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// maxInterceptions limits the edges that webhooks add to a graph. Objects above the limit are
// applied without these edges, and rejected requests are retried.
const maxInterceptions = 1 << 20

// interceptions makes objects wait for the webhooks that change or can reject them. settle
// later drops the edges of objects that the webhook itself needs.
func interceptions(s *set, g *draft) {
	budget := maxInterceptions
	for _, c := range s.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks) {
		seen := map[int]bool{}
		for _, w := range nested.Maps(c.Raw, "webhooks") {
			in, valid := index.NewInterceptor(nested.Maps(w, "rules"), w)
			harmless := c.Is(index.ValidatingWebhooks) && w["failurePolicy"] == "Ignore"
			if !valid || harmless {
				continue
			}
			matched := s.Intercepted(in)
			if onlyCustom(c) {
				g.intercepted[c.At] = append(g.intercepted[c.At], matched...)
			}
			for _, i := range matched {
				if seen[i] || budget == 0 || !s.canWait(i, c.At, in) {
					continue
				}
				seen[i] = true
				budget--
				g.prefer(i, c.At, Ready, interception, "webhook")
			}
		}
	}
	if budget == 0 {
		g.warn("webhooks match more than %d objects; the others do not wait for them", maxInterceptions)
	}
}

// canWait reports whether an item can wait for a webhook of configuration c. If an operator injects
// the CA, the webhook needs objects that no field refers to, such as the pods of that operator, and an
// edge could cause a deadlock. Then only the custom resources of groups that the webhook names wait.
// Without the edge, they would be applied before the webhook can set defaults or reject them.
func (s *set) canWait(i, c int, in index.Interceptor) bool {
	if slices.ContainsFunc(s.forNodes, func(w *index.Workload) bool { return w.At == i }) {
		return false
	}
	injector := kinds.CAInjector(s.Items[c].Annotations)
	if injector == nil || injector.CAGroup == "" {
		return true
	}
	gk := s.Items[i].ID.GroupKind()
	named := slices.ContainsFunc(in.Rules, func(r map[string]any) bool { return slices.Contains(nested.Strings(r, "apiGroups"), gk.Group) })
	if !named || builtin.Lookup(gk) != nil {
		return false
	}
	return gk.Group != injector.CAGroup || !s.issued(s.Items[c], injector.CAGroup)
}

// issued reports whether the CA of a webhook configuration comes from an object of a group, such as a
// Certificate, or from a Secret that an object creates. The webhook of cert-manager itself creates its own.
func (s *set) issued(configuration *index.Item, group string) bool {
	for _, need := range configuration.Facts().Needs {
		for _, id := range need.IDs(configuration.Raw, "") {
			if _, made := s.products.Maker(id); made || id.Group == group {
				return true
			}
		}
	}
	return false
}
