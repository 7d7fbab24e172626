// Package work holds what one controller process knows about its runs in memory: background work
// with its results, and the epochs under which it owns them. All of it is lost with the process.
package work

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Progress is what running work reports about itself.
type Progress = recovery.Activity

type job struct {
	recovery.Work
	cancel   context.CancelFunc
	result   any
	failures int
	// run is the run that the work is for.
	run      client.ObjectKey
	notified time.Time
}

// Pool runs background work, each in its own goroutine, and notifies the reconcile loop of
// changes.
type Pool struct {
	// Budget is the memory that Admit gives out, in bytes; 0 for no limit. Set it before the first use.
	Budget int

	clock  clock.PassiveClock
	spawn  func(func())
	notify func(client.ObjectKey)

	mu      sync.Mutex
	jobs    map[Key]*job
	demands map[Key]*demand
	timers  map[types.UID]map[Timer]span
	stopped bool
	running sync.WaitGroup
}

// NewPool returns an empty Pool. spawn starts a goroutine, and notify wakes the reconciler of a run.
func NewPool(c clock.PassiveClock, spawn func(func()), notify func(client.ObjectKey)) *Pool {
	return &Pool{
		clock: c, spawn: spawn, notify: notify,
		jobs: map[Key]*job{}, demands: map[Key]*demand{}, timers: map[types.UID]map[Timer]span{},
	}
}

const (
	firstRetry = time.Second
	lastRetry  = 30 * time.Second
)

// Begin starts work unless it is already running. If do returns an error that is not a Fault, the
// work starts again after a while.
func (w *Pool) Begin(key Key, run client.ObjectKey, do func(context.Context, func(Progress)) (any, error)) {
	j, memory, ctx := w.enter(key, run)
	if j == nil {
		return
	}
	w.spawn(func() {
		defer w.running.Done()
		var result any
		err := Safely(ctx, func() (err error) {
			result, err = do(ctx, func(a Progress) { w.tell(key, j, run, a) })
			return err
		})
		w.release(func(_ Key, d *demand) bool { return d == memory })
		w.end(j, result, err)
		w.notify(run)
	})
}

// enter marks the work as running, and returns it with the memory that it was granted, if any. The work is nil if it
// is running already, or if no work may start.
func (w *Pool) enter(key Key, run client.ObjectKey) (*job, *demand, context.Context) {
	w.mu.Lock()
	defer w.mu.Unlock()
	j := w.jobs[key]
	if j == nil {
		j = &job{}
		w.jobs[key] = j
	}
	j.run = run
	if w.stopped || j.State == recovery.WorkRunning {
		return nil, nil, nil
	}
	memory := w.demands[key]
	if memory != nil {
		memory.used = true
	}
	ctx, cancel := context.WithCancel(context.Background())
	j.State, j.cancel, j.result, j.Fault = recovery.WorkRunning, cancel, nil, nil
	w.running.Add(1)
	return j, memory, ctx
}

func (w *Pool) tell(key Key, j *job, run client.ObjectKey, a Progress) {
	w.mu.Lock()
	now := w.clock.Now()
	// A new reason to wait can be the last message for a long time, so it always notifies.
	due := w.jobs[key] == j && (a.Waiting != j.Waiting || now.Sub(j.notified) >= progressEvery)
	j.Activity = a
	if due {
		j.notified = now
	}
	w.mu.Unlock()
	if due {
		w.notify(run)
	}
}

func (w *Pool) end(j *job, result any, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	j.cancel()
	j.result, j.Waiting, j.Reason, j.LastError = result, "", "", ""
	if err == nil {
		j.State = recovery.WorkReady
		return
	}
	if j.Fault = recovery.AsFault(err); j.Fault != nil {
		j.State = recovery.WorkFailed
		return
	}
	j.failures++
	j.State, j.LastError = recovery.WorkBackoff, err.Error()
	j.RetryAt = w.clock.Now().Add(min(firstRetry<<min(j.failures-1, 10), lastRetry))
}

// Jobs returns the states of jobs of a run. One that has to be started has the zero value.
func (w *Pool) Jobs(run *v1beta1.RecoveryRun, jobs ...recovery.Job) map[recovery.Job]recovery.Work {
	w.mu.Lock()
	defer w.mu.Unlock()
	states := map[recovery.Job]recovery.Work{}
	for _, job := range jobs {
		if state := w.state(KeyOf(run, job)); state.State != recovery.WorkNone {
			states[job] = state
		}
	}
	return states
}

func (w *Pool) state(key Key) recovery.Work {
	j := w.jobs[key]
	switch d := w.demands[key]; {
	case d != nil && !d.admitted:
		return recovery.Work{
			State:   recovery.WorkRunning,
			Reason:  v1beta1.ReasonNoMemory,
			Waiting: "its turn, because other runs use the memory of the controller",
		}
	case j == nil:
		return recovery.Work{}
	case j.State == recovery.WorkBackoff && !w.clock.Now().Before(j.RetryAt):
		return recovery.Work{}
	case j.State == recovery.WorkBackoff:
		return recovery.Work{State: j.State, Waiting: j.LastError, RetryAt: j.RetryAt}
	}
	return j.Work
}

// Put stores a result as if work had returned it.
func (w *Pool) Put(key Key, result any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.jobs[key] = &job{State: recovery.WorkReady, result: result}
}

// Forget removes finished work whose result was recorded, so that it can start again.
func (w *Pool) Forget(key Key) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if j := w.jobs[key]; j != nil && j.State != recovery.WorkRunning {
		delete(w.jobs, key)
	}
}

// Result returns the result of finished work; an error if there is none of type T.
func Result[T any](w *Pool, key Key) (T, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if j := w.jobs[key]; j != nil && j.State != recovery.WorkRunning {
		if result, ok := j.result.(T); ok {
			return result, nil
		}
	}
	var none T
	return none, fmt.Errorf("the result of %s was lost; repeating it", key.What)
}

// Drop removes all work and timers of a run, and cancels what is running. It does not wait.
func (w *Pool) Drop(run types.UID) {
	defer w.release(func(key Key, _ *demand) bool { return key.Run == run })
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.timers, run)
	for key, j := range w.jobs {
		if key.Run == run {
			if j.cancel != nil {
				j.cancel()
			}
			delete(w.jobs, key)
		}
	}
}

// DropNamed does the same for a run that disappeared before it finished, for example because a user
// removed its finalizer.
func (w *Pool) DropNamed(run client.ObjectKey) {
	defer w.release(func(_ Key, d *demand) bool { return d.run == run })
	w.mu.Lock()
	gone := map[types.UID]bool{}
	for key, j := range w.jobs {
		if j.run == run {
			gone[key.Run] = true
		}
	}
	w.mu.Unlock()
	for uid := range gone {
		w.Drop(uid)
	}
}

// Stop cancels all work and waits for it.
func (w *Pool) Stop() {
	w.mu.Lock()
	w.stopped = true
	for _, j := range w.jobs {
		if j.cancel != nil {
			j.cancel()
		}
	}
	w.mu.Unlock()
	w.running.Wait()
}
