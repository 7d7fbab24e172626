package order

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// restores makes a restore wait for its controllers, and the claims in its namespaces and their workloads for the
// restore. Velero fills a volume only for a pod that it creates itself, and reports success if the pod exists.
// Workloads without claims do not wait, because the restore may need them, for example for its network.
func restores(s *set, g *draft) {
	stateful := positions(s.OfKind(index.Claim))
	for _, w := range s.Workloads {
		claims := kinds.Path("volumes.persistentVolumeClaim").Maps(w.Pod)
		if len(claims)+len(nested.Maps(w.Spec, "volumeClaimTemplates")) > 0 {
			stateful = append(stateful, w.At)
		}
	}
	for r, it := range s.Items {
		restore := it.Facts().Restore
		if restore == nil {
			continue
		}
		controllers := podPositions(s.controllersOf(it.ID.GroupKind()))
		for _, w := range controllers {
			g.prefer(r, w, Ready, reference, "runs the restore")
		}
		for _, i := range stateful {
			if !slices.Contains(controllers, i) && restore.Fills(it.Raw, s.Items[i].ID.Namespace) {
				g.prefer(i, r, Ready, restoration, "restores its volumes")
			}
		}
	}
}
