package notifications

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

func checked(status metav1.ConditionStatus, message string, runs ...v1beta1.LastRun) Objects {
	plan := v1beta1.RecoveryPlan{ObjectMeta: named("dev")}
	plan.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: status, Message: message}}
	plan.Status.Check, plan.Status.LastRuns = &v1beta1.CheckStatus{CheckedAt: new(metav1.NewTime(now.Add(-time.Hour)))}, runs
	return Objects{Plans: []v1beta1.RecoveryPlan{plan}}
}

func TestEndSaysWhatHappened(t *testing.T) {
	blocked := checked(metav1.ConditionFalse, "no key")
	rebuilt := v1beta1.LastRun{Name: "r2", Proves: true, FinishedAt: metav1.NewTime(now)}
	byGrace := func(r *v1beta1.RecoveryRun) { r.Status.Approval.ApprovedBy = "grace" }
	rejected := func(r *v1beta1.RecoveryRun) {
		r.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseApproval, Reason: "Rejected", Message: "grace rejected the run"}
	}
	failedOver := checked(metav1.ConditionFalse, "no key")
	failedOver.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: "us"}
	for want, test := range map[string]struct{ before, after Objects }{
		"The plan has failed over to plan us.": {blocked, failedOver},
		"grace approved run r1.":               {run(asks), run(asks, approved, byGrace)},
		"grace rejected the run. Run r1 was refused in phase Approval (Rejected).":                    {run(asks), run(asks, rejected)},
		"The request of 2026-11-30 18:49 UTC no longer needs an answer.":                              {run(asks), Objects{}},
		"The cluster has been up since 2026-11-30 18:30 UTC.":                                         {run(readyIn(0)), run(readyIn(0), tooSlow)},
		"The cluster can be rebuilt again.":                                                           {blocked, checked(metav1.ConditionTrue, "")},
		"It is unknown whether the cluster can be rebuilt: Git is silent":                             {blocked, checked(metav1.ConditionUnknown, "Git is silent")},
		"It is unknown whether the cluster can be rebuilt: run r2 has succeeded since its last check": {blocked, checked(metav1.ConditionFalse, "no key", rebuilt)},
		"The plan no longer exists.":                                                                  {blocked, Objects{}},
	} {
		n := &v1beta1.Notifier{}
		open, _ := find(t, n.Spec, test.before, now)
		Record(&n.Status, open, open, now)
		current, _ := find(t, n.Spec, test.after, now)
		ends := Decide(n, current, now).Send
		if len(ends) != 1 {
			t.Fatalf("%s: the ends are %+v", want, ends)
		}
		read := func(string) *v1beta1.RecoveryRun { return &test.after.Runs[0] }
		if got := Complete(ends[0], test.after, read, now).Message; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestOneWordForARun compares the title of a notification with refloat why and with the column of refloat get runs.
func TestOneWordForARun(t *testing.T) {
	for reason, want := range map[string][2]string{"WouldLose": {"Refused", "was refused"}, "TimedOut": {"Failed", "failed"}} {
		r := &run(failed(reason)).Runs[0]
		recovery.RecordFinish(r, now)
		explained, title := why.Explain(r, now, "").State, OfRun(r, now)[0].Title
		if string(explained) != want[0] || string(r.Status.Phase) != want[0] || title != "The rebuild of plan fleet/dev "+want[1] {
			t.Errorf("%s: why says %s, get runs %s, and the notification %q", reason, explained, r.Status.Phase, title)
		}
	}
}

func TestLink(t *testing.T) {
	const page = "https://refloat.example.com/"
	for want, o := range map[string]Objects{
		page + "runs/fleet/r1":    run(asks),
		page + "plans/fleet/dev":  schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev"),
		page + "plans/fleet/prod": policy(&v1beta1.Outage{Since: *ago(time.Minute), Run: "r1"}),
	} {
		events, _ := find(t, v1beta1.NotifierSpec{}, o, now)
		if got, without := events[0].Link(page), events[0].Link(""); got != want || without != "" {
			t.Errorf("got %q and, without a page, %q; want %s", got, without, want)
		}
	}
}
