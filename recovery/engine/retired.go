package engine

import (
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// LintSources returns what lint needs to find sources that are gone.
func LintSources(mirrors []v1beta1.Mirror, cluster []template.Source) lint.Sources {
	var out lint.Sources
	for _, m := range mirrors {
		out.Mirrors = append(out.Mirrors, m.From)
	}
	for _, src := range cluster {
		out.Cluster = append(out.Cluster, manifests.Object{Unstructured: src.Object, Origin: manifests.ParseOrigin(src.From)})
	}
	return out
}
