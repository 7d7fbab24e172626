// Package helper calls functions in refloat-helper.
//
// Some libraries are larger than the rest of refloat: SOPS with the clients of every cloud, and the
// code with which the API server validates objects. They are in a program of its own. Package subprocess
// starts it at the first call and ends it.
package helper

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/subprocess"
)

// Name is the file name of the program.
const Name = "refloat-helper"

// UnavailableError means that the program is missing, has another version, ended, or exceeded a limit.
// The same call can succeed later.
type UnavailableError struct {
	reason string
}

func (e *UnavailableError) Error() string { return e.reason }

func unavailable(format string, args ...any) error {
	return &UnavailableError{reason: fmt.Sprintf(format, args...)}
}

// function answers a request in JSON.
type function func(ctx context.Context, request json.RawMessage) (json.RawMessage, error)

var (
	mu       sync.Mutex
	provided = map[string]function{}
)

// Provide makes this process answer the calls of a function itself. Only package all uses it, for
// the program and for tests.
func Provide[Q, A any](name string, f func(context.Context, Q) (A, error)) {
	mu.Lock()
	defer mu.Unlock()
	provided[name] = func(ctx context.Context, raw json.RawMessage) (answer json.RawMessage, err error) {
		defer func() {
			if p := recover(); p != nil {
				err = fmt.Errorf("internal error in Refloat; please report it: %s", defect.Words(p))
			}
		}()
		var request Q
		if err := json.Unmarshal(raw, &request); err != nil {
			return nil, errors.New("the request cannot be read") // the cause could contain a secret
		}
		result, err := f(ctx, request)
		if err != nil {
			return nil, err
		}
		return json.Marshal(result)
	}
}

func lookup(name string) function {
	mu.Lock()
	defer mu.Unlock()
	return provided[name]
}

// Call calls a function and stores its result in answer.
func Call(ctx context.Context, name string, request, answer any) error {
	raw, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("call %s: %w", name, err)
	}
	f := lookup(name)
	if f == nil {
		f = remote(name)
	}
	result, err := f(ctx, raw)
	if err != nil {
		return err
	}
	return json.Unmarshal(result, answer)
}

// question is the message to the program.
type question struct {
	Function string
	Request  json.RawMessage
}

// response is the message from the program. It has an answer or an error.
type response struct {
	Answer json.RawMessage
	Error  string
}

// mostRunning limits the copies of the program, because it is large. With two, one slow call does not
// block the others.
const mostRunning = 2

var (
	program = subprocess.InProgram[question, response](Name, Find, mostRunning)
	// The limits only end a call that is out of control. Callers have shorter time limits.
	limits = subprocess.Limits{CPU: 10 * time.Minute, Memory: 1 << 30, Answer: 256 << 20}
)

// remote returns a function that the program answers.
func remote(name string) function {
	return func(ctx context.Context, request json.RawMessage) (json.RawMessage, error) {
		r, _, err := program.Call(ctx, limits, question{Function: name, Request: request})
		if err != nil {
			return nil, unanswered(ctx, name, err)
		}
		if r.Error != "" {
			return nil, errors.New(r.Error)
		}
		return r.Answer, nil
	}
}

// unanswered returns the error for a call that got no response. Unless the caller gave up, it is an
// UnavailableError, so that nothing is taken for checked.
func unanswered(ctx context.Context, name string, cause error) error {
	if missing, ok := errors.AsType[*UnavailableError](cause); ok {
		return missing
	}
	switch {
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return unavailable("%s did not finish %s in time", Name, name)
	case ctx.Err() != nil:
		return fmt.Errorf("wait for %s of %s: %w", name, Name, ctx.Err())
	}
	return unavailable("%s did not finish %s: %v", Name, name, cause)
}

// Serve answers calls with the provided functions. It returns only if Refloat did not start this process.
func Serve() {
	new(subprocess.Function[question, response]).Register(Name, respond)
}

func respond(q question) response {
	f := lookup(q.Function)
	if f == nil {
		return response{Error: "unknown function " + q.Function}
	}
	answer, err := f(context.Background(), q.Request)
	if err != nil {
		return response{Error: err.Error()}
	}
	return response{Answer: answer}
}
