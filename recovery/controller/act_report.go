package controller

import (
	"cmp"
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/report"
)

// detailsOf has the job of each phase whose result goes into the report.
var detailsOf = map[v1beta1.Phase]recovery.Job{
	v1beta1.PhasePreflight: recovery.JobPreflight,
	v1beta1.PhaseTeardown:  recovery.JobRecheck,
	v1beta1.PhaseWaves:     recovery.JobApply,
	v1beta1.PhaseVerify:    recovery.JobVerify,
}

// storeInterim stores the results of background work before the status changes, because they would
// be lost with the process. It reports whether there were any.
func (r *Reconciler) storeInterim(ctx context.Context, o recovery.Observation) (bool, error) {
	current := recovery.Current(o.Run)
	if current == nil {
		return false, nil
	}
	key := work.KeyOf(o.Run, detailsOf[current.Name])
	objects, noObjects := work.Result[[]report.Object](r.work, key)
	compared, noVerdict := work.Result[*comparison](r.work, key)
	found, noFindings := work.Result[*check.Result](r.work, key)
	previewed := noFindings == nil && found != nil && found.Loss != (gates.LossFound{})
	exposed := found.Exposed()
	if noObjects != nil && noVerdict != nil && !previewed && len(found.Drilled()) == 0 && exposed == nil {
		return false, nil
	}
	return true, r.history.StoreInterim(ctx, o.Run, func(earlier *report.Report) {
		if noObjects == nil {
			earlier.Waves = report.WavesOf(objects)
		}
		if noVerdict == nil {
			earlier.Verification = compared.verification
		}
		if m, err := rendering.Held(r.work, o.Run.UID); err == nil {
			earlier.Notes, earlier.Drilled = m.Notes(), m.Rendered.Drilled
			earlier.Unread = m.Rendered.Unread
		}
		earlier.Exposure = cmp.Or(exposed, earlier.Exposure)
		if previewed {
			earlier.Loss = found.Loss.Preview
		}
	})
}

// linkReport names the ConfigMap of an interim report in the status of its run.
func linkReport(run *v1beta1.RecoveryRun) {
	run.Status.ReportRef = &v1beta1.LocalConfigMapReference{Name: recovery.ReportName(run)}
}

// storeDetails stores the results for an existing cluster. If that keeps failing, the run continues
// without them: the cluster matters more than its report.
func (r *Reconciler) storeDetails(ctx context.Context, o recovery.Observation) (bool, error) {
	stored, err := r.storeInterim(ctx, o)
	const timer work.Timer = "details"
	if err != nil && r.work.Elapsed(o.Run.UID, timer) < recovery.ReportTimeout {
		return false, err
	}
	r.work.Reset(o.Run.UID, timer)
	if err != nil {
		r.event(o.Run, v1beta1.ReasonWarning, "the run continues, but its report has no details of each object: %v", err)
		return false, nil
	}
	return stored, nil
}

// archiveTimeout is how long a run keeps its lock to write its report to the store.
const archiveTimeout = 20 * time.Second

// archived is the result of the one attempt to write a report to the store.
type archived struct{ err error }

func (r *Reconciler) archive(ctx context.Context, a attempt) (any, error) {
	run := a.Run
	bounded, cancel := context.WithTimeout(ctx, archiveTimeout)
	defer cancel()
	err := work.Safely(bounded, func() error { return r.history.Archive(bounded, run) })
	// These runs can let writes go on, and store no verified point for the plan that has the last backup.
	if s := run.Status; s.Target != nil && run.Spec.Operation != v1beta1.OperationDrill && (s.Failure != nil || recovery.FailsOver(run)) {
		r.points.StoreData(bounded, run)
	}
	return archived{err}, ctx.Err()
}
