package decide

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// registerReadTimeout is how long the Register phase waits for a read. The phase has no deadline and
// cannot be cancelled, so the run would otherwise keep its lock forever.
const registerReadTimeout = 10 * time.Minute

// Unobserved decides if a run cannot read something, usually its cluster. That may or may not exist, so
// nothing is created or deleted because of it. The run can still be ended, or unblock others;
// everything else waits.
func Unobserved(o recovery.Observation, waiting string) recovery.Decision {
	o.Run = Unrecorded(o)
	if d := aroundPhase(o); d != nil && (d.Action != recovery.Fail || !mayArrive(o)) {
		return *d
	}
	if recovery.PhaseOf(o.Run) == v1beta1.PhaseRegister && o.UnobservedFor >= registerReadTimeout {
		return recovery.Failedf(o, v1beta1.ReasonTimedOut,
			"Register waited %s for %s", text.Duration(registerReadTimeout), waiting)
	}
	return recovery.Decision{Action: recovery.Wait, Reason: v1beta1.ReasonRetrying, Waiting: waiting}
}

// mayArrive reports whether a deletion may still be on its way to a cluster that does not answer,
// so that the run must not end. After SilenceTimeout it cannot: no request takes that long.
func mayArrive(o recovery.Observation) bool {
	return o.Cluster.Silent != "" && deletionRecorded(o.Run) && o.UnobservedFor < recovery.SilenceTimeout
}

// deletionRecorded reports whether the current phase deletes a cluster that the run did not create,
// and the run recorded the deletion.
func deletionRecorded(run *v1beta1.RecoveryRun) bool {
	return recovery.Deletes(recovery.PhaseOf(run)) && recovery.DeletionRequested(run)
}
