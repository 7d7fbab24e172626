// Package subprocess runs functions in a child process with limits of CPU time and memory. It is for
// code that runs untrusted input and cannot be interrupted, such as Go templates.
//
// The child is a copy of the running program. It starts to serve while the package of the function
// is initialized, before main or TestMain, so no program has to prepare for it. It has none of the
// parent's environment except the time zone, and it ends with its standard input, so it never
// outlives the parent. Starting it costs more than most calls, so it serves one call after another.
//
// A function with large libraries can be in another program of Refloat instead; see InProgram.
//
// The child has the rights of its parent. The function must not give its input access to files or
// the network.
package subprocess

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/internal/release"
)

// Call wraps these errors if a function exceeded a limit.
var (
	ErrCPU    = errors.New("it needs too much CPU time")
	ErrMemory = errors.New("it needs too much memory")
	ErrStack  = errors.New("it recurses too deeply")
	ErrAnswer = errors.New("its result is too large")
)

// ErrUnavailable is wrapped if the child could not be started, was killed, got no CPU time, or has
// another version. The same call can succeed later.
var ErrUnavailable = errors.New("the child process is not available")

// Limits limit one call.
type Limits struct {
	// CPU limits the CPU time, so a busy machine does not change the result.
	CPU time.Duration
	// Memory limits how much the child may grow after its start, in bytes. It should be at least 128
	// MiB, because Go reserves memory in steps of 64 MiB.
	Memory int64
	// Answer limits the encoded result, in bytes.
	Answer int64
}

// Function is a function that runs in a child process. Q and A are sent with encoding/gob; Value
// carries untyped data.
type Function[Q, A any] struct {
	name string
	run  func(Q) A
	// find returns the path of the program of the child.
	find func() (string, error)
	pool *pool
}

// Register sets the function and its unique name. It must be called from an init function. In a
// child that was started for this function, it serves calls and never returns.
func (f *Function[Q, A]) Register(name string, run func(Q) A) {
	*f = Function[Q, A]{name: name, run: run, find: executable, pool: copies}
	f.serveIfChild()
}

// InProgram returns the function that another program registers under its own name. It has at most that many
// children. Its calls do not wait for those of other functions, which can take minutes.
func InProgram[Q, A any](name string, find func(name string) (string, error), most int) *Function[Q, A] {
	return &Function[Q, A]{
		name: name,
		find: func() (string, error) { return find(name) },
		pool: newPool(most),
	}
}

const (
	// mostParallel limits the calls that run at the same time. They share the memory limit, so that
	// together they cannot exhaust the memory of a container.
	mostParallel = 4
	// leastShare is the least memory that a parallel call gets, in bytes.
	leastShare = 128 << 20
	// wallClockTimeout limits the wall-clock time of a call whose child gets almost no CPU time.
	wallClockTimeout = 20 * time.Minute
)

// copies is the pool of all functions that run in a copy of this program.
var copies = newPool(mostParallel)

// StopIdle frees the memory of the copies of this program that wait for a call. A later call starts a new one.
func StopIdle() { copies.stopAll() }

// version must be the same in the parent and the child, because their messages can change in any release.
var version = release.Version()

// Call runs the function and returns its result and the CPU time that it took. If ctx ends, it kills
// the child and returns the cause. No error contains anything of the request.
//
// The function first gets a share of the memory. If that is not enough, it runs again alone.
func (f *Function[Q, A]) Call(ctx context.Context, limits Limits, request Q) (A, time.Duration, error) {
	if f.find == nil {
		var none A
		return none, 0, errors.New("internal error in Refloat; please report it: a function for a child process is not registered")
	}
	shared := limits
	shared.Memory = min(limits.Memory, max(limits.Memory/mostParallel, leastShare))
	r, err := f.inTurn(ctx, shared, false, request)
	if errors.Is(err, ErrMemory) && shared != limits {
		r, err = f.inTurn(ctx, limits, true, request)
	}
	return r.Answer, r.CPU, err
}

// inTurn waits for a free place, or for all if the call must run alone, and makes the call.
func (f *Function[Q, A]) inTurn(ctx context.Context, limits Limits, alone bool, request Q) (reply[A], error) {
	needed := int64(1)
	if alone {
		needed = f.pool.places
	}
	if f.pool.turns.Acquire(ctx, needed) != nil {
		return reply[A]{}, context.Cause(ctx)
	}
	defer f.pool.turns.Release(needed)
	ctx, cancel := context.WithTimeoutCause(ctx, wallClockTimeout, fmt.Errorf("%w: the machine is too busy; try again", ErrUnavailable))
	defer cancel()
	if alone {
		f.pool.stopAll()
	}
	kind := kind{function: f.name, memory: limits.Memory}
	for {
		p := f.pool.take(kind)
		reused := p != nil
		if !reused {
			var err error
			if p, err = start(kind, f.find); err != nil {
				return reply[A]{}, fmt.Errorf("%w: %w", ErrUnavailable, err)
			}
		}
		var r reply[A]
		err := p.exchange(ctx, call[Q]{Limits: limits, Request: request}, &r, limits.Answer)
		switch {
		case reused && errors.Is(err, ErrUnavailable) && ctx.Err() == nil:
			continue // it may have been killed while it was idle
		case err != nil:
			return reply[A]{}, err
		case r.Version != version:
			p.stop() // the next call may find the right one
			return reply[A]{}, otherVersion(p.cmd.Path, r.Version)
		case r.Panic != "":
			p.stop()
			return reply[A]{}, fmt.Errorf("internal error in Refloat; please report it: %s", r.Panic)
		case alone:
			p.stop() // it holds much memory
		default:
			f.pool.put(p)
		}
		return r, nil
	}
}

func otherVersion(path, other string) error {
	return fmt.Errorf("%w: %s has version %s, and refloat has version %s: install both from the same release, and restart refloat",
		ErrUnavailable, path, other, version)
}

// call is the message to the child.
type call[Q any] struct {
	Limits  Limits
	Request Q
}

// reply is the message from the child.
type reply[A any] struct {
	Answer A
	CPU    time.Duration
	// Panic describes a panic of the function.
	Panic string
	// Version is that of the child.
	Version string
}
