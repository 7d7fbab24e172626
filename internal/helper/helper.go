// Package helper calls functions in refloat-helper.
//
// Some libraries are larger than the rest of refloat: SOPS with the clients of every cloud, and the
// code with which the API server validates objects. They are in a program of its own. Refloat starts
// it at the first call, sends requests to its standard input, and reads the answers from its
// standard output. The program ends with its standard input, so it never outlives Refloat.
package helper

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"github.com/refloat-dev/refloat/internal/defect"
)

// Name is the file name of the program.
const Name = "refloat-helper"

// UnavailableError means that the program is missing, has another version, or ended.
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
		f = func(ctx context.Context, raw json.RawMessage) (json.RawMessage, error) {
			return shared.call(ctx, name, raw)
		}
	}
	result, err := f(ctx, raw)
	if err != nil {
		return err
	}
	return json.Unmarshal(result, answer)
}
