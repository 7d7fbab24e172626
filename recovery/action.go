package recovery

import (
	"cmp"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Action is the next thing to do. Each has one effect on the API.
type Action string

// The actions of a run.
const (
	// Wait changes nothing. Decision.Waiting is what the run waits for.
	Wait Action = "Wait"
	// Rest means that this process has nothing more to do for the run.
	Rest Action = "Rest"

	// RememberRequest stores the run in the record of its cluster, so that it is not carried out a second
	// time.
	RememberRequest Action = "RememberRequest"
	AddFinalizer    Action = "AddFinalizer"
	RemoveFinalizer Action = "RemoveFinalizer"
	TakeLock        Action = "TakeLock"
	ReleaseLock     Action = "ReleaseLock"
	// AssignShard gives the run the shard of its plan.
	AssignShard Action = "AssignShard"
	// Start copies the plan into the run and enters Preflight.
	Start Action = "Start"
	// Claim raises the epoch, so that an older process stops.
	Claim Action = "Claim"
	// TakeApproval records the approval that counts and enters the next phase.
	TakeApproval Action = "TakeApproval"
	// StartJob starts an attempt of Decision.Job in the background. RecordJob writes its result into the status.
	StartJob  Action = "StartJob"
	RecordJob Action = "RecordJob"
	// RecordCall records Decision.Call before its first attempt.
	RecordCall Action = "RecordCall"
	// ResumeDrained restarts what a drain stopped in a cluster that is not deleted after all.
	ResumeDrained Action = "ResumeDrained"
	// SuspendOwners suspends the Flux and Argo CD objects that would recreate the cluster.
	// ResumeOwners resumes them at the end of the run, if the cluster exists.
	SuspendOwners Action = "SuspendOwners"
	ResumeOwners  Action = "ResumeOwners"
	// RecordHeld stores the external resources of a deleted cluster that was not drained.
	RecordHeld Action = "RecordHeld"
	// TakeSlot takes a slot of a budget. EndWait records that the run no longer waits for one.
	TakeSlot Action = "TakeSlot"
	EndWait  Action = "EndWait"
	// RecordDelete records the deletion before it is sent.
	RecordDelete Action = "RecordDelete"
	// Delete sends the deletion of the Cluster.
	Delete Action = "Delete"
	// Discard deletes the objects of a cluster whose Cluster object does not exist.
	Discard Action = "Discard"
	// Create creates the cluster's objects and pins the UID.
	Create Action = "Create"
	// PinTarget pins the UID of a Cluster that was created just before a crash.
	PinTarget Action = "PinTarget"
	// PinSystem pins the UID of the new cluster's kube-system namespace.
	PinSystem Action = "PinSystem"
	// WriteBootstrapSecrets writes the bootstrap Secrets and enters the next phase.
	WriteBootstrapSecrets Action = "WriteBootstrapSecrets"
	// RaiseEpoch gives the active-cluster record its next epoch before the run touches the active cluster.
	RaiseEpoch Action = "RaiseEpoch"
	// AskUnfenced records that the fence failed, and asks a user to let the run continue without it.
	AskUnfenced Action = "AskUnfenced"
	// CommitActive makes the new cluster the active one.
	CommitActive Action = "CommitActive"
	// MarkApplied sets the condition on the Cluster.
	MarkApplied Action = "MarkApplied"
	// Advance ends the phase and enters the next, if there is one.
	Advance Action = "Advance"
	// Fail records why the run cannot succeed.
	Fail Action = "Fail"
	// CleanUp enters the Keep or Cleanup phase of a failed drill.
	CleanUp Action = "CleanUp"
	// MarkLate records that the deletion of a drill's cluster takes too long. The deletion
	// continues.
	MarkLate Action = "MarkLate"
	// StoreReport stores the final report in its ConfigMap.
	StoreReport Action = "StoreReport"
	// Finish records the result.
	Finish Action = "Finish"
	// InformPlan writes the result into the plan's status.
	InformPlan Action = "InformPlan"
)

// Decision is one action and its parameters.
type Decision struct {
	Action Action
	// Job is set with StartJob and RecordJob.
	Job Job
	// Message is the result of the phase that an Advance ends, or the text of MarkLate or AskUnfenced.
	Message string
	// Waiting, with Wait, completes the sentence "waiting for …". Since and Until are zero if the
	// times of the phase apply.
	Waiting      string
	Since, Until time.Time
	// Reason and Holder, with Wait, are Reason and Run of v1beta1.Waiting.
	Reason, Holder string
	// Again, with Wait, is when to check again without an event. It is 0 if a watch reports every
	// change or the deadline is enough.
	Again time.Duration
	// Approval is set with TakeApproval.
	Approval *v1beta1.RunApproval
	// Budget, with TakeSlot, has the status as counted.
	Budget *v1beta1.TeardownBudget
	// Call is set with RecordCall and with the steps of JobCall.
	Call *Call
	// Failure is set with Fail.
	Failure *v1beta1.Failure
}

// Step names the action and its job, such as "StartJob Apply".
func (d Decision) Step() string { return strings.TrimSpace(string(d.Action) + " " + string(d.Job)) }

// LookAgain is how often to check what no watch reports: answers of workload clusters, and objects
// of kinds that only the plan knows.
const LookAgain = time.Second

// Failed returns the decision to fail the run.
func Failed(o Observation, fault *Fault) Decision {
	phase := cmp.Or(PhaseOf(o.Run), v1beta1.PhasePreflight)
	failure := &v1beta1.Failure{Phase: phase, Reason: fault.Reason, Cause: fault.Cause, Message: fault.Message, Remedy: fault.Remedy}
	return Decision{Action: Fail, Failure: failure}
}

// Failedf is like Failed, with the arguments of Faultf.
func Failedf(o Observation, reason, format string, args ...any) Decision {
	return Failed(o, Faultf(reason, format, args...))
}

// AwaitedFor limits how long a broken schedule or policy keeps a finished run from being deleted.
const AwaitedFor = time.Hour

// LookInQueue is how often a run that has not started checks what no watch reports.
const LookInQueue = time.Minute
