package notifications

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/schedules"
)

var now = time.Date(2026, 11, 30, 18, 50, 0, 0, time.UTC)

func ago(d time.Duration) *metav1.MicroTime { return recovery.Micro(now.Add(-d)) }

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "fleet", Name: name, UID: types.UID(name), CreationTimestamp: metav1.NewTime(now.Add(-48 * time.Hour))}
}

type change = func(*v1beta1.RecoveryRun)

func run(changes ...change) Objects {
	r := v1beta1.RecoveryRun{ObjectMeta: named("r1")}
	r.Spec.PlanRef.Name, r.Spec.Operation, r.Status.StartedAt = "dev", v1beta1.OperationRebuild, ago(time.Hour)
	for _, c := range changes {
		c(&r)
	}
	return Objects{Runs: []v1beta1.RecoveryRun{r}}
}

func ended(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = ago(time.Minute) }

func failed(reason string) change {
	return func(r *v1beta1.RecoveryRun) {
		ended(r)
		r.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: reason, Message: "one\ntwo"}
	}
}

func does(operation v1beta1.Operation) change {
	return func(r *v1beta1.RecoveryRun) { r.Spec.Operation = operation }
}

func readyIn(d time.Duration) change {
	return func(r *v1beta1.RecoveryRun) {
		r.Spec.Schedule = &v1beta1.ScheduledTime{Name: "office", ReadyBy: new(metav1.NewTime(now.Add(d)))}
	}
}

func objective(r *v1beta1.RecoveryRun) {
	r.Status.Pinned = &v1beta1.PinnedInputs{}
	r.Status.Pinned.Plan.Objective.RecoveryTime = &v1beta1.Duration{Duration: 30 * time.Minute}
}

func asks(r *v1beta1.RecoveryRun) {
	r.Status.Approval = &v1beta1.ApprovalRecord{Digest: "a"}
	r.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseApproval, StartedAt: *ago(time.Minute)}}
}

func approved(r *v1beta1.RecoveryRun) { r.Status.Approval.ApprovedAt = ago(0) }

func unfenced(r *v1beta1.RecoveryRun) {
	r.Status.Failover = &v1beta1.FailoverRecord{Fence: v1beta1.FenceStarted, WaiverDigest: "b"}
	r.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionFenced, LastTransitionTime: metav1.NewTime(now)}}
}

func tooSlow(r *v1beta1.RecoveryRun) {
	r.Status.RecoveredAt = ago(20 * time.Minute)
	r.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionObjectiveMet, Status: metav1.ConditionFalse}}
}

func tooOld(r *v1beta1.RecoveryRun) {
	tooSlow(r)
	r.Status.Conditions[0].Reason, r.Status.Pinned = v1beta1.ReasonDataTooOld, &v1beta1.PinnedInputs{}
	r.Status.Pinned.Plan.Objective.LostWrites = &v1beta1.Duration{Duration: time.Minute}
	r.Status.Data = &v1beta1.DataRecord{Restored: true, LostWrites: &metav1.Duration{Duration: time.Hour}}
}

func lacking(r *v1beta1.RecoveryRun) {
	r.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRunsAsBefore, Status: metav1.ConditionFalse, Message: "it lacks a host"}}
}

func policy(outage *v1beta1.Outage) Objects {
	p := v1beta1.FailoverPolicy{ObjectMeta: named("watch")}
	p.Spec.PlanRef.Name = "prod"
	if outage != nil {
		p.Status.Outages = []v1beta1.Outage{*outage}
	}
	p.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse, Message: "too many look dead"}}
	return Objects{Policies: []v1beta1.FailoverPolicy{p}}
}

// schedule returns a schedule with its plans, whose records all have the same entry.
func schedule(entry v1beta1.ScheduleRecord, plans ...string) Objects {
	o := Objects{Schedules: []v1beta1.RecoverySchedule{{ObjectMeta: named("office")}}}
	o.Schedules[0].Spec = v1beta1.RecoveryScheduleSpec{TimeZone: "Europe/Rome", PlanRef: &v1beta1.PlanReference{Name: plans[0]}}
	for _, name := range plans {
		plan, record := v1beta1.RecoveryPlan{ObjectMeta: named(name)}, v1beta1.ClusterRecord{ObjectMeta: named(name)}
		plan.UID, plan.Spec.Cluster.Name = types.UID(name), name
		entry.Name, entry.PlanUID = "office", plan.UID
		record.Status.Schedules = []v1beta1.ScheduleRecord{entry}
		o.Plans, o.Records = append(o.Plans, plan), append(o.Records, record)
	}
	return o
}

func handled(operation v1beta1.Direction, outcome v1beta1.TransitionOutcome, before time.Duration) v1beta1.ScheduleRecord {
	return v1beta1.ScheduleRecord{Transitions: []v1beta1.Transition{
		{Operation: operation, Nominal: "2026-11-30T06:00", At: *ago(before), Outcome: outcome, Message: "more than 12h late"},
	}}
}

func find(t *testing.T, spec v1beta1.NotifierSpec, o Objects, at time.Time) ([]Event, time.Time) {
	t.Helper()
	events, again, err := Find(&v1beta1.Notifier{ObjectMeta: named("team"), Spec: spec}, o, at)
	if err != nil {
		t.Fatal(err)
	}
	return events, again
}

func TestFind(t *testing.T) {
	suspended := schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev")
	suspended.Schedules[0].Spec.Suspend = true
	scratched := schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev")
	scratched.Plans[0].Status.Check = &v1beta1.CheckStatus{Findings: []v1beta1.Finding{
		{Check: "Images", Severity: v1beta1.SeverityWarning, Message: "an image is old"},
		{Check: teardown.CheckLoss, Severity: v1beta1.SeverityWarning, Message: "1 object would be lost"},
	}}
	for name, test := range map[string]struct {
		objects Objects
		want    string // a part of the only event; empty for no event
		again   time.Duration
	}{
		"an outage":             {objects: policy(&v1beta1.Outage{Since: *ago(time.Minute), Run: "r1"}), want: "Outage open: Outage of plan fleet/prod: down since 2026-11-30 18:49 UTC | The signals of policy watch fail. The policy created run r1. Follow the run of the policy. | refloat why prod -n fleet"},
		"an outage without run": {objects: policy(&v1beta1.Outage{Since: *ago(time.Minute)}), want: "does not start a run: too many look dead"},
		"an older outage":       {objects: policy(&v1beta1.Outage{Since: *ago(100 * time.Hour)}), want: "Outage open"},
		"its cluster is gone":   {objects: policy(&v1beta1.Outage{Since: *ago(time.Minute), OverAt: ago(0)}), want: "Outage open"},
		"an outage that ended":  {objects: policy(&v1beta1.Outage{Since: *ago(100 * time.Hour), OverAt: ago(99 * time.Hour), ResolvedAt: ago(99 * time.Hour)})},
		"no outage":             {objects: policy(nil)},

		"a run in progress": {objects: run()},
		"approval":          {objects: run(asks), want: "ApprovalWaiting open: The rebuild of plan fleet/dev waits for approval | Run r1 waits for approval. | refloat run approve r1 -n fleet"},
		"approved":          {objects: run(asks, approved)},
		"no fence":          {objects: run(asks, approved, unfenced), want: "could not be fenced and may still run. | refloat why r1"},

		"success":       {objects: run(ended)},
		"not as before": {objects: run(ended, lacking), want: "NotAsBefore once: The rebuild of plan fleet/dev lacks something that ran before | The cluster of run r1 matches Git, but it lacks a host"},
		"failure":       {objects: run(asks, failed("TimedOut")), want: "RunFailed once: The rebuild of plan fleet/dev failed | one two. Run r1 failed in phase Waves (TimedOut). | refloat why r1 -n fleet"},
		"a bad commit": {objects: run(failed("StateInvalid"), func(r *v1beta1.RecoveryRun) {
			r.Status.Failure.Message = "commit 0123456789ab: a.yaml is missing"
		}), want: "| a.yaml is missing (commit 0123456789ab). Run r1 failed"},
		"an old failure":           {objects: run(failed("TimedOut"), func(r *v1beta1.RecoveryRun) { r.Status.FinishedAt = ago(25 * time.Hour) })},
		"cancelled":                {objects: run(failed("Cancelled"))},
		"not needed":               {objects: run(failed("JustRebuilt"))},
		"refused":                  {objects: run(failed("WouldLose"), readyIn(0)), want: "RunFailed"},
		"held":                     {objects: run(failed("Held")), want: "RunFailed"},
		"held, and scheduled":      {objects: run(failed("Held"), readyIn(0))},
		"a rebuild did not start":  {objects: run(failed("NotStarted"), readyIn(0))},
		"a teardown did not start": {objects: run(failed("NotStarted"), readyIn(0), does(v1beta1.OperationTeardown)), want: "The teardown of plan fleet/dev was refused"},

		"not late yet":           {objects: run(readyIn(time.Minute), objective), again: time.Minute},
		"late":                   {objects: run(readyIn(0)), want: "RebuildLate open: The rebuild of plan fleet/dev is late | The cluster was due at 2026-11-30 18:50 UTC."},
		"late for the objective": {objects: run(objective), want: "due at 2026-11-30 18:20 UTC"},
		"late, but ready now":    {objects: run(readyIn(0), tooSlow)},
		"a slow teardown":        {objects: run(objective, does(v1beta1.OperationTeardown))},
		"a missed rebuild":       {objects: schedule(handled("Rebuild", v1beta1.OutcomeMissed, time.Hour), "dev"), want: "RebuildLate once: The rebuild of plan fleet/dev did not start"},

		"a slow drill":               {objects: run(does(v1beta1.OperationDrill), ended, tooSlow), want: "DrillMissed once: The drill of plan fleet/dev missed its objective | Run r1 recovered the cluster in 40m"},
		"a drill with old data":      {objects: run(does(v1beta1.OperationDrill), ended, tooOld), want: "in 40m. Data: lost the writes of 1h, the objective is 1m."},
		"a missed drill":             {objects: schedule(handled("Drill", v1beta1.OutcomeMissed, 30*time.Hour), "dev"), want: "missed 2026-11-30 06:00 Europe/Rome: more than 12h late. | refloat drill dev -n fleet"},
		"missed before the notifier": {objects: schedule(handled("Drill", v1beta1.OutcomeMissed, 50*time.Hour), "dev")},
		"a skipped drill":            {objects: schedule(handled("Drill", v1beta1.OutcomeSkipped, time.Hour), "dev")},

		"a teardown":           {objects: schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev"), want: "TeardownNear once: The cluster of plan fleet/dev will be deleted at 20:00 CET"},
		"its statement":        {objects: schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev"), want: "Otherwise: Cluster dev will be deleted. This cannot be undone."},
		"it would be refused":  {objects: scratched, want: "| The last check found that the teardown may be refused: 1 object would be lost. Schedule office"},
		"a past teardown":      {objects: schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T19:50"}, "dev")},
		"a suspended schedule": {objects: suspended},
	} {
		t.Run(name, func(t *testing.T) {
			events, again := find(t, v1beta1.NotifierSpec{}, test.objects, now)
			got := ""
			for _, e := range events {
				got += fmt.Sprintf("%s %s: %s | %s | %s\n", e.Type, e.State, e.Title, e.Message, e.Command)
			}
			if len(events) != min(len(test.want), 1) || !strings.Contains(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if again.IsZero() != (test.again == 0) || test.again != 0 && again.Sub(now) != test.again {
				t.Errorf("again at %s, want in %s", again, test.again)
			}
		})
	}
}

// TestSeverity also checks the end of each event, because Alertmanager matches it by its severity.
func TestSeverity(t *testing.T) {
	for want, o := range map[string]Objects{Critical: run(asks), Warning: run(asks, readyIn(time.Hour))} {
		n, events := &v1beta1.Notifier{}, OfRun(&o.Runs[0], now)
		Record(&n.Status, events, events, now)
		if end := Decide(n, nil, now).Send; events[0].Severity != want || end[0].Severity != want {
			t.Errorf("%+v and %+v, want %s", events, end, want)
		}
	}
}

// TestFailedRunOfAPolicy checks that the failure pages, because the outage closed when the run
// deleted the cluster, and that it is sent before warnings.
func TestFailedRunOfAPolicy(t *testing.T) {
	o := run(failed("TimedOut"), func(r *v1beta1.RecoveryRun) {
		r.UID, r.Spec.Proposal = "requested", &v1beta1.Proposal{}
		r.Spec.Proposal.Name = "watch"
	})
	o.Runs = append(o.Runs, run(failed("TimedOut")).Runs[0], run(asks, readyIn(time.Hour)).Runs[0])
	events, _ := find(t, v1beta1.NotifierSpec{}, o, now)
	got := ""
	for _, e := range events {
		got += fmt.Sprintf("%s %s,", e.Type, e.Severity)
	}
	if want := "RunFailed critical,ApprovalWaiting warning,RunFailed warning,"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestSecondApprovalIsAnotherEvent(t *testing.T) {
	first, second := OfRun(&run(asks).Runs[0], now), OfRun(&run(asks, approved, unfenced).Runs[0], now)
	if first[0].ID == second[0].ID {
		t.Error("both have the same ID")
	}
}

// TestTeardownInARepeatedHour announces both times that are 02:30 in Rome on this day.
func TestTeardownInARepeatedHour(t *testing.T) {
	o := schedule(v1beta1.ScheduleRecord{Notified: "2027-10-31T02:30"}, "dev")
	for _, hour := range []int{0, 1} {
		at := time.Date(2027, 10, 31, hour, 30, 0, 0, time.UTC)
		if events, _ := find(t, v1beta1.NotifierSpec{}, o, at.Add(-15*time.Minute)); len(events) != 1 || !events[0].Time.Equal(at) {
			t.Errorf("before %s: %+v", at, events)
		}
	}
}

func TestScope(t *testing.T) {
	o := schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, "dev")
	o.Runs, o.Policies = run(failed("TimedOut")).Runs, policy(&v1beta1.Outage{Since: *ago(0)}).Policies
	o.Plans = append(o.Plans, v1beta1.RecoveryPlan{ObjectMeta: named("prod")})
	o.Plans[1].Labels = map[string]string{"tier": "prod"}
	for name, test := range map[string]struct {
		spec v1beta1.NotifierSpec
		want string
	}{
		"the namespace": {v1beta1.NotifierSpec{}, "[Outage RunFailed TeardownNear]"},
		"a plan":        {v1beta1.NotifierSpec{PlanRef: &v1beta1.PlanReference{Name: "prod"}}, "[Outage]"},
		"labels":        {v1beta1.NotifierSpec{PlanSelector: &metav1.LabelSelector{MatchLabels: o.Plans[1].Labels}}, "[Outage]"},
		"a schedule":    {v1beta1.NotifierSpec{ScheduleRef: &v1beta1.ScheduleReference{Name: "office"}}, "[RunFailed TeardownNear]"},
		"one type":      {v1beta1.NotifierSpec{Events: []v1beta1.EventType{v1beta1.EventRunFailed}}, "[RunFailed]"},
		"PagerDuty":     {v1beta1.NotifierSpec{Type: v1beta1.ReceiverPagerDuty}, "[Outage RunFailed]"},
	} {
		events, _ := find(t, test.spec, o, now)
		var got []v1beta1.EventType
		for _, e := range events {
			got = append(got, e.Type)
		}
		if fmt.Sprint(got) != test.want {
			t.Errorf("%s: %v, want %s", name, got, test.want)
		}
	}
	n := &v1beta1.Notifier{Spec: v1beta1.NotifierSpec{ScheduleRef: &v1beta1.ScheduleReference{Name: "ofice"}}}
	if _, _, err := Find(n, o, now); err == nil || !strings.Contains(err.Error(), "schedule ofice not found") {
		t.Errorf("a misspelled schedule: %v", err)
	}
}

// TestLargestSchedule checks that each plan has its own event.
func TestLargestSchedule(t *testing.T) {
	var plans []string
	for i := range schedules.MaxPlans {
		plans = append(plans, fmt.Sprint("dev-", i))
	}
	o := schedule(v1beta1.ScheduleRecord{Notified: "2026-11-30T20:00"}, plans...)
	if events, _ := find(t, v1beta1.NotifierSpec{}, o, now); len(idsOf(events)) != len(plans) {
		t.Errorf("%d events for %d plans", len(idsOf(events)), len(plans))
	}
}

func TestEarlierOutagesAreStillEvents(t *testing.T) {
	p := &v1beta1.FailoverPolicy{}
	for _, age := range []time.Duration{30 * time.Hour, 3 * time.Hour, 2 * time.Hour} {
		detect.AddOutage(&p.Status, v1beta1.Outage{Since: *ago(age), ResolvedAt: ago(age - time.Minute)})
	}
	if events := ofPolicy(p, nil, ago(0).Time); len(events) != 2 || events[0].ID == events[1].ID {
		t.Errorf("the ends of the last day: %+v", events)
	}
}

func TestPolicyWithoutItsPlanTellsEveryNotifier(t *testing.T) {
	o := policy(nil)
	o.Policies[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionClusterHealthy, Reason: v1beta1.ReasonPlanNotFound}}
	spec := v1beta1.NotifierSpec{PlanRef: &v1beta1.PlanReference{Name: "renamed"}}
	events, _ := find(t, spec, o, now)
	if len(events) != 1 || events[0].Title != "Failover policy fleet/watch watches no cluster" {
		t.Errorf("the events are %+v", events)
	}
	o.Policies[0].Spec.Suspend = true
	if events, _ := find(t, spec, o, now); len(events) > 0 {
		t.Errorf("a suspended policy has the events %+v", events)
	}
}

func TestOutageAdvisesOnTheRunOfAUser(t *testing.T) {
	ofProd := func(r *v1beta1.RecoveryRun) { r.Spec.PlanRef.Name = "prod" }
	asks := func(r *v1beta1.RecoveryRun) { r.Status.Approval = &v1beta1.ApprovalRecord{Digest: "sha256:1"} }
	for name, test := range map[string]struct {
		run  Objects
		want string
	}{
		"rebuild":               {run(ofProd), "refloat why r1 -n fleet"},
		"rebuild for approval":  {run(ofProd, asks), "refloat run approve r1 -n fleet"},
		"teardown for approval": {run(ofProd, asks, does(v1beta1.OperationTeardown)), "refloat run cancel r1 --reason outage -n fleet"},
		"drill":                 {run(ofProd, does(v1beta1.OperationDrill)), "refloat rebuild --ungraceful prod -n fleet"},
		"finished":              {run(ofProd, ended), "refloat rebuild --ungraceful prod -n fleet"},
		"of another plan":       {run(), "refloat rebuild --ungraceful prod -n fleet"},
	} {
		watch := policy(&v1beta1.Outage{Since: *ago(time.Minute)}).Policies[0]
		if events := ofOutage(&watch, test.run.Runs); len(events) != 1 || events[0].Command != test.want {
			t.Errorf("%s: %+v, want %s", name, events, test.want)
		}
	}
}
