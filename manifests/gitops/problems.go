package gitops

import (
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// problems collects what does not end an expansion.
type problems struct {
	lint     bool
	warnings []manifests.Problem
	faults   manifests.Problems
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
	for _, fault := range faults {
		found := render.Problems(fault)
		if found == nil { // it is not about the content of a file
			found = manifests.Problems{manifests.ProblemAt(manifests.NotChecked, manifests.Origin{}, fault)}
		}
		p.faults = append(p.faults, found...)
	}
	return nil
}
