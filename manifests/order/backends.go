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
				b.answered(x, i, w, "clientConfig", "service")
			}
		}
	}
	for _, i := range b.byKind[apiServiceKind] {
		b.answered(x, i, b.items[i].Unstructured.Object, "spec", "service")
	}
}

// answered makes an item wait for the Service at a path and for the workloads behind it.
func (b *builder) answered(x *labelIndex, i int, at map[string]any, path ...string) {
	namespace := nested.String(at, append(path[:len(path):len(path)], "namespace")...)
	name := nested.String(at, append(path[:len(path):len(path)], "name")...)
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
		webhook := nested.Field(b.items[d.index].Unstructured.Object, "spec", "conversion", "webhook", "clientConfig", "service")
		service, ok := webhook.(map[string]any)
		if !ok {
			continue
		}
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
		spec, _ := nested.Field(b.items[i].Unstructured.Object, "spec").(map[string]any)
		gk := schema.GroupKind{Group: nested.String(spec, "group"), Kind: nested.String(spec, "names", "kind")}
		if b.definitions[gk].index == i {
			out = append(out, gk)
		}
	}
	return out
}
