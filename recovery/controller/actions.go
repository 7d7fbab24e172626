package controller

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

// add gives the controller the actions and jobs of some features.
func (r *Reconciler) add(tables ...action.Table) {
	for _, table := range tables {
		maps.Copy(r.actions, table.Actions)
		maps.Copy(r.jobs, table.Jobs)
	}
	r.observer.Jobs = slices.Collect(maps.Keys(r.jobs))
}

// ownTable returns what every run does, whatever its phases are.
func (r *Reconciler) ownTable() action.Table {
	return action.Table{
		Actions: map[recovery.Action]action.Func{
			// Start.
			recovery.RememberRequest: action.Plain(r.History.RememberRequest),
			recovery.AddFinalizer:    r.setFinalizer,
			recovery.TakeLock:        action.Plain(r.locks.Take),
			recovery.AssignShard:     action.Plain(r.assignShard),
			recovery.Start:           action.Plain(r.start),
			recovery.Claim:           action.Plain(r.takeOver),

			// Continue.
			recovery.TakeApproval: r.takeApproval,
			recovery.TakeSlot:     r.budgets.TakeSlot,
			recovery.EndWait:      r.Record(recovery.RecordAdmitted),
			recovery.StartJob:     r.startJob,
			recovery.RecordJob:    r.recordJob,
			recovery.Advance:      r.advance,

			// End.
			recovery.Fail:            r.fail,
			recovery.CleanUp:         action.Plain(r.cleanUp),
			recovery.MarkLate:        r.markLate,
			recovery.StoreReport:     action.Plain(r.History.StoreFinal),
			recovery.Finish:          action.Plain(r.finish),
			recovery.InformPlan:      action.Plain(r.History.InformPlan),
			recovery.ReleaseLock:     action.Plain(r.locks.Release),
			recovery.RemoveFinalizer: r.setFinalizer,
		},
		Jobs: map[recovery.Job]action.Job{
			recovery.JobPoint:   {Run: r.storePoint, Record: action.Plain(r.recordPoint), Copies: action.CopiesCompared},
			recovery.JobArchive: {Run: r.archive, Record: action.Plain(r.finish)},
		},
	}
}

func (r *Reconciler) act(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	do := r.actions[d.Action]
	if do == nil {
		return fmt.Errorf("unknown action %s", d.Action)
	}
	return do(ctx, o, d)
}

// startJob starts an attempt when the controller has memory for it. Until then, the limit of the phase is paused.
func (r *Reconciler) startJob(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	job, key := r.jobs[d.Job], work.KeyOf(o.Run, d.Job)
	switch {
	case job.Copies == 0:
	case !r.Work.Admit(key, o.Run, r.MemoryFor(o.Run, job.Copies)):
		return nil // the next observation shows the wait
	case recovery.Unadmitted(o.Run): // the job computes its limits from the status
		return r.Update(ctx, o, recovery.RecordAdmitted)
	}
	previous, _ := work.Result[any](r.Work, key) // the only error is that there is none
	r.Work.Begin(key, client.ObjectKeyFromObject(o.Run), func(ctx context.Context, tell func(work.Progress)) (any, error) {
		return job.Run(ctx, action.Attempt{Observation: o, Key: key, Call: d.Call, Previous: previous, Tell: tell})
	})
	return nil
}

func (r *Reconciler) recordJob(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	if record := r.jobs[d.Job].Record; record != nil {
		return record(ctx, o, d)
	}
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { d.Job.RecordDone(run, "", now) })
}
