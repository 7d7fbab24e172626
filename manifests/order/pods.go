package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// podReferences makes a workload wait for the objects that its pods refer to. This includes
// optional references, because pods that start without the object would run with a different
// configuration than the repository defines.
func podReferences(s *set, g *draft, w *index.Workload) {
	ns := w.ID.Namespace
	after := func(gk schema.GroupKind, namespace, name, reason string) {
		if name != "" {
			g.prefer(w.At, s.find(gk, namespace, name), Applied, reference, reason)
		}
	}
	for _, r := range workloads.References(w.Pod) {
		after(r.Kind, r.Namespace(ns), r.Name, cmp.Or(reasons[r.Use], r.Kind.Kind))
	}
	if w.Is(index.StatefulSet) {
		after(index.Service, ns, nested.String(w.Spec, "serviceName"), "host names")
		for _, t := range nested.Maps(w.Spec, "volumeClaimTemplates") {
			class, _ := builtin.ClaimClass(t)
			after(index.StorageClass, "", class, "StorageClass")
		}
	}
}

// reasons explain a reference, where its kind alone does not.
var reasons = map[workloads.Use]string{
	workloads.ImagePull: "image pull Secret",
	workloads.Mount:     "volume", workloads.Driver: "volume",
	workloads.Environment: "environment variables", workloads.Variable: "environment variables",
}
