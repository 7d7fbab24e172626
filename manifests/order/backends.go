package order

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// backends makes webhook configurations and APIServices wait for their backends.
func (b *builder) backends(x *labelIndex) {
	for _, gk := range []schema.GroupKind{mutatingKind, validatingKind} {
		for _, i := range b.byKind[gk] {
			for _, w := range nested.Maps(b.items[i].Unstructured.Object, "webhooks") {
				b.waitForService(x, i, nested.Map(w, "clientConfig", "service"))
			}
		}
	}
	for _, i := range b.byKind[apiServiceKind] {
		b.waitForService(x, i, nested.Map(b.items[i].Unstructured.Object, "spec", "service"))
	}
}

// waitForService makes an item wait for the Service of a reference and for the workloads behind it.
func (b *builder) waitForService(x *labelIndex, i int, ref map[string]any) {
	namespace, name := nested.String(ref, "namespace"), nested.String(ref, "name")
	service := b.find(serviceKind, namespace, name)
	if service < 0 {
		return
	}
	b.prefer(i, service, Applied, backend, "backend Service")
	for _, w := range x.behind(service) {
		b.prefer(i, w, Ready, backend, fmt.Sprintf("backend of Service %s/%s", namespace, name))
	}
}

// conversions makes an object wait for the conversion webhook if it is not written in the
// storage version. The CustomResourceDefinition itself cannot wait, because the operator behind
// the webhook usually needs it to start.
func (b *builder) conversions(x *labelIndex) {
	for _, gk := range b.definedKinds() {
		d := b.definitions[gk]
		service := nested.Map(b.items[d.index].Unstructured.Object, "spec", "conversion", "webhook", "clientConfig", "service")
		at := b.find(serviceKind, nested.String(service, "namespace"), nested.String(service, "name"))
		if at < 0 {
			continue
		}
		behind := x.behind(at)
		for _, i := range b.byKind[gk] {
			if version := b.items[i].gvk.Version; version != d.storage {
				for _, w := range behind {
					b.prefer(i, w, Ready, conversion, fmt.Sprintf("conversion from version %s to %s", version, d.storage))
				}
			}
		}
	}
}

// definedKinds returns the defined kinds in the order of their definitions.
func (b *builder) definedKinds() []schema.GroupKind {
	out := make([]schema.GroupKind, 0, len(b.definitions))
	for _, i := range b.byKind[definitionKind] {
		spec := nested.Map(b.items[i].Unstructured.Object, "spec")
		gk := schema.GroupKind{Group: nested.String(spec, "group"), Kind: nested.String(spec, "names", "kind")}
		if b.definitions[gk].index == i {
			out = append(out, gk)
		}
	}
	return out
}
