package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// workload is an object that creates pods.
type workload struct {
	index  int
	labels map[string]string // of its pods
	spec   map[string]any    // of its pods
}

// findWorkloads returns a workload for each pod template. An object can have several.
func (s *set) findWorkloads() []workload {
	var out []workload
	for i, it := range s.items {
		for _, template := range workloads.Templates(it.Unstructured) {
			out = append(out, workload{index: i, spec: nested.Map(template, "spec"), labels: nested.StringMap(template, "metadata", "labels")})
		}
	}
	return out
}

var (
	secretKind         = schema.GroupKind{Kind: "Secret"}
	serviceKind        = schema.GroupKind{Kind: "Service"}
	serviceAccountKind = schema.GroupKind{Kind: "ServiceAccount"}
	claimKind          = schema.GroupKind{Kind: "PersistentVolumeClaim"}
	volumeKind         = schema.GroupKind{Kind: "PersistentVolume"}
	storageClassKind   = schema.GroupKind{Group: "storage.k8s.io", Kind: "StorageClass"}
	ingressClassKind   = schema.GroupKind{Group: "networking.k8s.io", Kind: "IngressClass"}
	ingressKind        = schema.GroupKind{Group: "networking.k8s.io", Kind: "Ingress"}
	statefulSetKind    = schema.GroupKind{Group: "apps", Kind: "StatefulSet"}
)

// podReferences makes a workload wait for the objects that its pods refer to. This includes
// optional references, because pods that start without the object would run with a different
// configuration than the repository defines.
func (b *builder) podReferences(w workload) {
	ns := b.items[w.index].id.Namespace
	after := func(gk schema.GroupKind, namespace, name, reason string) {
		if name != "" {
			b.prefer(w.index, b.find(gk, namespace, name), Applied, reference, reason)
		}
	}
	for _, r := range workloads.References(w.spec) {
		after(r.Kind, r.Namespace(ns), r.Name, cmp.Or(reasons[r.Use], r.Kind.Kind))
	}
	if b.items[w.index].id.GroupKind() == statefulSetKind {
		spec := nested.Map(b.items[w.index].Unstructured.Object, "spec")
		after(serviceKind, ns, nested.String(spec, "serviceName"), "host names")
		for _, t := range nested.Maps(spec, "volumeClaimTemplates") {
			class, _ := builtin.ClaimClass(t)
			after(storageClassKind, "", class, "StorageClass")
		}
	}
}

// reasons explain a reference, where its kind alone does not.
var reasons = map[workloads.Use]string{
	workloads.ImagePull: "image pull Secret",
	workloads.Mount:     "volume", workloads.Driver: "volume",
	workloads.Environment: "environment variables", workloads.Variable: "environment variables",
}
