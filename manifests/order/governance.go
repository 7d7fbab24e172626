package order

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

var (
	networkPolicyKind = schema.GroupKind{Group: "networking.k8s.io", Kind: "NetworkPolicy"}
	quotaKind         = schema.GroupKind{Kind: "ResourceQuota"}
	limitRangeKind    = schema.GroupKind{Kind: "LimitRange"}
)

// governance makes workloads wait for quotas, limit ranges and network policies, because these
// do not apply to pods that already exist.
func (b *builder) governance(x *labelIndex) {
	rules := map[string][]int{} // they apply to all pods of a namespace
	for _, gk := range []schema.GroupKind{quotaKind, limitRangeKind} {
		for _, i := range b.byKind[gk] {
			rules[b.items[i].id.Namespace] = append(rules[b.items[i].id.Namespace], i)
		}
	}
	for _, i := range b.byKind[networkPolicyKind] {
		it := b.items[i]
		raw := nested.Map(it.Unstructured.Object, "spec", "podSelector")
		selector, ok := manifests.ParseSelector(raw)
		switch {
		case !ok: // the API server reports the invalid selector
		case selector.Empty():
			rules[it.id.Namespace] = append(rules[it.id.Namespace], i)
		default:
			for _, w := range x.matching(it.id.Namespace, selector, nested.StringMap(raw, "matchLabels")) {
				b.prefer(w, i, Applied, governance, "network policy")
			}
		}
	}
	for _, ns := range slices.Sorted(maps.Keys(rules)) {
		governed := make([]int, 0, len(x.byNamespace[ns]))
		for _, n := range x.byNamespace[ns] {
			governed = append(governed, x.workloads[n].index)
		}
		b.join(governed, rules[ns], Applied, governance,
			text.Count(len(rules[ns]), "object")+" with limits for namespace "+ns, "namespace limits")
	}
}
