package gitops

import (
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// problems collects what does not end an expansion.
type problems struct {
	lint     bool
	warnings []manifests.Problem
	faults   []error
}

// warn adds warnings for which lint has no rule.
func (p *problems) warn(messages ...string) {
	p.warnings = append(p.warnings, manifests.Warnings(messages...)...)
}

// tolerated returns the faults as an error. In mode Lint, it adds them to the result instead.
func (p *problems) tolerated(faults []error) error {
	if !p.lint {
		return render.JoinFirst(faults)
	}
	p.faults = append(p.faults, faults...)
	return nil
}
