package recovery

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Call is a request of a run to a system outside of it: a hub, or a hook of a failover. The run records the call, makes
// attempts in JobCall, and records how it ended. Step and Name identify it. See docs/decisions/run.md.
type Call struct {
	Step v1beta1.CallStep
	Name string
	// Limit is how long the call is tried. If it is 0, the deadline of the phase applies.
	Limit time.Duration

	// One of these is the receiver. Apply is a directory to apply to the management cluster.
	Hub   *v1beta1.Hub
	Hook  *v1beta1.Hook
	Apply string
}

// Answer describes a call that succeeded. It contains no credentials.
type Answer struct{ Message, Warning string }

// String names the call in messages.
func (c Call) String() string {
	if c.Step.OnHub() {
		return fmt.Sprintf("%s on hub %s", c.Step, c.Name)
	}
	return "hook " + c.Name
}

// Record returns the record of the call; nil if it has not begun.
func (c Call) Record(run *v1beta1.RecoveryRun) *v1beta1.CallRecord {
	for i := range run.Status.Calls {
		if record := &run.Status.Calls[i]; record.Step == c.Step && record.Name == c.Name {
			return record
		}
	}
	return nil
}

// OpenCall returns the record of the call that JobCall works on; nil if there is none. A run makes one call at a
// time, but it can leave one open, such as a fence that a user waived.
func OpenCall(run *v1beta1.RecoveryRun) *v1beta1.CallRecord {
	for i, record := range slices.Backward(run.Status.Calls) {
		if record.Outcome == "" {
			return &run.Status.Calls[i]
		}
	}
	return nil
}

// Next returns the next action of the call; nil if it has an outcome. The caller decides what follows from that. A call
// times out only after a failed attempt, so a controller that was down for a long time still makes one.
func (c Call) Next(o Observation) *Decision {
	record := c.Record(o.Run)
	if record == nil {
		return &Decision{Action: RecordCall, Call: &c}
	}
	if record.Outcome != "" {
		return nil
	}
	state, until := o.Jobs[JobCall].State, record.StartedAt.Add(c.Limit)
	late := c.Limit > 0 && !o.Now.Before(until)
	if state == WorkFailed || state == WorkBackoff && late {
		return &Decision{Action: RecordJob, Job: JobCall, Call: &c}
	}
	waiting := c.String() + " to answer"
	if c.Step.OnHub() {
		waiting = fmt.Sprintf("hub %s to %s the cluster", c.Name, strings.ToLower(string(c.Step)))
	}
	d := JobCall.Await(o, waiting)
	d.Call = &c
	if c.Limit > 0 {
		d.Since, d.Until = record.StartedAt.Time, until
	}
	return &d
}

// RecordStart records that the first attempt is about to be made.
func (c Call) RecordStart(run *v1beta1.RecoveryRun, now time.Time) {
	run.Status.Calls = append(run.Status.Calls, v1beta1.CallRecord{Step: c.Step, Name: c.Name, StartedAt: *Micro(now)})
}

// maxCallText limits the texts of a CallRecord.
const maxCallText = 1024

// RecordOutcome ends the call with the state of its last attempt. answer counts only if that succeeded.
func (c Call) RecordOutcome(run *v1beta1.RecoveryRun, last Work, answer Answer) {
	record := c.Record(run)
	switch last.State {
	case WorkReady:
		record.Outcome, record.Message, record.Warning = v1beta1.CallDone, answer.Message, text.Line(answer.Warning, maxCallText)
	case WorkFailed:
		record.Outcome, record.Message = v1beta1.CallRefused, last.Fault.Message
	default:
		record.Outcome, record.Message = v1beta1.CallTimedOut, fmt.Sprintf("timed out after %s: %s", text.Duration(c.Limit), last.Waiting)
	}
	record.Message = text.Line(record.Message, maxCallText)
	run.Status.Waiting = nil
}
