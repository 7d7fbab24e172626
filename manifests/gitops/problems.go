package gitops

import (
	"errors"
	"fmt"

	"github.com/refloat-dev/refloat/manifests"
)

// problems collects what does not end an expansion.
type problems struct {
	lint     bool
	warnings []manifests.Warning
	faults   []error
}

// warn adds warnings for which lint has no rule.
func (p *problems) warn(messages ...string) {
	p.warnings = append(p.warnings, manifests.Warnings(messages...)...)
}

// tolerated returns the faults as an error. In mode Lint, it adds them to the result instead.
func (p *problems) tolerated(faults []error) error {
	if !p.lint {
		return joined(faults)
	}
	p.faults = append(p.faults, faults...)
	return nil
}

// shownErrors limits how many faults one error lists.
const shownErrors = 10

func joined(faults []error) error {
	if more := len(faults) - shownErrors; more > 0 {
		faults = append(faults[:shownErrors:shownErrors], fmt.Errorf("and %d more", more))
	}
	return errors.Join(faults...)
}
