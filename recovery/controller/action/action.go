// Package action has what the features of a run need to carry out its decisions: the types of actions and jobs,
// the one way to change the status of a run, and the details for its report.
package action

import (
	"context"
	"time"

	"k8s.io/client-go/tools/events"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Env is what all actions share. Only its methods and the controller write the status of a run.
type Env struct {
	*access.Access
	Engine   engine.Engine
	Events   events.EventRecorder
	Work     *work.Pool
	Renderer *rendering.Renderer
	Points   point.Keeper
	History  *history.Store
}

// Table has the actions and jobs of one feature. The controller joins the tables of all features.
type Table struct {
	Actions map[recovery.Action]Func
	Jobs    map[recovery.Job]Job
}

// Func carries out a decision. It can be repeated with the same result, so it is retried after an
// error.
type Func func(context.Context, recovery.Observation, recovery.Decision) error

// Plain is an action that needs only the observation.
func Plain(do func(context.Context, recovery.Observation) error) Func {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return do(ctx, o)
	}
}

// InOrder is an action that has an effect and then records it.
func InOrder(effect, record Func) Func {
	return func(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
		if err := effect(ctx, o, d); err != nil {
			return err
		}
		return record(ctx, o, d)
	}
}

// Record is an action that only changes the status of the run.
func (e *Env) Record(change func(*v1beta1.RecoveryRun, time.Time)) Func {
	return func(ctx context.Context, o recovery.Observation, _ recovery.Decision) error {
		return e.Update(ctx, o, change)
	}
}

// Job says how a recovery.Job is carried out.
type Job struct {
	// Copies is how often the job has the objects of the run in memory. If it is not 0, the job waits until the
	// controller has that much memory.
	Copies int
	// Run makes one attempt in the background. After an error that is not a Fault, another one follows.
	Run func(context.Context, Attempt) (any, error)
	// Record writes the result into the status of the run. If it is nil, the status only says that the job is Done.
	Record Func
}

// Attempt is the input of one attempt of a job.
type Attempt struct {
	recovery.Observation
	Key work.Key
	// Call is set only for JobCall.
	Call *recovery.Call
	// Previous is the result of the attempt before; nil for the first.
	Previous any
	// Tell reports what the attempt waits for.
	Tell func(work.Progress)
}

// ResultOf returns the result of a job that has ended; an error if this process does not have it.
func ResultOf[T any](e *Env, run *v1beta1.RecoveryRun, job recovery.Job) (T, error) {
	return work.Result[T](e.Work, work.KeyOf(run, job))
}
