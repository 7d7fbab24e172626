package order

import (
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// maxPrinted limits the faults or warnings that are printed for one graph.
const maxPrinted = 20

// Faults contains all problems that prevent building a graph.
type Faults []error

// Error lists the first faults, one per line, and the number of the others.
func (f Faults) Error() string {
	if len(f) == 1 {
		return f[0].Error()
	}
	var lines []string
	for _, e := range f {
		lines = append(lines, strings.ReplaceAll(e.Error(), "\n", "\n  "))
	}
	return f.title() + "\n- " + strings.Join(text.First(lines, maxPrinted), "\n- ")
}

func (f Faults) title() string {
	for _, e := range f {
		if _, ok := errors.AsType[*undefinedError](e); !ok {
			return fmt.Sprintf("%d problems in the manifests:", len(f))
		}
	}
	return fmt.Sprintf("%d CRDs are missing:", len(f))
}

// undefinedError means that the kind of some objects is not defined.
type undefinedError struct{ error }

// ErrUndefined matches the faults about missing CRDs.
var ErrUndefined = errors.New("CRD not found")

// Is reports whether target is ErrUndefined.
func (*undefinedError) Is(target error) bool { return target == ErrUndefined }

// Unwrap lets errors.As find each fault.
func (f Faults) Unwrap() []error { return f }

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
