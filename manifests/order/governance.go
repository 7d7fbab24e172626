package order

import (
	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// namespaceLimits makes workloads wait for quotas, limit ranges and network policies, because these
// do not apply to pods that already exist.
func namespaceLimits(s *set, g *draft) {
	rules := map[string][]int{} // they apply to all pods of a namespace
	for _, it := range s.OfKind(index.ResourceQuota, index.LimitRange) {
		rules[it.ID.Namespace] = append(rules[it.ID.Namespace], it.At)
	}
	for _, it := range s.OfKind(index.NetworkPolicy) {
		raw := nested.Map(it.Spec, "podSelector")
		selector, ok := manifests.ParseSelector(raw)
		switch {
		case !ok: // the API server reports the invalid selector
		case selector.Empty():
			rules[it.ID.Namespace] = append(rules[it.ID.Namespace], it.At)
		default:
			for _, w := range s.Selected(it.ID.Namespace, selector, nested.StringMap(raw, "matchLabels")) {
				g.prefer(w.At, it.At, Applied, governance, "network policy")
			}
		}
	}
	for ns, limits := range sortedmap.All(rules) {
		governed := podPositions(s.Selected(ns, labels.Everything(), nil))
		g.join(governed, limits, Applied, governance,
			text.Count(len(limits), "object")+" with limits for namespace "+ns, "namespace limits")
	}
}
