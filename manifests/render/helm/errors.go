package helm

import (
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// TemplateError names the location in a chart where the rendering failed.
type TemplateError struct {
	Chart   string
	File    string
	Line    int // line in the template, from 1; 0 if unknown
	Message string
	// Syntax is true if the template cannot be parsed, so that no values can make it render.
	Syntax bool
	// LookedUp is true if the chart had asked the cluster for objects that Request.Lookup cannot find.
	LookedUp bool

	cause error
}

// Unwrap returns why the rendering was stopped, such as chart.ErrLimit or the cause of a context.
func (e *TemplateError) Unwrap() error { return e.cause }

func (e *TemplateError) Error() string {
	where := e.File
	if e.Line > 0 {
		where = fmt.Sprintf("%s:%d", e.File, e.Line)
	}
	if where != "" {
		where += ": "
	}
	return fmt.Sprintf("%s: %s%s", e.Chart, where, e.Message)
}

// ValuesError lists the values that the chart's schema does not allow.
type ValuesError struct {
	Chart  string
	Faults []string
}

func (e *ValuesError) Error() string {
	return fmt.Sprintf("%s does not accept the values: %s", e.Chart, strings.Join(e.Faults, "; "))
}

// Temporary reports whether a retry may succeed.
func Temporary(err error) bool {
	return errors.Is(err, manifests.ErrTemporary) || errors.Is(err, subprocess.ErrUnavailable)
}

// printable removes control characters from untrusted text and limits its length.
func printable(s string) string { return text.Printable(s, 1000) }
