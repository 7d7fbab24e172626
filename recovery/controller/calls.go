package controller

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// callers make the calls of runs.
type callers struct {
	hubs  hub.Caller
	hooks *failover.Caller
}

func newCallers(r *Reconciler, post hook.Poster) callers {
	sender := hook.Sender{Secret: r.Secret, Post: post, Clock: r.Clock}
	target := func(ctx context.Context, o recovery.Observation) (*rest.Config, error) {
		target, err := r.ownedTarget(ctx, o)
		return target.Config, err
	}
	directories := func(run types.UID) (map[string][]template.Source, error) {
		m, err := rendering.Held(r.work, run)
		if err != nil {
			return nil, err
		}
		return m.Rendered.Directories, nil
	}
	return callers{
		hubs:  hub.Caller{Hooks: sender, OwnsRun: r.OwnsRun, Target: target},
		hooks: &failover.Caller{Access: r.Access, Hooks: sender, Clusters: r.Clusters, Directories: directories},
	}
}

func (c callers) call(ctx context.Context, a attempt) (any, error) {
	if a.call.Hub != nil {
		return c.hubs.Call(ctx, a.Observation, *a.call)
	}
	return c.hooks.Call(ctx, a.Observation, *a.call)
}

func (c callers) isolate(ctx context.Context, a attempt) (any, error) {
	return nil, c.hooks.KeepCompromised(ctx, a.Observation)
}

func (r *Reconciler) recordCall(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return r.update(ctx, o, d.Call.RecordStart)
}

// recordOutcome records how a call ended.
func (r *Reconciler) recordOutcome(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	last := o.Jobs[recovery.JobCall]
	answer, err := resultOf[recovery.Answer](r, o.Run, recovery.JobCall)
	if err != nil && last.State == recovery.WorkReady {
		return err
	}
	var record *v1beta1.CallRecord
	err = r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		d.Call.RecordOutcome(run, last, answer)
		record = d.Call.Record(run)
		failover.RecordFencedLate(run, record, now)
	})
	if err == nil && record.Outcome != v1beta1.CallDone {
		r.event(o.Run, v1beta1.ReasonWarning, "%s did not succeed: %s", d.Call, record.Message)
	}
	return err
}

// askUnfenced asks a user to approve that the failover continues without a fence.
func (r *Reconciler) askUnfenced(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	err := r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { failover.RecordAskUnfenced(run, d.Message, now) })
	if err != nil {
		return err
	}
	r.event(o.Run, v1beta1.ReasonUnfenced, "%s", d.Message)
	r.work.Forget(work.KeyOf(o.Run, recovery.JobCall)) // it is tried again while the user decides
	return nil
}
