package cli

import (
	"context"
	"errors"
	"fmt"
)

// Exit codes, the same for every command. Scripts rely on them.
const (
	ExitDone            = 0
	ExitFailed          = 1 // failed, differs, or the answer is no
	ExitUsage           = 2 // wrong usage or input
	ExitUnknown         = 3 // not everything could be checked
	ExitStillRunning    = 4 // timed out waiting; the run continues
	ExitObjectiveMissed = 5 // done, but the objective was missed, or the run fell back to a recovery point
)

// These errors only set the exit code, for a command that has already printed its result.
var (
	ErrFailed       = WithCode(ExitFailed, nil)
	ErrUnknown      = WithCode(ExitUnknown, nil)
	ErrStillRunning = WithCode(ExitStillRunning, nil)
)

// exitError is an error with an exit code.
type exitError struct {
	code int
	err  error
}

func (e *exitError) Error() string {
	if e.err == nil {
		return fmt.Sprintf("exit code %d", e.code)
	}
	return e.err.Error()
}

func (e *exitError) Unwrap() error { return e.err }

// WithCode gives an error an exit code. If err is nil, nothing more is printed.
func WithCode(code int, err error) error { return &exitError{code: code, err: err} }

// HasCode reports whether an error has been given an exit code.
func HasCode(err error) bool {
	_, ok := errors.AsType[*exitError](err)
	return ok
}

// Verdict returns the exit code of a command that has printed its answer. A failure outweighs what is unknown.
func Verdict(failed, unknown bool) error {
	switch {
	case failed:
		return ErrFailed
	case unknown:
		return ErrUnknown
	}
	return nil
}

// UsageError returns an error that is caused by the input of the user.
func UsageError(format string, args ...any) error {
	return WithCode(ExitUsage, fmt.Errorf(format, args...))
}

// OrUnknown gives an error without an exit code the code for an unknown result. It is for commands
// that answer a question, where ExitFailed would mean no.
func OrUnknown(err error) error {
	if err == nil || HasCode(err) {
		return err
	}
	return WithCode(ExitUnknown, fmt.Errorf("unknown: %w", err))
}

// ExitCode returns the exit code for the error of a command.
func ExitCode(err error) int {
	if err == nil {
		return ExitDone
	}
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.code
	}
	return ExitFailed
}

// HasMessage reports whether an error has more to say than its exit code.
func HasMessage(err error) bool {
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.err != nil
	}
	return err != nil
}

// BadInput marks an error of the repository as a usage error.
func BadInput(err error) error {
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	return WithCode(ExitUsage, err)
}
