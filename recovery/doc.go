// Package recovery defines what a run is: its phases and time limits, what is observed of it, the
// actions that it can take, and how its status records them.
//
// The loop in recovery/controller observes the run and its clusters, calls decide.Next, carries out
// one action and records the result. decide.Next is a pure function, so table tests can reach every
// state. A process may crash between any two steps: the next one observes the same state and decides
// the same.
//
//	Rebuild   Preflight → [Approval] → [Teardown] → Provision → Bootstrap → [Secrets] → Waves → Verify
//	Teardown  Preflight → [Approval] → [Teardown]
//	Drill     Preflight → Provision → Bootstrap → [Secrets] → Waves → Verify → Cleanup
//	Failover  Preflight → [Approval] → Fence → Provision → … → Verify → [Switch] → Commit
//
// A failover to an existing standby goes from Fence to Verify.
//
// A failure ends a run, but a drill first deletes what it created. The cluster of a failed rebuild
// is kept for inspection until the next rebuild.
package recovery

import (
	"fmt"
)

// Fault is an error that a retry cannot fix: bad input, a refusal, or a cluster that does not
// become healthy. Actions with other errors are retried.
type Fault struct {
	// Reason is one CamelCase word.
	Reason string
	// Cause narrows the reason down. It is usually empty.
	Cause string
	// Message is one sentence: what, where, what next.
	Message string
	// Remedy lists what to do before the next run, for refloat why. It is empty if the message says that itself.
	Remedy []string
}

func (f *Fault) Error() string { return f.Message }

// Faultf returns a Fault.
func Faultf(reason, format string, args ...any) *Fault {
	return &Fault{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// WithRemedy returns a copy of the Fault with a remedy. A command in it has to name its namespace.
func (f Fault) WithRemedy(steps ...string) *Fault {
	f.Remedy = steps
	return &f
}
