package verify

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/health/unpulled"
)

// maxExplained limits the unhealthy objects whose pods are read.
const maxExplained = 10

func (v *verifier) inspect(ctx context.Context, o manifests.Object) (pods.Finding, error) {
	return pods.Inspector{Client: v.client, Confidential: v.Confidential}.Inspect(ctx, o, pods.NoLog)
}

// findUnpulled finds the objects that are not provable with Partial.
func (v *verifier) findUnpulled(ctx context.Context) error {
	if !v.Partial || v.Simulated {
		return nil
	}
	v.unpulled = unpulled.New(v.objects)
	for i, o := range v.objects {
		found, err := v.inspect(ctx, o)
		if err != nil {
			return err
		}
		v.unpulled.Add(i, found)
	}
	return nil
}

// unserved reports whether the repository has an aggregated API whose backend cannot run here.
func (v *verifier) unserved(gv schema.GroupVersion) bool {
	i := slices.IndexFunc(v.objects, func(o manifests.Object) bool {
		id := o.ID()
		return id.Group == "apiregistration.k8s.io" && id.Kind == "APIService" && id.Name == gv.Version+"."+gv.Group
	})
	return i >= 0 && (v.Simulated || v.unpulled.Has(i))
}

// explainUnhealthy adds the pod and the container to the findings about workloads.
func (v *verifier) explainUnhealthy(ctx context.Context) {
	if v.Simulated || v.Listing != nil {
		return
	}
	slices.SortStableFunc(v.report.Unhealthy, func(a, b Finding) int { return a.ID.Compare(b.ID) })
	for n, f := range v.report.Unhealthy[:min(len(v.report.Unhealthy), maxExplained)] {
		if i, ok := v.index[f.ID]; ok {
			found, _ := v.inspect(ctx, v.objects[i]) // the finding is true without it
			v.report.Unhealthy[n].Detail = found.After(f.Detail)
		}
	}
}
