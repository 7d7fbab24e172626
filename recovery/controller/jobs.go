package controller

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// job says how a recovery.Job is carried out.
type job struct {
	// copies is how often the job has the objects of the run in memory. If it is not 0, the job waits until the
	// controller has that much memory.
	copies int
	// run makes one attempt in the background. After an error that is not a Fault, another one follows.
	run func(context.Context, attempt) (any, error)
	// record writes the result into the status of the run.
	record action
}

// attempt is the input of one attempt of a job.
type attempt struct {
	recovery.Observation
	key work.Key
	// call is that of the decision.
	call *recovery.Call
	// previous is the result of the attempt before; nil for the first.
	previous any
	// tell reports what the attempt waits for.
	tell func(work.Progress)
}

// jobTable returns all that a run does in the background, in the order of its phases.
func (r *Reconciler) jobTable() map[recovery.Job]job {
	return map[recovery.Job]job{
		recovery.JobPreflight: {run: r.preflight, record: plain(r.recordPreflight), copies: copiesCompared},
		recovery.JobRender:    {run: r.renderAgain, record: plain(r.recordRender), copies: copiesCompared},
		recovery.JobRecheck:   {run: r.recheck, record: plain(r.recordRecheck), copies: copiesCompared},
		recovery.JobIsolate:   {run: r.callers.isolate, record: r.record(failover.RecordIsolated)},
		recovery.JobSurvey:    {run: r.survey, record: plain(r.recordSurvey)},
		recovery.JobBackup:    {run: r.lastBackup, record: plain(r.recordBackup)},
		recovery.JobDrain:     {run: r.drain, record: plain(r.recordDrain)},
		recovery.JobApply:     {run: r.apply, record: plain(r.recordWaves), copies: copiesHeld},
		recovery.JobVerify:    {run: r.verify, record: plain(r.recordVerification), copies: copiesCompared},
		recovery.JobCall:      {run: r.callers.call, record: r.recordOutcome},
		recovery.JobPoint:     {run: r.storePoint, record: plain(r.recordPoint), copies: copiesCompared},
		recovery.JobArchive:   {run: r.archive, record: plain(r.finish)},
	}
}

// startJob starts an attempt when the controller has memory for it. Until then, the limit of the phase is paused.
func (r *Reconciler) startJob(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	job, key := r.jobs[d.Job], work.KeyOf(o.Run, d.Job)
	switch {
	case job.copies == 0:
	case !r.work.Admit(key, o.Run, r.memoryFor(o.Run, job.copies)):
		return nil // the next observation shows the wait
	case recovery.Unadmitted(o.Run): // the job computes its limits from the status
		return r.update(ctx, o, recovery.RecordAdmitted)
	}
	previous, _ := work.Result[any](r.work, key) // the only error is that there is none
	r.work.Begin(key, client.ObjectKeyFromObject(o.Run), func(ctx context.Context, tell func(work.Progress)) (any, error) {
		return job.run(ctx, attempt{Observation: o, key: key, call: d.Call, previous: previous, tell: tell})
	})
	return nil
}

func (r *Reconciler) recordJob(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	return r.jobs[d.Job].record(ctx, o, d)
}

// resultOf returns the result of a job that has ended; an error if this process does not have it.
func resultOf[T any](r *Reconciler, run *v1beta1.RecoveryRun, job recovery.Job) (T, error) {
	return work.Result[T](r.work, work.KeyOf(run, job))
}
