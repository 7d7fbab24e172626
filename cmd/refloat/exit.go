package main

import (
	"errors"
	"fmt"
)

// Exit codes, the same for every command. Scripts rely on them.
const (
	exitDone            = 0
	exitFailed          = 1 // failed, differs, or the answer is no
	exitUsage           = 2 // wrong usage or input
	exitUnknown         = 3 // not everything could be checked
	exitStillRunning    = 4 // timed out waiting; the run continues
	exitObjectiveMissed = 5 // done, but the objective was missed
)

// These errors only set the exit code, for a command that has already printed its result.
var (
	errFailed       = withCode(exitFailed, nil)
	errUnknown      = withCode(exitUnknown, nil)
	errStillRunning = withCode(exitStillRunning, nil)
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

// withCode gives an error an exit code. If err is nil, nothing more is printed.
func withCode(code int, err error) error { return &exitError{code: code, err: err} }

// hasCode reports whether an error has been given an exit code.
func hasCode(err error) bool {
	_, ok := errors.AsType[*exitError](err)
	return ok
}

// verdictOf returns the exit code of a command that has printed its answer. A failure outweighs what is unknown.
func verdictOf(failed, unknown bool) error {
	switch {
	case failed:
		return errFailed
	case unknown:
		return errUnknown
	}
	return nil
}

// usageError returns an error that is caused by the input of the user.
func usageError(format string, args ...any) error {
	return withCode(exitUsage, fmt.Errorf(format, args...))
}

// orUnknown gives an error without an exit code the code for an unknown result. It is for commands
// that answer a question, where exitFailed would mean no.
func orUnknown(err error) error {
	if err == nil || hasCode(err) {
		return err
	}
	return withCode(exitUnknown, fmt.Errorf("unknown: %w", err))
}

// exitCode returns the exit code for the error of a command.
func exitCode(err error) int {
	if err == nil {
		return exitDone
	}
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.code
	}
	return exitFailed
}

// hasMessage reports whether an error has more to say than its exit code.
func hasMessage(err error) bool {
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.err != nil
	}
	return err != nil
}
