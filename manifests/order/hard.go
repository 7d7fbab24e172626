package order

import "k8s.io/apimachinery/pkg/runtime/schema"

// hard adds the edges that the API requires: a kind must be served before its objects are
// written, and a namespace must exist before its objects.
func (b *builder) hard() {
	for i, it := range b.items {
		if it.id.Namespace != "" {
			if ns := b.namespace(it.id.Namespace); ns >= 0 {
				b.need(i, ns, Applied, Hard, "namespace")
			}
		}
		b.definedBy(i, it.id.GroupKind())
	}
	b.safeUpgrades()
}

func (b *builder) definedBy(i int, gk schema.GroupKind) {
	if d, ok := b.definitions[gk]; ok && d.made {
		b.need(i, d.index, Ready, Hard, "CRD created by an operator")
		if b.simulated {
			b.warn("%s cannot be applied on a simulated cluster, because the operator that creates its CRD from %s does not run there",
				b.name(i), b.name(d.index))
		}
		return
	}
	if d, ok := b.definitions[gk]; ok && d.index != i {
		b.need(i, d.index, Served, Hard, "CRD")
		return
	}
	if api, ok := b.servedBy(i); ok && b.resource(gk) == "" {
		b.need(i, api, Ready, Hard, "aggregated API")
		if b.simulated {
			b.warn("%s cannot be applied on a simulated cluster, because the backend of %s does not run there",
				b.name(i), b.name(api))
		}
	}
}
