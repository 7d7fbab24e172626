package flux

import (
	"cmp"
	"context"
	"path"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// Outline returns the objects of a definition that are known without its variables and values. For a
// Kustomization, these are all objects. For a HelmRelease, they are the CRDs in its chart, and a
// HelmChart with the name of the chart if that may install others. The errors are those of Expand.
func (e *Expander) Outline(ctx context.Context, def manifests.Object, s State) (ids []manifests.ID, err error) {
	def.Unstructured = def.DeepCopy()
	for _, input := range []string{"postBuild", "valuesFrom"} {
		unstructured.RemoveNestedField(def.Object, "spec", input)
	}
	outliner := *e
	outliner.outline = &ids
	if _, err = outliner.Expand(ctx, def, s, false); err != nil && def.GroupKind() == index.HelmRelease {
		ids = outlineOf(def, &Chart{MoreCRDs: true})
	}
	return ids, err
}

func outlineOf(release manifests.Object, chart *Chart) (ids []manifests.ID) {
	for _, name := range chart.CRDNames {
		ids = append(ids, manifests.NewID(index.CRD, "", name))
	}
	if chart.MoreCRDs {
		name := nested.String(release.Object, "spec", "chart", "spec", "chart")
		ref := nested.String(release.Object, "spec", "chartRef", "name")
		chartName := path.Base(cmp.Or(name, ref, nested.String(InlineSource(release.Object), "url")))
		ids = append(ids, manifests.NewID(sourceKind("HelmChart"), release.GetNamespace(), chartName))
	}
	return ids
}
