package rendering

import (
	"cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

// mostCharts limits how many charts a run can pin in its status.
const mostCharts = 256

// each converts a list between the types of the API and of package gitops.
func each[A, B any](list []A, convert func(A) B) []B {
	var out []B
	for _, item := range list {
		out = append(out, convert(item))
	}
	return out
}

func pinnedChart(c gitops.ChartPin) v1beta1.PinnedChart    { return v1beta1.PinnedChart(c) }
func chartPin(c v1beta1.PinnedChart) gitops.ChartPin       { return gitops.ChartPin(c) }
func pinnedSource(s gitops.SourcePin) v1beta1.PinnedSource { return v1beta1.PinnedSource(s) }
func sourcePin(s v1beta1.PinnedSource) gitops.SourcePin    { return gitops.SourcePin(s) }

func refOf(origin *v1beta1.CommitOrigin) string {
	if origin == nil {
		return ""
	}
	return origin.Ref
}

// PinSources records the versions of the charts and of the other sources in p. It keeps the first origin
// of the commit.
func (m *Result) PinSources(p *v1beta1.PinnedInputs) {
	p.Origin = cmp.Or(p.Origin, m.Rendered.Origin)
	p.Charts, p.Sources = each(m.Rendered.Charts, pinnedChart), each(m.Rendered.Sources, pinnedSource)
}
