package recovery

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Job names work that a run does in the background, because it can take long. A job is lost with its process
// and then started again, so it must be safe to repeat. See docs/decisions/run.md.
type Job string

// The jobs that all features share. A feature declares its own ones beside its decisions.
const (
	// JobPreflight makes the checks before anything changes.
	JobPreflight Job = "Preflight"
	// JobRender renders the pinned commit again after a restart. It is ready while the manifests are in memory.
	JobRender Job = "Render"
	// JobCall makes one attempt of a Call.
	JobCall Job = "Call"
	// JobPoint stores the recovery point of a verified run.
	JobPoint Job = "RecoveryPointStored"
	// JobArchive writes the final report to the store. The run finishes when that is recorded.
	JobArchive Job = "Archive"
)

// Start returns the decision to start the job.
func (job Job) Start() Decision { return Decision{Action: StartJob, Job: job} }

// Done reports whether the run has the condition with the name of the job, which says how the job ended.
func (job Job) Done(run *v1beta1.RecoveryRun) bool {
	return run.Condition(string(job)) != nil
}

// RecordDone sets that condition. The controller calls it for a job that records no result of its own.
func (job Job) RecordDone(run *v1beta1.RecoveryRun, message string, now time.Time) {
	SetCondition(run, now, string(job), metav1.ConditionTrue, v1beta1.ReasonSucceeded, message)
}

// Await returns the next step of the job: start it, wait for it, record its result, or fail the run with its
// Fault. what completes the sentence "waiting for …".
func (job Job) Await(o Observation, what string) Decision {
	work := o.Jobs[job]
	switch work.State {
	case WorkRunning:
		d := Decision{Action: Wait, Reason: work.Reason, Waiting: what, Since: work.Since, Until: work.Until}
		if work.Waiting != "" {
			d.Waiting = work.Waiting
		} else if work.LastError != "" { // an attempt can take longer than the pause before it, and must not hide the cause
			d.Waiting += "; the last attempt failed: " + work.LastError
		}
		return d
	case WorkBackoff:
		return Decision{
			Action:  Wait,
			Reason:  v1beta1.ReasonRetrying,
			Waiting: what + ", retrying: " + work.Waiting,
			Again:   max(work.RetryAt.Sub(o.Now), time.Millisecond),
		}
	case WorkFailed:
		return Failed(o, work.Fault)
	case WorkReady:
		return Decision{Action: RecordJob, Job: job}
	}
	return job.Start()
}

// WorkState is the state of background work.
type WorkState string

const (
	// WorkNone has not started in this process.
	WorkNone WorkState = ""
	// WorkRunning is under way.
	WorkRunning WorkState = "Running"
	// WorkReady succeeded. The result is in memory.
	WorkReady WorkState = "Ready"
	// WorkFailed ended with a Fault.
	WorkFailed WorkState = "Failed"
	// WorkBackoff ended with an error that may pass. It starts again at RetryAt.
	WorkBackoff WorkState = "Backoff"
)

// Work is the state of a job in this process.
type Work struct {
	State WorkState
	// Fault is why the work failed.
	Fault *Fault
	// Activity, with WorkBackoff, has only Waiting, which is why the work will start again.
	Activity
	RetryAt time.Time
	// LastError, with WorkRunning, is why the attempt before this one failed.
	LastError string
}

// Activity is what running work reports about itself.
type Activity struct {
	// Progress counts objects. It is zero for work that has none.
	Progress v1beta1.Progress
	// Waiting is what the work waits for, from Since until Until; empty for nothing in particular. Reason classifies the wait.
	Waiting, Reason string
	Since, Until    time.Time
}
