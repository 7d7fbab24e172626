// Package destroyer carries out the decisions of package teardown. It suspends the GitOps objects of a cluster, takes
// its last backup, drains it and deletes it.
package destroyer

import (
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/observe"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Destroyer deletes the clusters of runs.
type Destroyer struct {
	*action.Env
	Drainer  Drainer
	Checker  *check.Checker
	Observer *observe.Observer
}

// Table returns all that a run does to delete a cluster, in order.
func (d *Destroyer) Table() action.Table {
	return action.Table{
		Actions: map[recovery.Action]action.Func{
			recovery.SuspendOwners: action.Plain(d.suspendOwners),
			recovery.RecordDelete:  action.Plain(d.recordDelete),
			recovery.Delete:        d.delete,
			recovery.Discard:       d.delete,
			recovery.RecordHeld:    action.Plain(d.recordHeld),
			recovery.ResumeDrained: action.Plain(d.resumeDrained),
			recovery.ResumeOwners:  action.Plain(d.resumeOwners),
		},
		Jobs: map[recovery.Job]action.Job{
			teardown.JobSurvey: {Run: d.survey, Record: action.Plain(d.recordSurvey)},
			teardown.JobBackup: {Run: d.lastBackup, Record: action.Plain(d.recordBackup)},
			teardown.JobDrain:  {Run: d.drain, Record: action.Plain(d.recordDrain)},
		},
	}
}
