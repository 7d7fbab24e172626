// Package rebuilder carries out the decisions of package rebuild. It creates a cluster, writes its Secrets, applies the
// workloads, restores the data and verifies the result.
package rebuilder

import (
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/rebuild"
)

// Rebuilder creates the clusters of runs, and fills and verifies them.
type Rebuilder struct {
	*action.Env
	Checker *check.Checker
}

// Table returns all that a run does for its new cluster, in order.
func (r *Rebuilder) Table() action.Table {
	return action.Table{
		Actions: map[recovery.Action]action.Func{
			recovery.Create:                action.Plain(r.create),
			recovery.PinTarget:             action.Plain(r.pinFoundTarget),
			recovery.PinSystem:             action.Plain(r.pinSystem),
			recovery.WriteBootstrapSecrets: action.Plain(r.writeBootstrapSecrets),
			recovery.MarkApplied:           action.Plain(r.markApplied),
		},
		Jobs: map[recovery.Job]action.Job{
			rebuild.JobApply:    {Run: r.apply, Record: action.Plain(r.recordWaves), Copies: action.CopiesHeld},
			rebuild.JobVerify:   {Run: r.verify, Record: action.Plain(r.recordVerification), Copies: action.CopiesCompared},
			rebuild.JobAsBefore: {Run: r.compareWithOld, Record: action.Plain(r.recordRecount), Copies: action.CopiesCompared},
		},
	}
}
