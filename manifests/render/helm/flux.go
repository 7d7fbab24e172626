package helm

import (
	"context"
	"fmt"

	"github.com/Masterminds/semver/v3"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Strategy is the way in which Flux passes hooks to post-renderers. Flux always has one, which adds
// its labels.
type Strategy string

// These are the values of spec.postRenderStrategy.
const (
	Combined Strategy = "combined"
	Separate Strategy = "separate"
	NoHooks  Strategy = "nohooks"
)

// values returns a copy of the values. Those of Flux already have the right number types.
func (j *job) values() map[string]any {
	if j.Flux != "" || j.Command {
		return runtime.DeepCopyJSON(j.Values)
	}
	return copied(j.Values)
}

// versioned applies Request.Build.
func (j *job) versioned(c *helmchart.Chart) {
	if v, err := semver.NewVersion(c.Metadata.Version); err == nil && j.Build != "" {
		c.Metadata.Version = semver.New(v.Major(), v.Minor(), v.Patch(), v.Prerelease(), j.Build).String()
	}
}

// postRendered applies Request.PostRender to all objects of the templates, including unused hooks.
func (j *job) postRendered(ctx context.Context, objects []manifests.Object, result *Result) ([]manifests.Object, error) {
	var groups [2][]manifests.Object
	for _, o := range objects {
		if _, hook := annotationsOf(o)[hookAnnotation]; hook && (j.Flux == Separate || j.Flux == NoHooks) {
			groups[1] = append(groups[1], o)
		} else {
			groups[0] = append(groups[0], o)
		}
	}
	for i, group := range groups {
		if i == 1 && j.Flux == NoHooks {
			break
		}
		result.Warnings = append(result.Warnings, j.duplicates(group)...)
		if j.PostRender != nil {
			var err error
			if groups[i], err = j.PostRender(ctx, group); err != nil {
				return nil, fmt.Errorf("%s: after rendering: %w", j.Chart, err)
			}
		}
	}
	return append(groups[0], groups[1]...), nil
}

// duplicates warns about objects that the post-renderer of Flux gets twice.
func (j *job) duplicates(objects []manifests.Object) (warnings []manifests.Problem) {
	seen := map[manifests.ID]bool{}
	for _, o := range objects {
		id := o.ID()
		if seen[id] && j.Flux != "" {
			warnings = append(warnings, manifests.Problemf(manifests.FluxWillFail, o.Origin,
				"Flux will fail to install it, because the chart renders %s twice; if one is a hook, set spec.postRenderStrategy to separate", id))
		}
		seen[id] = true
	}
	return warnings
}

// annotationsOf also returns annotations that are not strings, as Helm reads them.
func annotationsOf(o manifests.Object) map[string]string {
	all := map[string]string{}
	for key, value := range nested.Map(o.Object, "metadata", "annotations") {
		all[key] = fmt.Sprint(value)
	}
	return all
}
