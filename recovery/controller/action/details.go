package action

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/rebuild"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Detailed is the result of a job that can have details for the report.
type Detailed interface {
	// Details returns the function that adds them to a report; nil if there are none.
	Details() func(*report.Report)
}

// detailsOf has the job of each phase whose result goes into the report.
var detailsOf = map[v1beta1.Phase]recovery.Job{
	v1beta1.PhasePreflight: recovery.JobPreflight,
	v1beta1.PhaseTeardown:  teardown.JobRecheck,
	v1beta1.PhaseWaves:     rebuild.JobApply,
	v1beta1.PhaseVerify:    rebuild.JobVerify,
}

// StoreInterim stores the results of background work before the status changes, because they would
// be lost with the process.
func (e *Env) StoreInterim(ctx context.Context, o recovery.Observation) error {
	current := recovery.Current(o.Run)
	if current == nil {
		return nil
	}
	result, none := ResultOf[Detailed](e, o.Run, detailsOf[current.Name])
	if none != nil || result.Details() == nil {
		return nil
	}
	return e.History.StoreInterim(ctx, o.Run, func(earlier *report.Report) {
		result.Details()(earlier)
		if m, err := rendering.Held(e.Work, o.Run.UID); err == nil {
			earlier.Notes, earlier.Drilled = m.Notes(), m.Rendered.Drilled
			earlier.Unread = m.Rendered.Unread
			earlier.Volumes, earlier.GitOpsSuspended = m.Rendered.Volumes, m.Rendered.Suspended
			// After a restart, the commit may come from a mirror or the cache, so the origin of the preflight stays.
			if current.Name == v1beta1.PhasePreflight || earlier.CommitTime == nil {
				earlier.Origin, earlier.CommitTime = m.Rendered.Origin, new(m.Rendered.CommitTime.UTC())
			}
		}
	})
}

// StoreDetails stores the results of a job, and the backups that it took or restored, if any. If that keeps failing,
// the run continues without them: the cluster matters more than its report.
func (e *Env) StoreDetails(ctx context.Context, o recovery.Observation, backups *data.Record) error {
	err := e.StoreInterim(ctx, o)
	if err == nil && backups != nil {
		err = e.History.StoreInterim(ctx, o.Run, func(r *report.Report) { r.SetData(*backups) })
	}
	const timer work.Timer = "details"
	if err != nil && e.Work.Elapsed(o.Run.UID, timer) < recovery.ReportTimeout {
		return err
	}
	e.Work.Reset(o.Run.UID, timer)
	if err != nil {
		e.Event(o.Run, v1beta1.ReasonWarning, "the run continues, but its report lacks details: %v", err)
	}
	return nil
}
