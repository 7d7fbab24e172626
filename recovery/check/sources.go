package check

import (
	"context"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// onlyCached warns of other repositories that only the cache can serve.
func (e *evaluation) onlyCached(context.Context) error {
	if e.manifests != nil && len(e.manifests.Rendered.OnlyCached) > 0 {
		r := e.manifests.Rendered
		e.warn(verdict.CheckSources, r.Scrub(someOf(r.OnlyCached))+"; fix the address, or add a mirror to spec.dependencyMirrors")
	}
	return nil
}

// staleTable warns if the table of retired sources is too old to block, and lists a source as gone.
func staleTable(report *lint.Report) (out []verdict.Fault) {
	gone := slices.IndexFunc(report.Findings, func(f lint.Finding) bool { return f.Rule == "source-gone" && f.Severity == lint.Warning })
	for _, remark := range report.Remarks {
		if remark.Subject == "table" && gone >= 0 {
			out = append(out, verdict.Fault{Check: verdict.CheckSources, Warning: true,
				Message: fmt.Sprintf("%s may need a source that is gone; see refloat lint. %s", report.Findings[gone].Object, remark.Message)})
		}
	}
	return out
}
