package engine

import (
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/providers/capi"
)

// LintSources returns what lint needs to find sources that are gone. expanded may be nil.
func LintSources(table *retired.Table, mirrors []v1alpha1.Mirror, cluster []capi.Source, expanded *gitops.Result) lint.Sources {
	out := lint.Sources{Table: table}
	for _, m := range mirrors {
		out.Mirrors = append(out.Mirrors, m.From)
	}
	for _, src := range cluster {
		at := manifests.Origin{File: src.From}
		if i := strings.LastIndexByte(src.From, ':'); i >= 0 {
			if line, err := strconv.Atoi(src.From[i+1:]); err == nil {
				at = manifests.Origin{File: src.From[:i], Line: line}
			}
		}
		out.Others = append(out.Others, manifests.Object{Unstructured: src.Object, Origin: at})
	}
	if expanded != nil {
		out.Addresses, out.Others = expanded.Addresses, append(out.Others, expanded.Generated...)
	}
	return out
}
