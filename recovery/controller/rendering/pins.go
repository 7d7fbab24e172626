package rendering

import (
	"cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source"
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
	for _, p := range m.Rendered.Pins {
		pins = append(pins, v1beta1.PinnedSource(p))
	}
	return pins
}

// pinsOf is the reverse of Result.sources.
func pinsOf(sources []v1beta1.PinnedSource) (pins []source.Pin) {
	for _, s := range sources {
		pins = append(pins, source.Pin(s))
	}
	return pins
}

// Pin returns a scope that renders with the same charts and sources.
func (m *Result) Pin(scope recovery.Scope) recovery.Scope {
	scope.Ref, scope.Sources = cmp.Or(scope.Ref, m.Rendered.Origin.Ref), m.sources()
	return scope
}
