package status_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// now is a Tuesday, at noon.
var now = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

type objects = status.Objects

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "fleet", Name: name, UID: "uid"}
}

// office has the plan dev, whose cluster is up, and a schedule for working hours.
func office(changes ...func(*objects)) *objects {
	in := &objects{
		Plans:    []v1beta1.RecoveryPlan{{ObjectMeta: named("dev"), Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev-eu"}}}},
		Clusters: []clusterv1.Cluster{{ObjectMeta: named("dev-eu")}},
		Schedules: []v1beta1.RecoverySchedule{{ObjectMeta: named("office"), Spec: v1beta1.RecoveryScheduleSpec{
			PlanSelector: &metav1.LabelSelector{},
			Teardown:     &v1beta1.TeardownTimes{Cron: "0 20 * * 1-5"}, Rebuild: &v1beta1.RebuildTimes{ReadyBy: "0 8 * * 1-5"},
		}}},
	}
	for _, change := range changes {
		change(in)
	}
	return in
}

func down(in *objects) { in.Clusters = nil }

// held adds a hold on a plan, or on all. It has no end if hours is 0.
func held(plan string, hours int, runs v1beta1.HeldRuns) func(*objects) {
	h := v1beta1.Hold{ObjectMeta: named("h"), Spec: v1beta1.HoldSpec{Reason: "demo", Runs: runs}}
	if plan != "" {
		h.Spec.PlanRef = &v1beta1.PlanReference{Name: plan}
	}
	if hours != 0 {
		h.Spec.Until = &metav1.Time{Time: now.Add(time.Duration(hours) * time.Hour)}
	}
	return func(in *objects) { in.Holds = append(in.Holds, h) }
}

// running adds a run of dev. It is queued if phase is empty.
func running(operation v1beta1.Operation, phase v1beta1.Phase) func(*objects) {
	run := v1beta1.RecoveryRun{ObjectMeta: named("r"), Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: operation}}
	if phase != "" {
		run.Status = v1beta1.RecoveryRunStatus{
			StartedAt: &metav1.MicroTime{Time: now}, Phases: []v1beta1.PhaseRecord{{Name: phase}},
			Pinned: &v1beta1.PinnedInputs{Waves: 5}, Progress: &v1beta1.Progress{Wave: 2},
		}
	}
	if phase == v1beta1.PhaseApproval {
		run.Status.Approval = &v1beta1.ApprovalRecord{Digest: "a"}
	}
	return func(in *objects) { in.Runs = append(in.Runs, run) }
}

func outage(of string) func(*objects) {
	return func(in *objects) {
		p := v1beta1.FailoverPolicy{ObjectMeta: named("watch")}
		p.Spec.PlanRef.Name, p.Status.Outages = "dev", []v1beta1.Outage{{ClusterUID: "uid"}}
		p.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionClusterHealthy, Status: metav1.ConditionFalse}}
		if in.Policies = append(in.Policies, p); of != "dev-eu" {
			p.Status.LastOutage().ClusterUID = "another"
		}
	}
}

func TestBuild(t *testing.T) {
	type changes = []func(*objects)
	const all, automatic = v1beta1.HoldAll, v1beta1.HoldAutomatic
	for name, test := range map[string]struct {
		changes changes
		want    string // state, until, note; "!" if it needs attention
	}{
		"up":   {nil, "Up, today 20:00, "},
		"down": {changes{down}, "Down, tomorrow 08:00, "},
		"down although the plan is Ready": {changes{down, func(in *objects) {
			in.Plans[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionReady, Status: metav1.ConditionTrue}}
		}}, "Down, tomorrow 08:00, "},
		"from a point, and drilled since": {changes{func(in *objects) {
			recordOf(in).Incarnation.Rebuilt = &v1beta1.RebuiltCluster{Point: "p"}
			in.Plans[0].Status.LastRuns = []v1beta1.LastRun{{Operation: v1beta1.OperationDrill, Result: v1beta1.ResultSucceeded}}
		}}, "!Up, today 20:00, rebuilt from recovery point p, not from Git"},
		"GitOps is suspended": {changes{suspended(v1beta1.SuspendedCluster{Message: "no fix"})},
			"!Up, today 20:00, GitOps is suspended at commit c0ffee of a recovery point; no fix"},
		"after an attack": {changes{suspended(v1beta1.SuspendedCluster{AfterAttack: true})},
			"!Up, today 20:00, GitOps is suspended at commit c0ffee after an attack; when the repository is clean, an administrator runs: refloat cluster release dev"},
		"a release has begun": {changes{suspended(v1beta1.SuspendedCluster{ReleasedAt: &metav1.Time{Time: now}, Message: "no hub"})},
			"!Up, today 20:00, GitOps is being resumed; no hub"},
		"a user has released it": {changes{suspended(v1beta1.SuspendedCluster{}), func(in *objects) {
			in.Plans[0].Annotations = map[string]string{keys.AnnotationReleased: "uid"}
		}}, "Up, today 20:00, "},
		"the suspended cluster is gone": {changes{suspended(v1beta1.SuspendedCluster{}), down}, "Down, tomorrow 08:00, "},
		"suspended, and its Cluster is hidden": {changes{suspended(v1beta1.SuspendedCluster{}), down, func(in *objects) {
			in.Hidden = []string{"clusters"}
		}}, "!Unknown, , GitOps is suspended at commit c0ffee of a recovery point; a newer commit must pass refloat check"},
		"an earlier cluster was from a point": {changes{func(in *objects) {
			recordOf(in).Incarnation = v1beta1.KnownIncarnation{UID: "earlier", Rebuilt: &v1beta1.RebuiltCluster{Point: "p"}}
		}}, "Up, today 20:00, "},
		"a cluster of another namespace": {changes{func(in *objects) { in.Clusters[0].Namespace = "other" }}, "Down, tomorrow 08:00, "},
		"a suspended schedule":           {changes{func(in *objects) { in.Schedules[0].Spec.Suspend = true }}, "Up, , "},
		"not selected": {changes{func(in *objects) {
			in.Schedules[0].Spec.PlanSelector.MatchLabels = map[string]string{"a": "b"}
		}}, "Up, , "},
		"the earlier of two schedules": {changes{func(in *objects) {
			in.Schedules = append(in.Schedules, v1beta1.RecoverySchedule{ObjectMeta: named("nightly"), Spec: v1beta1.RecoveryScheduleSpec{
				PlanRef: &v1beta1.PlanReference{Name: "dev"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 15 * * *", Replace: true},
			}})
		}}, "Up, today 15:00, "},
		"the rebuild already ran": {changes{down, func(in *objects) {
			in.Records = []v1beta1.ClusterRecord{{ObjectMeta: named("dev-eu")}}
			in.Records[0].Status.Schedules = []v1beta1.ScheduleRecord{{
				Name: "office", PlanUID: "uid", Transitions: []v1beta1.Transition{{Operation: v1beta1.DirectionRebuild, Nominal: "2026-12-02T08:00"}},
			}}
		}}, "Down, Thu 08:00, "},
		"snoozed":                    {changes{held("dev", 11, all)}, "Up, today 23:00, held: demo"},
		"held past the next morning": {changes{held("", 22, all)}, "Up, tomorrow 20:00, held: demo"},
		"held without an end":        {changes{held("dev", 0, all)}, "Up, , held: demo"},
		"an expired hold":            {changes{held("dev", -1, all)}, "Up, today 20:00, "},
		"a hold of a deleted plan":   {changes{held("gone", 11, all)}, "Up, today 20:00, "},
		"a hold of the controller's namespace": {changes{held("", 11, all), func(in *objects) {
			in.GlobalHolds, in.Holds = in.Holds, nil
			in.GlobalHolds[0].Namespace = "refloat-system"
		}}, "Up, today 23:00, held: demo"},
		"a hold that begins later": {changes{held("dev", 11, all), func(in *objects) {
			in.Holds[0].Spec.From = &metav1.Time{Time: now.Add(time.Hour)}
		}}, "Up, today 23:00, "},
		"a hold does not keep it down": {changes{down, held("dev", 22, all)}, "Down, tomorrow 08:00, held: demo"},
		"frozen until the morning":     {changes{down, held("dev", 22, automatic)}, "Down, tomorrow 10:00, held: demo"},
		"frozen until the night":       {changes{down, held("dev", 34, automatic)}, "Down, Thu 08:00, held: demo"},
		"frozen without an end":        {changes{down, held("dev", 0, automatic)}, "Down, , held: demo"},
		"failed over from a point": {changes{down, func(in *objects) {
			in.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: "spare"}
			in.Plans[0].Status.LastRuns = []v1beta1.LastRun{{Operation: v1beta1.OperationFailover, Result: v1beta1.ResultSucceeded, Point: "p"}}
		}}, "Down, , failed over to plan spare, from recovery point p"},
		"failed over": {changes{down, func(in *objects) {
			in.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: "spare"}
		}}, "Down, , failed over to plan spare"},
		"fenced, but not deleted": {changes{outage("dev-eu"), func(in *objects) {
			in.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: "spare"}
		}}, "Replaced, today 20:00, failed over to plan spare"},
		"a refused teardown": {changes{func(in *objects) {
			in.Plans[0].Status.LastRuns = []v1beta1.LastRun{{Operation: v1beta1.OperationTeardown, Result: "Refused"}}
		}}, "!Up, today 20:00, the last teardown was refused"},
		"queued":   {changes{down, running(v1beta1.OperationRebuild, "")}, "Down, , rebuild is queued"},
		"starting": {changes{running(v1beta1.OperationRebuild, v1beta1.PhaseWaves)}, "Starting, , rebuild: wave 2 of 5"},
		"draining": {changes{running(v1beta1.OperationTeardown, v1beta1.PhaseTeardown)}, "Stopping, , teardown: phase Teardown"},
		"about to finish": {changes{running(v1beta1.OperationRebuild, v1beta1.PhaseVerify), func(in *objects) {
			in.Runs[0].Status.Phases[0].FinishedAt = in.Runs[0].Status.StartedAt
		}}, "Up, , rebuild: phase Verify"},
		"a drill starts nothing": {
			changes{down, running(v1beta1.OperationDrill, v1beta1.PhaseWaves)}, "Down, tomorrow 08:00, drill: wave 2 of 5",
		},
		"an approval comes first": {
			changes{running(v1beta1.OperationDrill, v1beta1.PhaseWaves), running(v1beta1.OperationTeardown, v1beta1.PhaseApproval), running(v1beta1.OperationRebuild, "")},
			"!Up, , teardown waits for approval",
		},
		"a failover starts the other cluster": {changes{running(v1beta1.OperationFailover, v1beta1.PhaseWaves), func(in *objects) {
			in.Runs[0].Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "spare"}}
		}}, "Up, , failover: wave 2 of 5"},
		"deleted by hand": {changes{func(in *objects) { in.Clusters[0].DeletionTimestamp = &metav1.Time{Time: now} }}, "Stopping, , "},
		"not available": {changes{func(in *objects) {
			in.Clusters[0].Status.Conditions = []metav1.Condition{{Type: "Available", Status: metav1.ConditionFalse, Message: "no\nnodes"}}
		}}, "!Unhealthy, today 20:00, not available: no nodes"},
		"its rebuild failed": {changes{func(in *objects) {
			recordOf(in).FailedCommit = &v1beta1.FailedCommit{Run: "r", ClusterUID: "uid"}
		}}, "!Unhealthy, today 20:00, its rebuild r failed"},
		"a drill failed": {changes{func(in *objects) {
			recordOf(in).FailedCommit = &v1beta1.FailedCommit{Run: "r", ClusterUID: "copy"}
			in.Plans[0].Status.LastRuns = []v1beta1.LastRun{{Operation: v1beta1.OperationDrill, Result: v1beta1.ResultFailed}}
		}}, "!Up, today 20:00, the last drill failed"},
		"an outage":                    {changes{outage("dev-eu")}, "!Outage, today 20:00, failover policy watch reports an outage"},
		"an outage of another cluster": {changes{outage("spare")}, "Up, today 20:00, "},
		"blocked": {changes{func(in *objects) {
			in.Plans[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: metav1.ConditionFalse}}
			in.Plans[0].Status.Check = &v1beta1.CheckStatus{CheckedAt: &metav1.Time{Time: now}, Findings: []v1beta1.Finding{{Message: "no key"}}}
		}}, "!Up, today 20:00, cannot be rebuilt: no key"},
		"blocked by Git": {changes{func(in *objects) {
			in.Plans[0].Status.Points = []v1beta1.RecoveryPoint{{Rank: v1beta1.RankRebuilt}}
			in.Plans[0].Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: metav1.ConditionFalse}}
			in.Plans[0].Status.Check = &v1beta1.CheckStatus{CheckedAt: &metav1.Time{Time: now}, Findings: []v1beta1.Finding{{Check: verdict.CheckGit, Message: "no branch"}}}
		}}, "!Up, today 20:00, cannot be rebuilt from Git, but has a recovery point: no branch"},
		"compromised": {changes{func(in *objects) { in.Plans[0].Status.Compromise = &v1beta1.Compromise{Since: metav1.NewTime(now)} }},
			"!Up, today 20:00, marked as compromised; when the repository is clean, an administrator runs: refloat cluster release dev"},
		"no right to list clusters": {changes{down, func(in *objects) { in.Hidden = []string{"clusters"} }}, "Unknown, , cannot list clusters"},
		"elsewhere": {changes{down, func(in *objects) {
			in.Plans[0].Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{}
		}}, "Unknown, , it is on another management cluster"},
		"restored and still paused": {changes{func(in *objects) {
			in.Clusters[0].Spec.Paused = new(true)
		}}, "Unknown, , the Cluster is paused, so Cluster API has not checked it"},
	} {
		t.Run(name, func(t *testing.T) {
			in := office(test.changes...)
			schedule := in.Schedules[0].DeepCopy()
			c, until := status.Build(in, now).Find("fleet", "dev"), ""
			if c.Next != nil {
				until = status.When(c.Next.At, now)
			}
			got := fmt.Sprintf("%s, %s, %s", c.State, until, c.Note())
			if c.Problem() != "" {
				got = "!" + got
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if diff := cmp.Diff(schedule, &in.Schedules[0]); diff != "" {
				t.Errorf("Build changed a schedule, which a cache may share:\n%s", diff)
			}
		})
	}
}

// TestEvents checks that clusters share an event, except for one that is snoozed.
func TestEvents(t *testing.T) {
	o := status.Build(office(held("dev", 11, v1beta1.HoldAll), func(in *objects) {
		in.Plans = append(in.Plans, v1beta1.RecoveryPlan{ObjectMeta: named("qa")}, v1beta1.RecoveryPlan{ObjectMeta: named("test")})
		in.Plans[1].Spec.Cluster.Name, in.Plans[2].Spec.Cluster.Name = "qa", "test"
		in.Schedules[0].Spec.Jitter = &v1beta1.Duration{Duration: 10 * time.Minute}
		in.Holds = append(in.Holds, v1beta1.Hold{ObjectMeta: named("freeze"), Spec: v1beta1.HoldSpec{
			From: &metav1.Time{Time: now.Add(24 * time.Hour)}, Reason: "release",
		}})
	}), now)
	events, err := o.Events([]*status.Cluster{&o.Clusters[0], &o.Clusters[1], &o.Clusters[2]}, now.Add(36*time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, e := range events {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s %s %d %s", status.When(e.At, now), e.Operation, len(e.Named), e.Skipped)))
	}
	want := []string{
		"today 20:00 Teardown 2", "today 23:00 Teardown 1", "tomorrow 08:00 Rebuild 3",
		"tomorrow 20:00 Teardown 3 hold fleet/freeze: release",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// TestEventsAreBounded has a drill of ten clusters in every minute.
func TestEventsAreBounded(t *testing.T) {
	o := status.Build(office(func(in *objects) {
		for i := range 9 {
			in.Plans = append(in.Plans, v1beta1.RecoveryPlan{ObjectMeta: named(fmt.Sprint("qa-", i))})
		}
		in.Schedules[0].Spec.Drill = &v1beta1.DrillTimes{Cron: "* * * * *"}
	}), now)
	var all []*status.Cluster
	for i := range o.Clusters {
		all = append(all, &o.Clusters[i])
	}
	events, err := o.Events(all, now.Add(time.Hour))
	if err != nil || len(events) == 0 || len(events[0].Named) != 4 || events[0].Others != 6 {
		t.Errorf("%d events, %v; the first is %+v", len(events), err, events[:min(len(events), 1)])
	}
	if events, err := o.Events(all, now.AddDate(0, 0, 70)); !errors.Is(err, status.ErrTooManyEvents) {
		t.Errorf("70 days: %d events, %v", len(events), err)
	}
}

func TestWhen(t *testing.T) {
	zone := time.FixedZone("", 10*3600) // it is 22:00 there
	for hours, want := range map[int]string{
		-23: "Nov 30 23:00", 1: "today 23:00", 2: "tomorrow 00:00", 26: "Thu 00:00", 145: "Mon 23:00", 146: "Dec 8 00:00", 800: "Jan 4 2027 06:00",
	} {
		if got := status.When(now.Add(time.Duration(hours)*time.Hour), now.In(zone)); got != want {
			t.Errorf("%d hours: %q, want %q", hours, got, want)
		}
	}
}

// reader serves objects and a calendar, and fails for lists of one type.
type reader struct {
	*objects
	fails string
	err   error
}

func (r reader) Get(_ context.Context, _ client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	calendar, ok := into.(*corev1.ConfigMap)
	if !ok || r.fails == "ConfigMap" {
		return r.err
	}
	calendar.Data = map[string]string{"days": "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\nDTSTART;VALUE=DATE:20261202\nSUMMARY:Holiday\nEND:VEVENT\nEND:VCALENDAR\n"}
	return nil
}

func (r reader) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	if strings.HasSuffix(fmt.Sprintf("%T", list), "."+r.fails) {
		return r.err
	}
	switch list := list.(type) {
	case *v1beta1.RecoveryPlanList:
		list.Items = r.Plans
	case *v1beta1.RecoveryScheduleList:
		list.Items = r.Schedules
	}
	return nil
}

// TestRead checks that an overview never looks complete when it is not.
func TestRead(t *testing.T) {
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no"))
	in := office(func(in *objects) {
		in.Schedules[0].Spec.Calendar = &v1beta1.ExceptionCalendar{ExceptConfigMapRef: &v1beta1.ConfigMapKeyReference{Name: "holidays", Key: "days"}}
	})
	for _, test := range []struct {
		reader
		want string
	}{
		{reader{in, "", nil}, "Down Thu 08:00 []"},
		{reader{in, "ConfigMap", forbidden}, "Down tomorrow 08:00 [the times of schedule fleet/office ignore its calendar"},
		{reader{in, "ClusterList", forbidden}, "Unknown  [cannot list clusters"},
		{reader{in, "HoldList", forbidden}, "Down Thu 08:00 [cannot list holds"},
		{reader{in, "ClusterList", errors.New("timeout")}, "list clusters: timeout"},
		{reader{in, "RecoveryPlanList", forbidden}, "list plans: forbidden"},
	} {
		read, err := status.Read(t.Context(), test.reader, "fleet")
		got := fmt.Sprint(err)
		if err == nil {
			o, until := status.Build(read, now), ""
			if next := o.Clusters[0].Next; next != nil {
				until = status.When(next.At, now)
			}
			got = fmt.Sprintf("%s %s %s", o.Clusters[0].State, until, o.Warnings)
		}
		if !strings.HasPrefix(got, test.want) {
			t.Errorf("%s fails: %q, want %q", test.fails, got, test.want)
		}
	}
}

func suspended(s v1beta1.SuspendedCluster) func(*objects) {
	s.Commit = "c0ffee"
	return func(in *objects) { recordOf(in).Incarnation.Suspended = &s }
}

// recordOf gives the cluster a record.
func recordOf(in *objects) *v1beta1.ClusterRecordSpec {
	in.Records = []v1beta1.ClusterRecord{{ObjectMeta: named("dev-eu")}}
	in.Records[0].Spec.SetClusterUID("uid")
	return &in.Records[0].Spec
}
