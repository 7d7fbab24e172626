package drill

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

const (
	announcesWhy = "it would announce the drill's addresses in the real network"
	meshWhy      = "it would connect the drill to the mesh of the real cluster"
)

// meshSecrets contain the addresses of the other clusters in a Cilium mesh. The pods run
// without them.
var meshSecrets = []string{"cilium-clustermesh", "cilium-kvstoremesh"}

// meshed omits objects with the addresses of other clusters: Secrets, objects that generate
// such Secrets, and the ConfigMap of old MetalLB versions. It reports whether the object is
// omitted.
func (q *quarantine) meshed(i int) bool {
	o := q.objects[i]
	id := o.ID()
	switch id.GroupKind() {
	case schema.GroupKind{Kind: "Secret"}, schema.GroupKind{Group: "bitnami.com", Kind: "SealedSecret"}, schema.GroupKind{Group: "external-secrets.io", Kind: "ExternalSecret"}:
		target := nested.String(o.Object, "spec", "target", "name")
		remote := o.GetLabels()["istio/multiCluster"] == "true" || nested.StringMap(o.Object, "spec", "template", "metadata", "labels")["istio/multiCluster"] == "true" ||
			nested.StringMap(o.Object, "spec", "target", "template", "metadata", "labels")["istio/multiCluster"] == "true"
		if remote || slices.Contains(meshSecrets, id.Name) || slices.Contains(meshSecrets, target) {
			q.omit(i, "Announcement", meshWhy)
		}
	case schema.GroupKind{Kind: "ConfigMap"}:
		if id.Namespace == "metallb-system" && id.Name == "config" {
			q.omit(i, "Announcement", announcesWhy)
		}
	}
	return q.gone[i]
}

// meshBootstrapSecrets rejects bootstrap Secrets that would connect the drill to the mesh. They
// cannot be omitted, because they are copied unchanged.
func (q *quarantine) meshBootstrapSecrets() {
	for _, id := range slices.SortedFunc(maps.Keys(q.o.BootstrapSecrets), manifests.ID.Compare) {
		if id.Kind == "Secret" && id.Group == "" && slices.Contains(meshSecrets, id.Name) && !q.keeps(id) {
			q.refusals = append(q.refusals, Refusal{
				Object: id, Why: "would connect the drill to the mesh of the real cluster",
				Instead: fmt.Sprintf("remove it from spec.bootstrapSecrets of the plan, or add %s with a reason to spec.drill.overrides", entryFor(id, Keep)),
			})
		}
	}
}

// announcements are prefixes of annotations that configure the BGP peers and routes of
// kube-router.
var announcements = []string{"kube-router.io/peer.", "kube-router.io/service.advertise.", "kube-router.io/node.bgp."}

// unannounced removes these annotations.
func (q *quarantine) unannounced(i int) {
	for _, key := range slices.Sorted(maps.Keys(nested.Map(q.objects[i].Object, "metadata", "annotations"))) {
		if slices.ContainsFunc(announcements, func(p string) bool { return strings.HasPrefix(key, p) }) && q.drop(i, "metadata", "annotations", key) {
			q.record(i, "Announcement", "loses "+key, announcesWhy)
		}
	}
}

// peering are flags that contain external routers with which a workload exchanges routes.
var peering = []string{"--peer-router-ips", "--peer-router-asns"}

// peers returns the first such flag of a workload, or an empty string.
func peers(w *workload) string {
	for _, c := range workloads.Containers(w.pod) {
		for _, arg := range append(nested.Strings(c, "command"), nested.Strings(c, "args")...) {
			if name, _, _ := strings.Cut(arg, "="); slices.Contains(peering, name) {
				return name
			}
		}
	}
	return ""
}
