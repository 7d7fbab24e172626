package controller

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/record"
)

// callers make the calls of runs.
type callers struct {
	*action.Env
	hubs  hub.Caller
	hooks *failover.Caller
}

func newCallers(r *action.Env, post hook.Poster) callers {
	sender := hook.Sender{Secret: r.Secret, Post: post, Clock: r.Clock}
	target := func(ctx context.Context, o recovery.Observation) (*rest.Config, error) {
		target, err := r.OwnedTarget(ctx, o)
		return target.Config, err
	}
	directories := func(run types.UID) (map[string][]template.Source, error) {
		m, err := rendering.Held(r.Work, run)
		if err != nil {
			return nil, err
		}
		return m.Rendered.Directories, nil
	}
	return callers{
		Env:   r,
		hubs:  hub.Caller{Hooks: sender, OwnsRun: r.OwnsRun, Target: target},
		hooks: &failover.Caller{Access: r.Access, Hooks: sender, Clusters: r.Clusters, Target: target, Directories: directories},
	}
}

// table returns the calls of hubs and hooks, and the steps of a failover between them.
func (c callers) table(active *record.Records) action.Table {
	return action.Table{
		Actions: map[recovery.Action]action.Func{
			recovery.RecordCall:   c.recordCall,
			recovery.RaiseEpoch:   action.InOrder(action.Plain(active.Begin), c.Record(failover.RecordStarted)),
			recovery.AskUnfenced:  c.askUnfenced,
			recovery.CommitActive: action.InOrder(action.Plain(active.Commit), c.Record(failover.RecordCommitted)),
		},
		Jobs: map[recovery.Job]action.Job{
			failover.JobIsolate: {Run: c.isolate, Record: c.Record(failover.RecordIsolated)},
			recovery.JobCall:    {Run: c.call, Record: c.recordOutcome},
		},
	}
}

func (c callers) call(ctx context.Context, a action.Attempt) (any, error) {
	if a.Call.Hub != nil {
		return c.hubs.Call(ctx, a.Observation, *a.Call)
	}
	return c.hooks.Call(ctx, a.Observation, *a.Call)
}

func (c callers) isolate(ctx context.Context, a action.Attempt) (any, error) {
	return nil, c.hooks.KeepCompromised(ctx, a.Observation)
}

func (c callers) recordCall(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return c.Update(ctx, o, d.Call.RecordStart)
}

// recordOutcome records how a call ended.
func (c callers) recordOutcome(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	last := o.Jobs[recovery.JobCall]
	answer, err := action.ResultOf[recovery.Answer](c.Env, o.Run, recovery.JobCall)
	if err != nil && last.State == recovery.WorkReady {
		return err
	}
	var record *v1beta1.CallRecord
	err = c.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		d.Call.RecordOutcome(run, last, answer)
		record = d.Call.Record(run)
		failover.RecordFencedLate(run, record, now)
	})
	if err == nil && record.Outcome != v1beta1.CallDone {
		c.Event(o.Run, v1beta1.ReasonWarning, "%s did not succeed: %s", d.Call, record.Message)
	}
	return err
}

// askUnfenced asks a user to approve that the failover continues without a fence.
func (c callers) askUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	err := c.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordAskUnfenced(run, d.Message, now) })
	if err != nil {
		return err
	}
	c.Event(o.Run, v1beta1.ReasonUnfenced, "%s", d.Message)
	c.Work.Forget(work.KeyOf(o.Run, recovery.JobCall)) // it is tried again while the user decides
	return nil
}
