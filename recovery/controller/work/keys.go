package work

import (
	"strconv"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// Key identifies an entry of a Pool: a job of a run, or a value or timer that the run keeps in memory.
type Key struct {
	Run  types.UID
	What recovery.Job
	// Of tells apart the jobs that a run has more than once.
	Of string
}

// KeyOf returns the key of a job. For a call, it is that of the call that the run makes now, so that the
// answer to one is never taken for that to the next.
func KeyOf(run *v1beta1.RecoveryRun, job recovery.Job) Key {
	key := Key{Run: run.UID, What: job}
	switch job {
	case recovery.JobHook:
		if call := failover.PendingCall(run); call != nil {
			key.Of = call.Name
		}
	case recovery.JobHub:
		key.Of = strconv.Itoa(len(run.Status.Hubs))
	}
	return key
}
