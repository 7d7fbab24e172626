package work

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Key identifies an entry of a Pool: a job of a run, or a value that the run keeps in memory.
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
	if call := recovery.OpenCall(run); job == recovery.JobCall && call != nil {
		key.Of = string(call.Step) + " " + call.Name
	}
	return key
}
