package render

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// ErrProgram means that kustomize needs an external program to build the kustomization.
var ErrProgram = fmt.Errorf("needs an external program, which is %w", manifests.Unsupported)

// ErrRemote means that a kustomization refers to a URL that was not read.
var ErrRemote = errors.New("refers to a URL that was not read")

func inputErrorf(file string, line int, format string, args ...any) *manifests.Problem {
	return ErrorAt(manifests.Origin{File: file, Line: line}, nil, format, args...)
}

// MissingPathError means that a path to render does not exist.
type MissingPathError struct {
	Path, Where string
	// Parent is the deepest existing directory above Path. Entries lists its content.
	Parent, Entries string
}

func (e *MissingPathError) Error() string {
	parent := "the root"
	if e.Parent != "." {
		parent = e.Parent
	}
	return fmt.Sprintf("path %q does not exist in %s; %s contains: %s", e.Path, e.Where, parent, e.Entries)
}

// ShownErrors limits how many problems of a repository one error lists.
const ShownErrors = 10

// joined combines the problems of many files into one error, sorted by file and line.
func joined(faults []error) error {
	faults = text.Without(faults, nil)
	slices.SortStableFunc(faults, func(a, b error) int {
		var x, y *manifests.Problem
		if errors.As(a, &x) && errors.As(b, &y) {
			return cmp.Or(strings.Compare(x.File, y.File), cmp.Compare(x.Line, y.Line))
		}
		return 0
	})
	return JoinFirst(faults)
}

// JoinFirst joins the first errors and counts the others.
func JoinFirst(faults []error) error {
	if more := len(faults) - ShownErrors; more > 0 {
		faults = append(faults[:ShownErrors:ShownErrors], fmt.Errorf("and %d more", more))
	}
	return errors.Join(faults...)
}

// recovered converts a panic of a parser to an error about the file.
func recovered(file string, f func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = inputErrorf(file, 0, "cannot be parsed: %s", defect.Words(p))
		}
	}()
	return f()
}

// warnings collects warnings from several goroutines.
type warnings struct {
	mu  sync.Mutex
	all []manifests.Problem
}

func (w *warnings) add(more ...manifests.Problem) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.all = append(w.all, more...)
}

func (w *warnings) addf(format string, args ...any) { w.add(manifests.Warningf(format, args...)) }

func (w *warnings) sorted() []manifests.Problem {
	w.mu.Lock()
	defer w.mu.Unlock()
	return manifests.SortedWarnings(w.all)
}

// ErrorAt returns the error for an invalid manifest. cause may be nil.
func ErrorAt(at manifests.Origin, cause error, format string, args ...any) *manifests.Problem {
	problem := manifests.Problemf("", at, format, args...)
	problem.Err = cause
	return &problem
}

// Problems splits a rendering error into problems. It returns nil if the error is not about the
// content of files.
func Problems(err error) manifests.Problems {
	if all, ok := err.(interface{ Unwrap() []error }); ok {
		var out manifests.Problems
		for _, e := range all.Unwrap() {
			out = append(out, Problems(e)...)
		}
		return out
	}
	// A definition's problem can wrap one with the exact place in a file.
	found := cmp.Or(
		manifests.FindProblem(err, func(p *manifests.Problem) bool { return p.Object == manifests.ID{} }),
		manifests.FindProblem(err, func(*manifests.Problem) bool { return true }),
	)
	if found == nil {
		return nil
	}
	f := *found
	f.Err = err
	// With these, the file is valid, and Argo CD or Flux may render it.
	if errors.Is(err, ErrRemote) || errors.Is(err, ErrProgram) || errors.Is(err, errKindEncrypted) {
		f.Rule = manifests.NotChecked
	}
	return manifests.Problems{f}
}
