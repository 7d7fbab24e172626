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
	errFailed       error = &exitError{code: exitFailed}
	errUnknown      error = &exitError{code: exitUnknown}
	errStillRunning error = &exitError{code: exitStillRunning}
)

// exitError is an error with an exit code. If err is nil, nothing more is printed.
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

// usageError returns an error that is caused by the input of the user.
func usageError(format string, args ...any) error {
	return &exitError{code: exitUsage, err: fmt.Errorf(format, args...)}
}

// orUnknown gives an error without an exit code the code for an unknown result. It is for commands
// that answer a question, where exitFailed would mean no.
func orUnknown(err error) error {
	if _, ok := errors.AsType[*exitError](err); ok || err == nil {
		return err
	}
	return &exitError{code: exitUnknown, err: fmt.Errorf("unknown: %w", err)}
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
