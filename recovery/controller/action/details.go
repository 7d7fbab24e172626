package action

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Detailed is the result of a job that can have details for the report.
type Detailed interface {
	// Details returns the function that adds them to a report; nil if there are none.
	Details() func(*report.Report)
}

// detailsOf has the job of each phase whose result goes into the report.
var detailsOf = map[v1beta1.Phase]recovery.Job{
	v1beta1.PhasePreflight: recovery.JobPreflight,
	v1beta1.PhaseTeardown:  recovery.JobRecheck,
	v1beta1.PhaseWaves:     recovery.JobApply,
	v1beta1.PhaseVerify:    recovery.JobVerify,
}

// StoreInterim stores the results of background work before the status changes, because they would
// be lost with the process. It reports whether there were any.
func (e *Env) StoreInterim(ctx context.Context, o recovery.Observation) (bool, error) {
	current := recovery.Current(o.Run)
	if current == nil {
		return false, nil
	}
	result, none := ResultOf[Detailed](e, o.Run, detailsOf[current.Name])
	if none != nil || result.Details() == nil {
		return false, nil
	}
	return true, e.History.StoreInterim(ctx, o.Run, func(earlier *report.Report) {
		result.Details()(earlier)
		if m, err := rendering.Held(e.Work, o.Run.UID); err == nil {
			earlier.Notes, earlier.Drilled = m.Notes(), m.Rendered.Drilled
			earlier.Unread = m.Rendered.Unread
		}
	})
}

// LinkReport names the ConfigMap of an interim report in the status of its run.
func LinkReport(run *v1beta1.RecoveryRun) {
	run.Status.ReportRef = &v1beta1.LocalConfigMapReference{Name: recovery.ReportName(run)}
}

// StoreDetails stores the results for an existing cluster. If that keeps failing, the run continues
// without them: the cluster matters more than its report.
func (e *Env) StoreDetails(ctx context.Context, o recovery.Observation) (bool, error) {
	stored, err := e.StoreInterim(ctx, o)
	const timer work.Timer = "details"
	if err != nil && e.Work.Elapsed(o.Run.UID, timer) < recovery.ReportTimeout {
		return false, err
	}
	e.Work.Reset(o.Run.UID, timer)
	if err != nil {
		e.Event(o.Run, v1beta1.ReasonWarning, "the run continues, but its report has no details of each object: %v", err)
		return false, nil
	}
	return stored, nil
}
