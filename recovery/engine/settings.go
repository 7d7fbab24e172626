package engine

import (
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/providers/capi"
)

// LintSettings converts the flags in the manifests of a cluster for lint, which knows no Cluster API.
func LintSettings(settings []capi.Setting) (out []lint.Setting) {
	for _, s := range settings {
		origin := manifests.Origin{File: s.From}
		if i := strings.LastIndex(s.From, ":"); i >= 0 {
			if line, err := strconv.Atoi(s.From[i+1:]); err == nil {
				origin = manifests.Origin{File: s.From[:i], Line: line}
			}
		}
		out = append(out, lint.Setting{
			Object:    manifests.Object{Unstructured: s.Object, Origin: origin},
			Component: s.Component, Flag: s.Flag, Value: s.Value, Release: s.Version, Caveat: s.Caveat,
		})
	}
	return out
}
