package recovery_test

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestCallNext(t *testing.T) {
	start := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		limit, age time.Duration
		attempt    recovery.WorkState
		want       recovery.Action
		outcome    v1beta1.CallOutcome
	}{
		"the first attempt":        {want: recovery.StartJob},
		"it is under way":          {attempt: recovery.WorkRunning, want: recovery.Wait},
		"it succeeded":             {attempt: recovery.WorkReady, want: recovery.RecordJob, outcome: v1beta1.CallDone},
		"it was refused":           {attempt: recovery.WorkFailed, want: recovery.RecordJob, outcome: v1beta1.CallRefused},
		"an error within a limit":  {limit: time.Minute, attempt: recovery.WorkBackoff, want: recovery.Wait},
		"an error after the limit": {limit: time.Minute, age: time.Minute, attempt: recovery.WorkBackoff, want: recovery.RecordJob, outcome: v1beta1.CallTimedOut},
		"an error without a limit": {age: time.Hour, attempt: recovery.WorkBackoff, want: recovery.Wait},
		"the controller was down":  {limit: time.Minute, age: time.Hour, want: recovery.StartJob},
	} {
		call := recovery.Call{Step: v1beta1.CallDetach, Name: "hub", Limit: test.limit}
		attempt := recovery.Work{State: test.attempt, Fault: recovery.Faultf(v1beta1.ReasonHubRefused, "no")}
		o := recovery.Observation{Now: start.Add(test.age), Run: &v1beta1.RecoveryRun{}, Jobs: map[recovery.Job]recovery.Work{recovery.JobCall: attempt}}
		if d := call.Next(o); d.Action != recovery.RecordCall {
			t.Errorf("%s: %s before the call is recorded", name, d.Action)
		}
		call.RecordStart(o.Run, start)
		if d := call.Next(o); d.Action != test.want {
			t.Errorf("%s: %s, want %s", name, d.Action, test.want)
		}
		if test.outcome == "" {
			continue
		}
		call.RecordOutcome(o.Run, attempt, recovery.Answer{})
		if record := call.Record(o.Run); record.Outcome != test.outcome || call.Next(o) != nil {
			t.Errorf("%s: %+v, then %+v; want %s and nothing more", name, record, call.Next(o), test.outcome)
		}
	}
}

// TestOpenCall checks that the answer to a later call is not taken for that to one that was left open.
func TestOpenCall(t *testing.T) {
	run := &v1beta1.RecoveryRun{}
	run.Status.Calls = []v1beta1.CallRecord{{Step: v1beta1.CallDetach}, {Step: v1beta1.CallFence}}
	for _, want := range []v1beta1.CallStep{v1beta1.CallFence, v1beta1.CallDetach} {
		open := recovery.OpenCall(run)
		if open.Step != want {
			t.Errorf("%s is open, want %s", open.Step, want)
		}
		open.Outcome = v1beta1.CallDone
	}
	if open := recovery.OpenCall(run); open != nil {
		t.Errorf("%+v is still open", open)
	}
}
