package gitops

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// Handover is what a tool needs to continue with a unit that Refloat has applied.
type Handover struct {
	Unit string
	// Definition is the Kustomization, HelmRelease or Application. It is zero for a chart in a state path.
	Definition manifests.ID
	// AtCommit is true if the tool reports the rendered commit as the revision of the unit.
	AtCommit bool
	// HasWindow is true if a sync window can keep Argo CD from syncing.
	HasWindow bool
	// Release is set if Helm or Flux installs a chart. Its record belongs in StorageNamespace.
	Release          *helm.Release
	StorageNamespace string
	// Unapplied is the HelmRelease if it is not among the objects, because the manifests do not define its kind.
	Unapplied *manifests.Object
	// Helm3 is true if the installed Flux has Helm 3.
	Helm3 bool
}

// handovers returns Result.Handovers.
func (d *driver) handovers(objects []manifests.Object) (all []Handover) {
	for id, a := range d.attempt {
		switch {
		case id.Kind == argocd.KindApplication && a.made():
			all = append(all, Handover{Unit: unitName(id), Definition: id, AtCommit: a.declared.atCommit, HasWindow: a.declared.hasWindow})
		case id.Kind == argocd.KindApplication && a.skipped != nil && !a.skipped.OnPurpose: // only Argo CD can render it
			all = append(all, Handover{Unit: unitName(id), Definition: id})
		case flux.Defines(id.GroupKind()) && a.made():
			def := d.state.objects[id].object
			h := d.flux.handover(def, a.declared.Expansion)
			if h.Release != nil && !slices.ContainsFunc(objects, func(o manifests.Object) bool { return o.ID() == id }) {
				h.Unapplied = &def
			}
			all = append(all, h)
		}
	}
	for _, h := range d.charts.ofPaths {
		// A chart that an Application renders again is not a release.
		if slices.ContainsFunc(objects, func(o manifests.Object) bool { return o.Origin.Unit == h.Unit }) {
			all = append(all, h)
		}
	}
	slices.SortFunc(all, func(a, b Handover) int { return cmp.Compare(a.Unit, b.Unit) })
	return all
}

func (t fluxTool) handover(def manifests.Object, x flux.Expansion) Handover {
	return Handover{
		Unit: x.Unit.Name, Definition: def.ID(), AtCommit: x.Path != "", Release: x.Release, Helm3: t.Behavior.Helm3,
		StorageNamespace: cmp.Or(nested.String(def.Object, "spec", "storageNamespace"), def.GetNamespace()),
	}
}
