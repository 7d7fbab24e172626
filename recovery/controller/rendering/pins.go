package rendering

import (
	"cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery"
)

// mostCharts limits how many charts a run can pin in its status.
const mostCharts = 256

// PinSources records the versions of the charts and of the other sources in p. It keeps the first reference.
func (m *Result) PinSources(p *v1beta1.PinnedInputs) {
	p.Ref, p.Sources = cmp.Or(p.Ref, m.Rendered.Origin.Ref), m.sources()
}

// sources returns the charts and the other sources that were fetched.
func (m *Result) sources() (pins []v1beta1.PinnedSource) {
	for _, c := range m.Rendered.Charts {
		pins = append(pins, v1beta1.PinnedSource{
			URL: c.Repository, Chart: c.Name, Requested: c.Requested, Version: c.Version, Revision: c.Manifest, Digest: c.Digest,
		})
	}
	for _, s := range m.Rendered.Sources {
		pins = append(pins, v1beta1.PinnedSource{URL: s.URL, Requested: s.Requested, Revision: s.Revision, Digest: s.Digest})
	}
	return pins
}

// splitPins is the reverse of Result.sources. Helm loads no chart without a version.
func splitPins(pins []v1beta1.PinnedSource) (charts []gitops.ChartPin, others []gitops.SourcePin) {
	for _, p := range pins {
		if p.Version == "" {
			others = append(others, gitops.SourcePin{URL: p.URL, Requested: p.Requested, Revision: p.Revision, Digest: p.Digest})
			continue
		}
		charts = append(charts, gitops.ChartPin{
			Repository: p.URL, Name: p.Chart, Requested: p.Requested, Version: p.Version, Manifest: p.Revision, Digest: p.Digest,
		})
	}
	return charts, others
}

// Pin returns a scope that renders with the same charts and sources.
func (m *Result) Pin(scope recovery.Scope) recovery.Scope {
	scope.Ref, scope.Sources = cmp.Or(scope.Ref, m.Rendered.Origin.Ref), m.sources()
	return scope
}
