package order

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// maxPrinted limits the warnings that are printed for one graph.
const maxPrinted = 20

// problemf returns a problem whose message names the places.
func problemf(rule, format string, args ...any) manifests.Problem {
	return manifests.Problemf(rule, manifests.Origin{}, format, args...)
}

func (c *CycleError) problem() manifests.Problem {
	return manifests.ProblemAt(manifests.DependencyCycle, manifests.Origin{}, c)
}

// CycleError is a shortest cycle of edges that cannot be dropped.
type CycleError struct {
	// Steps are the members of the cycle. Each waits for the next, and the last waits for the
	// first.
	Steps []CycleStep
}

// CycleStep is an object, barrier or unit of a cycle.
type CycleStep struct {
	// ID is the ID of the object. It is empty for barriers and units.
	ID manifests.ID
	// Origin is the origin of the object, or of the unit's definition.
	Origin manifests.Origin
	// Barrier is the description of the barrier or the name of the unit.
	Barrier string
	// Kind, Gate and Reason belong to the edge to the next step.
	Kind   EdgeKind
	Gate   Gate
	Reason string
}

// Name returns the description of the barrier, or else the ID of the object.
func (s CycleStep) Name() string {
	if s.Barrier != "" {
		return s.Barrier
	}
	return s.ID.String()
}

// Error prints the cycle with one edge per line.
func (c *CycleError) Error() string {
	var b strings.Builder
	b.WriteString("dependency cycle:")
	for i, s := range c.Steps {
		fmt.Fprintf(&b, "\n  %s", s.Origin.Describe(s.Name()))
		next := c.Steps[(i+1)%len(c.Steps)]
		fmt.Fprintf(&b, "\n    after %s: %s (%s)", next.Name(), s.Reason, strings.ToLower(string(s.Kind)))
	}
	b.WriteString("\n  remove one of the declared dependencies")
	return b.String()
}
