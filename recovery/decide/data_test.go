package decide

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

func withData(o *recovery.Observation) {
	recovery.OutgoingPlanInStatus(o.Run).Data = &v1beta1.DataPolicy{}
}

// untilDeletion returns the actions up to the deletion of the cluster, if all work succeeds.
func untilDeletion(o recovery.Observation, survey drain.Survey) (actions []recovery.Action) {
	for range 10 {
		d := Next(o)
		action := step(d)
		actions = append(actions, action)
		switch action {
		case starts(teardown.JobSurvey), starts(teardown.JobBackup), starts(teardown.JobDrain):
			o.Jobs[d.Job] = recovery.Work{State: recovery.WorkReady}
		case records(teardown.JobSurvey):
			teardown.RecordSurvey(o.Run, teardown.Surveyed{Survey: survey}, o.Now)
		case records(teardown.JobBackup):
			teardown.RecordBackup(o.Run, &v1beta1.DataRecord{}, o.Now)
		case records(teardown.JobDrain):
			teardown.RecordDrain(o.Run, drain.Outcome{Complete: true}, o.Now)
		default:
			return actions
		}
	}
	return actions
}

func TestBackupComesBeforeTheDrain(t *testing.T) {
	type actions = []recovery.Action
	survey, backUp := actions{starts(teardown.JobSurvey), records(teardown.JobSurvey)}, actions{starts(teardown.JobBackup), records(teardown.JobBackup)}
	release, end := actions{starts(teardown.JobDrain), records(teardown.JobDrain)}, actions{recovery.RecordDelete}
	all, noBackup := slices.Concat(survey, backUp, release, end), slices.Concat(survey, release, end)
	undrained := func(o *recovery.Observation) { o.Run.Status.Deletion.Drain = nil }
	ungraceful := func(o *recovery.Observation) { o.Run.Spec.Expect.State = v1beta1.ExpectUnreachable }
	for name, test := range map[string]struct {
		o      recovery.Observation
		needed bool
		want   actions
	}{
		"teardown":           {in(tearingDown, v1beta1.PhaseTeardown, known, withData), true, all},
		"rebuild":            {in(rebuilding, v1beta1.PhaseTeardown, known, withData), true, all},
		"nothing to release": {in(tearingDown, v1beta1.PhaseTeardown, known, withData), false, all},
		"without spec.data":  {in(tearingDown, v1beta1.PhaseTeardown, known), true, noBackup},
		"drill":              {in(drilling, v1beta1.PhaseCleanup, undrained, withData), true, noBackup},
		"ungraceful":         {in(rebuilding, v1beta1.PhaseTeardown, known, withData, ungraceful), true, end},
	} {
		if got := untilDeletion(test.o, drain.Survey{Needed: test.needed}); !slices.Equal(got, test.want) {
			t.Errorf("%s: decided %v, want %v", name, got, test.want)
		}
	}
}

func TestNothingGoesBeforeTheBackup(t *testing.T) {
	running := work(recovery.Work{State: recovery.WorkRunning})
	for name, test := range map[string]struct {
		changes []change
		want    recovery.Action
	}{
		"under way":                 {[]change{running}, recovery.Wait},
		"retried":                   {[]change{work(recovery.Work{State: recovery.WorkBackoff})}, recovery.Wait},
		"longer than a drain takes": {[]change{running, at(time.Hour)}, recovery.Wait},
		"late":                      {[]change{running, at(2 * time.Hour)}, recovery.Fail},
		"held meanwhile":            {[]change{hold(t0.Add(time.Hour))}, recovery.Fail},
		"another process":           {[]change{materials(recovery.Work{})}, starts(recovery.JobRender)},
	} {
		o := in(tearingDown, v1beta1.PhaseTeardown, append(test.changes, withData, drained(func(*v1beta1.DrainRecord) {}))...)
		if d := Next(o); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}

func TestFailedBackupKeepsTheCluster(t *testing.T) {
	failed := work(recovery.Work{State: recovery.WorkFailed, Fault: &recovery.Fault{Reason: v1beta1.ReasonNotBackedUp, Message: "the bucket is full"}})
	o := in(rebuilding, v1beta1.PhaseTeardown, withData, drained(func(*v1beta1.DrainRecord) {}), failed)
	d := Next(o)
	if d.Action != recovery.Fail || d.Failure.Reason != v1beta1.ReasonNotBackedUp {
		t.Fatalf("decided %+v", d)
	}
	recovery.RecordFailure(o.Run, *d.Failure, o.Now)
	o.Jobs = rendered()
	if d := Next(o); d.Action != recovery.ResumeDrained {
		t.Fatalf("after the failure: decided %+v", d)
	}
	teardown.RecordBackup(o.Run, &v1beta1.DataRecord{}, o.Now)
	teardown.RecordResumed(o.Run, nil, o.Now)
	if data := o.Run.Status.Data; data != nil { // it is no longer the last one when the writers run again
		t.Errorf("the run still has the backup %+v", data)
	}
	if d := Next(o); d.Action != recovery.StoreReport {
		t.Errorf("after the restart of the writers: decided %+v", d)
	}
}

func TestRecoveryPointObjective(t *testing.T) {
	minutes := func(n int) *v1beta1.Duration { return &v1beta1.Duration{Duration: time.Duration(n) * time.Minute} }
	lost := func(loss *v1beta1.Duration) *v1beta1.DataRecord {
		return &v1beta1.DataRecord{Restored: true, LostWrites: (*metav1.Duration)(loss)}
	}
	point := v1beta1.Objective{LostWrites: minutes(5)}
	both := func(n int) v1beta1.Objective {
		return v1beta1.Objective{LostWrites: minutes(5), RecoveryTime: minutes(n)}
	}
	for name, test := range map[string]struct {
		objective    v1beta1.Objective
		data         *v1beta1.DataRecord
		reason, says string // empty if there is no condition
	}{
		"met":              {point, lost(minutes(5)), v1beta1.ReasonSucceeded, "lost the writes of 5m, the objective is 5m"},
		"missed":           {point, lost(minutes(6)), v1beta1.ReasonDataTooOld, "lost the writes of 6m, the objective is 5m"},
		"unknown":          {point, lost(nil), v1beta1.ReasonDataTooOld, "not measured"},
		"no record":        {point, nil, v1beta1.ReasonDataTooOld, "not measured"},
		"nothing restored": {point, &v1beta1.DataRecord{}, "", ""},
		"no objective":     {v1beta1.Objective{}, lost(minutes(6)), "", ""},
		"only in time":     {both(20), lost(minutes(6)), v1beta1.ReasonDataTooOld, "recovered in 10m, the objective is 20m; lost the writes of 6m"},
		"only late":        {both(1), lost(minutes(0)), v1beta1.ReasonTooLate, "the objective is 1m; lost the writes of"},
	} {
		run := in(rebuilding, v1beta1.PhaseVerify).Run
		run.Status.Pinned.Plan.Objective, run.Status.Data = test.objective, test.data
		recovery.RecordVerified(run, "1 of 1 objects match", t0.Add(10*time.Minute))
		got := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionObjectiveMet)
		if got == nil {
			got = &metav1.Condition{}
		}
		if got.Reason != test.reason || (got.Status == metav1.ConditionTrue) != (test.reason == v1beta1.ReasonSucceeded) || !strings.Contains(got.Message, test.says) {
			t.Errorf("%s: %+v, want %s with %q", name, got, test.reason, test.says)
		}
	}
}
