package render

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// InputError describes a problem in a file of the repository.
type InputError struct {
	File    string // path in the repository
	Line    int    // from 1; 0 if unknown
	Message string
	// Err is set if a caller can handle the cause: ErrCycle, ErrDuplicate, ErrEncrypted, ErrProgram,
	// ErrRemote, or the error of a Decrypter. Otherwise it is nil.
	Err error
}

// ErrDuplicate means that an object is defined twice with different content.
var ErrDuplicate = errors.New("defined twice")

// ErrCycle means that Kustomizations or releases wait for each other.
var ErrCycle = errors.New("dependency cycle")

// ErrNoDependency means that a Kustomization or release waits for one that does not exist.
var ErrNoDependency = errors.New("which is not in the repository")

// ErrProgram means that kustomize needs an external program to build the kustomization.
var ErrProgram = fmt.Errorf("needs an external program, which is %w", manifests.Unsupported)

// ErrRemote means that a kustomization refers to a URL that was not read.
var ErrRemote = errors.New("refers to a URL that was not read")

// ErrUnmade means that neither the rendering nor a tool on the cluster creates the objects of a
// definition.
var ErrUnmade = errors.New("its objects would be missing")

// Unwrap returns Err.
func (e *InputError) Unwrap() error { return e.Err }

func (e *InputError) Error() string {
	if e.Line > 0 {
		return fmt.Sprintf("%s:%d: %s", e.File, e.Line, e.Message)
	}
	return e.File + ": " + e.Message
}

func inputErrorf(file string, line int, format string, args ...any) *InputError {
	return &InputError{File: file, Line: line, Message: fmt.Sprintf(format, args...)}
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
		var x, y *InputError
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
	all []manifests.Warning
}

func (w *warnings) add(more ...manifests.Warning) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.all = append(w.all, more...)
}

func (w *warnings) addf(format string, args ...any) { w.add(manifests.Warningf(format, args...)) }

func (w *warnings) sorted() []manifests.Warning {
	w.mu.Lock()
	defer w.mu.Unlock()
	return manifests.SortedWarnings(w.all)
}

// PathCause removes the operation and the path from a file system error, for callers that add a better file name.
func PathCause(err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err
	}
	return err
}

// ErrorAt returns an InputError about a place in the repository. cause may be nil.
func ErrorAt(at manifests.Origin, cause error, format string, args ...any) error {
	return &InputError{File: at.File, Line: at.Line, Message: fmt.Sprintf(format, args...), Err: cause}
}
