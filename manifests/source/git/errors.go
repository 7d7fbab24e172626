package git

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

var (
	// ErrEmptyRepository is wrapped if a repository has no commits.
	ErrEmptyRepository = errors.New("the repository is empty: push a commit first")
	// ErrLimit is wrapped if a repository exceeds Limits.
	ErrLimit = errors.New("limit exceeded")
	// ErrOutsideRepository is wrapped if a symbolic link leaves the tree.
	ErrOutsideRepository = errors.New("is outside the repository")
)

// RefNotFoundError means that the remote does not have the branch or tag.
type RefNotFoundError struct {
	URL, Ref string
	Near     []string
	// versions is true if Near contains the newest versions.
	versions bool
}

func (e *RefNotFoundError) Error() string {
	next := "check its name"
	if e.versions {
		next = "no tag is a version such as 1.2.3 or v1.2.3"
		if len(e.Near) > 0 {
			next = "the newest are " + strings.Join(e.Near, ", ")
		}
	} else if len(e.Near) > 0 {
		next = "did you mean " + strings.Join(e.Near, ", ") + "?"
	}
	return fmt.Sprintf("repository %s has no %s: %s", e.URL, e.Ref, next)
}

// CommitNotFoundError means that the remote does not have the commit, or no longer has it.
type CommitNotFoundError struct {
	URL, Commit string
}

func (e *CommitNotFoundError) Error() string {
	return fmt.Sprintf("commit %s is not in repository %s: it was not pushed, or its branch was rewritten; "+
		"push it again to a branch or tag, or use another commit", e.Commit, e.URL)
}

// scrubbedError is a message without credentials. It unwraps only to errors of this package and
// plain sentinels, never to an error that could contain a URL.
type scrubbedError struct {
	message string
	kind    error
}

func (e *scrubbedError) Error() string { return e.message }
func (e *scrubbedError) Unwrap() error { return e.kind }

// scrub removes all credentials from the text of an error.
func (r *remote) scrub(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		err = fmt.Errorf("repository %s: %w", r.display, context.Cause(ctx))
	}
	if unreachable, ok := errors.AsType[*manifests.UnreachableError](err); ok {
		clean := &manifests.UnreachableError{URL: unreachable.URL, Reason: r.clean(unreachable.Reason), Why: unreachable.Why}
		if message := err.Error(); message != unreachable.Error() { // it contains more, such as the name of a submodule
			return &scrubbedError{message: r.clean(message), kind: clean}
		}
		return clean
	}
	return &scrubbedError{message: r.clean(err.Error()), kind: kindOf(err)}
}

// clean removes credentials, also in URL-encoded form, and control characters from a text.
func (r *remote) clean(text string) string {
	return printable(r.secrets.Mask(text))
}

// kindOf returns the error that callers can handle.
func kindOf(err error) error {
	var (
		ref       *RefNotFoundError
		commit    *CommitNotFoundError
		signature *SignatureError
	)
	switch {
	case errors.As(err, &ref):
		return ref
	case errors.As(err, &commit):
		return commit
	case errors.As(err, &signature):
		return signature
	}
	for _, sentinel := range []error{ErrEmptyRepository, ErrLimit, ErrOutsideRepository, context.Canceled, context.DeadlineExceeded} {
		if errors.Is(err, sentinel) {
			return sentinel
		}
	}
	return nil
}

// printable removes control characters from the text of a server and limits its length.
func printable(s string) string { return text.Printable(s, 2000) }

// recovered converts panics to errors. go-git can panic on malformed packs and indexes.
func recovered(f func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the repository's data is malformed: %s (at %s)", defect.Words(p), panicSite())
		}
	}()
	return f()
}

// panicSite returns the function that panicked, for a bug report.
func panicSite() string {
	after := false
	for line := range strings.SplitSeq(string(debug.Stack()), "\n") {
		if strings.HasPrefix(line, "panic(") {
			after = true
			continue
		}
		if after && line != "" && line[0] != '\t' && !strings.HasPrefix(line, "runtime.") {
			return strings.SplitN(line, "(", 2)[0]
		}
	}
	return "unknown"
}
