package engine

import (
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// LintSettings converts the flags in the manifests of a cluster for lint, which knows no Cluster API.
func LintSettings(settings []template.Setting) (out []lint.Setting) {
	for _, s := range settings {
		out = append(out, lint.Setting{
			Object:    manifests.Object{Unstructured: s.Object, Origin: manifests.ParseOrigin(s.From)},
			Component: s.Component, Flag: s.Flag, Value: s.Value, Release: s.Version, Caveat: s.Caveat,
		})
	}
	return out
}
