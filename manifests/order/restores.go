package order

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// restores makes a restore wait for its controllers, and the claims in its namespaces and their workloads for the
// restore. Velero fills a volume only for a pod that it creates itself, and reports success if the pod exists.
// Workloads without claims do not wait, because the restore may need them, for example for its network.
func (b *builder) restores(workloads []workload) {
	stateful := slices.Clone(b.byKind[claimKind])
	for _, w := range workloads {
		claims := kinds.Path("volumes.persistentVolumeClaim").Maps(w.spec)
		if len(claims)+len(nested.Maps(b.items[w.index].Unstructured.Object, "spec", "volumeClaimTemplates")) > 0 {
			stateful = append(stateful, w.index)
		}
	}
	for r, it := range b.items {
		restore := kinds.Of(it.id.GroupKind()).Restore
		if restore == nil {
			continue
		}
		controllers := b.controllersOf(it, workloads)
		for _, w := range controllers {
			b.prefer(r, w, Ready, reference, "runs the restore")
		}
		for _, i := range stateful {
			if !slices.Contains(controllers, i) && restore.Fills(it.Unstructured.Object, b.items[i].id.Namespace) {
				b.prefer(i, r, Ready, restoration, "restores its volumes")
			}
		}
	}
}

// controllersOf returns the workloads that reconcile an item.
func (b *builder) controllersOf(it item, workloads []workload) (found []int) {
	for _, c := range kinds.Controllers() {
		if !c.Handles.Match(it.id.GroupKind()) {
			continue
		}
		for _, w := range workloads {
			if other := b.items[w.index]; other.id.Group == "apps" && c.RunsIn(other.Unstructured) {
				found = append(found, w.index)
			}
		}
	}
	return found
}
