//go:build e2e

package ui_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/report"
)

// now is a Tuesday, 14:20 in Rome.
var now = time.Date(2026, 12, 1, 13, 20, 0, 0, time.UTC)

const oneDay = 24 * time.Hour

// fleet has the objects of a namespace, with the status that the controller would write.
type fleet struct {
	namespace string
	objects   []client.Object
}

func add[T client.Object](f *fleet, name string, o T) T {
	o.SetNamespace(f.namespace)
	o.SetName(name)
	f.objects = append(f.objects, o)
	return o
}

func condition(kind string, status metav1.ConditionStatus) []metav1.Condition {
	return []metav1.Condition{{Type: kind, Status: status, Reason: "Test", ObservedGeneration: 1, LastTransitionTime: metav1.NewTime(now)}}
}

func planSpec(name string) v1beta1.RecoveryPlanSpec {
	return v1beta1.RecoveryPlanSpec{
		Source:    v1beta1.GitSource{URL: "https://git.example.com/fleet.git", Ref: v1beta1.GitRef{Branch: "main"}},
		Cluster:   v1beta1.ClusterTemplate{Name: name, Path: "clusters/" + name},
		State:     []v1beta1.StatePath{{Path: "apps"}},
		Objective: v1beta1.Objective{RecoveryTime: &v1beta1.Duration{Duration: 15 * time.Minute}},
	}
}

// plan adds a plan that can be rebuilt. Its last drill took some time, some time ago.
func (f *fleet) plan(name, tier string, up bool, took, ago time.Duration) *v1beta1.RecoveryPlan {
	p := add(f, name, &v1beta1.RecoveryPlan{Spec: planSpec(name)})
	p.Labels, p.Generation = map[string]string{"tier": tier}, 1
	p.Status.Conditions = condition(v1beta1.ConditionRecoverable, metav1.ConditionTrue)
	p.Status.Check = &v1beta1.CheckStatus{CheckedAt: &metav1.Time{Time: now}}
	if took > 0 {
		p.Status.LastRuns = []v1beta1.LastRun{{
			Proves: true,
			Name:   name + "-drill", Operation: v1beta1.OperationDrill, Result: v1beta1.ResultSucceeded, RecoveryTime: metav1.Duration{Duration: took}, FinishedAt: metav1.NewTime(now.Add(-ago)),
		}}
	}
	if up {
		cluster := add(f, name, &clusterv1.Cluster{Spec: clusterv1.ClusterSpec{Paused: new(false)}})
		cluster.Spec.InfrastructureRef = clusterv1.ContractVersionedObjectReference{
			APIGroup: "infrastructure.cluster.x-k8s.io", Kind: "AWSCluster", Name: name,
		}
		cluster.UID = "1" // an API server chooses another one
		cluster.Status.ControlPlane = &clusterv1.ClusterControlPlaneStatus{Versions: []clusterv1.StatusVersion{{Version: "v1.36.3"}}}
		cluster.Status.Conditions = condition(clusterv1.ClusterAvailableCondition, metav1.ConditionTrue)
	}
	return p
}

func block(p *v1beta1.RecoveryPlan, findings ...v1beta1.Finding) {
	p.Status.Conditions, p.Status.Check.Findings = condition(v1beta1.ConditionRecoverable, metav1.ConditionFalse), findings
}

func (f *fleet) schedule(name, tier, teardown, readyBy string) *v1beta1.RecoverySchedule {
	s := add(f, name, &v1beta1.RecoverySchedule{})
	s.Spec.PlanSelector, s.Spec.TimeZone = &metav1.LabelSelector{MatchLabels: map[string]string{"tier": tier}}, "Europe/Rome"
	if teardown != "" {
		s.Spec.Teardown = &v1beta1.TeardownTimes{Cron: v1beta1.CronExpression(teardown)}
		s.Spec.Rebuild = &v1beta1.RebuildTimes{ReadyBy: v1beta1.CronExpression(readyBy)}
	}
	return s
}

func (f *fleet) hold(plan, reason string, length time.Duration) {
	add(f, plan, &v1beta1.Hold{Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: plan}, Reason: reason, Until: &metav1.Time{Time: now.Add(length)}}})
}

// run adds a run that started some time ago.
func (f *fleet) run(name, plan string, operation v1beta1.Operation, ago time.Duration) *v1beta1.RecoveryRun {
	r := add(f, name, &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: operation, RequestedBy: "ben@example.com"}})
	r.Status.StartedAt = recovery.Micro(now.Add(-ago))
	r.Status.Pinned = &v1beta1.PinnedInputs{Commit: strings.Repeat("a405b39113", 4), Objects: 412, Waves: 6, Plan: planSpec(plan)}
	enter(r, v1beta1.PhasePreflight, 0, "")
	return r
}

// enter ends the current phase of a run after some time, and starts the next one, if there is one.
func enter(r *v1beta1.RecoveryRun, next v1beta1.Phase, after time.Duration, message string) time.Time {
	at := r.Status.StartedAt.Time
	if current := recovery.Current(r); current != nil {
		at = current.StartedAt.Add(after)
		current.FinishedAt, current.Message = recovery.Micro(at), message
	}
	if next != "" {
		r.Status.Phases = append(r.Status.Phases, v1beta1.PhaseRecord{Name: next, StartedAt: *recovery.Micro(at)})
	}
	return at
}

// toWaves lets a run reach its third wave after five minutes.
func toWaves(r *v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	enter(r, v1beta1.PhaseProvision, 4*time.Second, "412 objects in 6 waves at commit a405b39113a4")
	enter(r, v1beta1.PhaseBootstrap, 4*time.Minute+12*time.Second, "the cluster has a control plane")
	at := enter(r, v1beta1.PhaseWaves, 44*time.Second, "the API server answers, 3 nodes are Ready")
	r.Status.Progress = &v1beta1.Progress{Total: 412, Applied: 187, Healthy: 171, Wave: 3}
	r.Status.Waiting = &v1beta1.Waiting{For: "Deployment ingress/nginx: 1 of 3 replicas are available", Since: *recovery.Micro(at)}
	return r
}

// finish lets a run in its waves succeed with a recovery time, or fail if that is 0.
func finish(r *v1beta1.RecoveryRun, took time.Duration) {
	r.Status.Progress, r.Status.Waiting = nil, nil
	if took == 0 {
		r.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseWaves, Reason: "TimedOut", Message: "Deployment shop/cart has no available replicas"}
		r.Status.FinishedAt = recovery.Micro(enter(r, "", 10*time.Minute, r.Status.Failure.Message))
		return
	}
	enter(r, v1beta1.PhaseVerify, took-5*time.Minute-3*time.Second, "412 objects applied and settled")
	r.Status.FinishedAt = recovery.Micro(enter(r, "", 3*time.Second, "412 of 412 objects match"))
	r.Status.RecoveredAt = r.Status.FinishedAt
}

// nightly gives a plan what a cluster has after five nights of 11.5 hours.
func (f *fleet) nightly(p *v1beta1.RecoveryPlan) {
	commit := strings.Repeat("a405b39113", 4)
	p.Spec.HourlyPrice, p.Spec.After = "1.20 EUR", []v1beta1.PlanReference{{Name: "qa"}}
	p.Spec.Access = []v1beta1.GroupAccess{{Group: "platform", ClusterRole: "admin"}, {Group: "developers", ClusterRole: "edit", Namespaces: []string{"shop", "search"}}}
	p.Status.Check.Commit = strings.Repeat("7be01c55d2", 4)
	record := add(f, p.Name, &v1beta1.ClusterRecord{})
	record.Spec.Incarnation.Rebuilt = &v1beta1.RebuiltCluster{Commit: commit, At: metav1.NewTime(now.Add(-6 * time.Hour))}
	record.Status.Schedules = []v1beta1.ScheduleRecord{{
		Name: "office-hours", Saved: metav1.Duration{Duration: 5 * 690 * time.Minute},
		Since: metav1.NewMicroTime(now.Add(-4*oneDay - 18*time.Hour)),
	}}
	for night := range 5 {
		ago := time.Duration(night)*oneDay + 6*time.Hour + 30*time.Minute
		evening := f.run(fmt.Sprint(p.Name, "-evening-", night), p.Name, v1beta1.OperationTeardown, ago+11*time.Hour+32*time.Minute-4*time.Second)
		evening.Status.Previous = &v1beta1.Incarnation{Name: p.Name, UID: types.UID(fmt.Sprint(night + 1))}
		evening.Status.FinishedAt = recovery.Micro(enter(evening, "", 2*time.Minute, ""))
		morning := toWaves(f.run(fmt.Sprint(p.Name, "-morning-", night), p.Name, v1beta1.OperationRebuild, ago))
		morning.Status.Target = &v1beta1.Incarnation{Name: p.Name, UID: types.UID(fmt.Sprint(night))}
		finish(morning, time.Duration(482+night*17)*time.Second)
		for _, r := range []*v1beta1.RecoveryRun{evening, morning} {
			r.Spec.Schedule = &v1beta1.ScheduledTime{Name: "office-hours", UID: "1", Nominal: "2026-12-01T08:00", Due: *r.Status.StartedAt}
			if night > 2 {
				r.Labels = map[string]string{keys.LabelPast: string(r.Spec.Operation)}
			}
		}
		if at := morning.Status.FinishedAt.Time; night < 2 {
			p.Status.Points = append(p.Status.Points, v1beta1.RecoveryPoint{Name: at.Format("20060102T150405Z") + "-9f31c07e", Time: &metav1.Time{Time: at}, Commit: commit, Rank: v1beta1.RankRebuilt})
		}
	}
}

// propose gives a plan a policy that is not ready, and a proposal of it that waits for approval.
func (f *fleet) propose(p *v1beta1.RecoveryPlan, standby string) {
	policy := add(f, p.Name, &v1beta1.FailoverPolicy{})
	policy.Spec.PlanRef.Name = p.Name
	policy.Spec.StandbyRef = &v1beta1.PlanReference{Name: standby}
	policy.Status.Conditions = condition(v1beta1.ConditionReady, metav1.ConditionFalse)
	policy.Status.Conditions[0].Message = "a run of this policy would fail now: plan " + standby + " cannot be rebuilt"
	r := f.run(p.Name+"-outage", p.Name, v1beta1.OperationRebuild, 2*time.Minute)
	asked := *recovery.Micro(enter(r, v1beta1.PhaseApproval, 5*time.Second, ""))
	since := *recovery.Micro(now.Add(-3 * time.Minute))
	policy.Status.Outages = []v1beta1.Outage{{ClusterUID: "1", Since: since, ConfirmedAt: asked, Run: r.Name}}
	r.Spec.Proposal = &v1beta1.Proposal{
		Name: policy.Name, UID: "1", OutageSince: asked, NeedsApproval: true,
		Evidence: []string{"Signal api-server was Failing: connection refused"},
	}
	r.Status.Previous, r.Status.Approval = &v1beta1.Incarnation{Name: p.Name}, &v1beta1.ApprovalRecord{Digest: "sha256:2"}
	r.Status.Consequences = consent.Statement{Volumes: &v1beta1.Volumes{Empty: []string{"orders/db"}}}.ForRun(r).Lines()
}

// store gives a finished run its report.
func (f *fleet) store(t testing.TB, r *v1beta1.RecoveryRun, content *report.Report) {
	stored, err := report.Build(r, content).Compress()
	must(t, err)
	r.Status.ReportBytes = 1000
	add(f, recovery.ReportName(r), &corev1.ConfigMap{BinaryData: map[string][]byte{report.ConfigMapKey: stored}})
}

// broken returns a fleet whose plan shop has a recovery point, and a cluster that the run shop-morning could not bring up.
func broken(t testing.TB, namespace string) *fleet {
	f := &fleet{namespace: namespace}
	p := f.plan("shop", "dev", true, 0, 0)
	p.Status.Points = []v1beta1.RecoveryPoint{{Name: "20261130T080000Z-0123abcd", Commit: "c0ffee0", Rank: v1beta1.RankRebuilt}}
	r := toWaves(f.run("shop-morning", "shop", v1beta1.OperationRebuild, time.Hour))
	r.Status.Target, r.Status.Phases[0].Message = &v1beta1.Incarnation{Name: "shop", UID: "1"}, "7 objects in 4 waves at commit a405b39113a4"
	finish(r, 0)
	p.Status.LastRuns = []v1beta1.LastRun{{
		Name: r.Name, Operation: r.Spec.Operation, Result: v1beta1.ResultFailed, FinishedAt: metav1.NewTime(r.Status.FinishedAt.Time),
	}}
	add(f, "shop", &v1beta1.ClusterRecord{}).Spec.FailedCommit = &v1beta1.FailedCommit{
		Run: r.Name, Commit: r.Status.Pinned.Commit, ClusterUID: "1", FinishedAt: metav1.NewTime(r.Status.FinishedAt.Time),
	}
	object := func(wave int, id, status string) report.Object {
		return report.Object{Wave: wave, ID: id, Status: status}
	}
	cart := object(3, "apps/Deployment shop/cart", "Progressing")
	cart.Failed, cart.Message, cart.Origin = true, "0 of 2 replicas are available: container cart exits with code 1", "apps/shop/cart.yaml:1"
	f.store(t, r, &report.Report{Waves: report.WavesOf([]report.Object{
		object(1, "Namespace shop", "Healthy"), object(2, "ConfigMap shop/settings", "Healthy"), object(2, "Service shop/cart", "Healthy"),
		object(3, "apps/StatefulSet shop/db", "Healthy"), object(3, "apps/Deployment shop/search", "Healthy"), cart,
		object(4, "networking.k8s.io/Ingress shop/web", "Missing"),
	})})
	return f
}

// team returns a small fleet with a cluster in each state.
func team(t testing.TB, namespace string) *fleet {
	const s = time.Second
	f := &fleet{namespace: namespace}
	f.nightly(f.plan("dev-eu", "dev", true, 482*s, 6*time.Hour))
	f.plan("dev-us", "us", false, 547*s, 23*time.Hour)
	f.plan("load-test", "dev", true, 1034*s, 6*time.Hour)
	f.plan("preview", "dev", true, 391*s, oneDay)
	f.propose(f.plan("prod-eu", "prod", true, 702*s, 2*oneDay), "prod-us")
	f.plan("qa", "dev", true, 455*s, 6*time.Hour)
	f.plan("staging", "none", true, 618*s, 9*oneDay)
	f.plan("training", "none", false, 0, 0)
	block(f.plan("prod-us", "prod", true, 771*s, 2*oneDay),
		v1beta1.Finding{Check: "Secrets", Severity: v1beta1.SeverityBlocker, Message: "Secret sops-age not found"},
		v1beta1.Finding{Check: "Sources", Severity: v1beta1.SeverityWarning, Message: "chart cert-manager has no fixed version, so a rebuild may get another one"})
	f.schedule("office-hours", "dev", "0 20 * * 1-5", "0 8 * * 1-5").Spec.Calendar = &v1beta1.ExceptionCalendar{
		ExceptConfigMapRef: &v1beta1.ConfigMapKeyReference{Name: "holidays", Key: "it.ics"},
	}
	add(f, "holidays", &corev1.ConfigMap{Data: map[string]string{
		"it.ics": "BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\nUID:1\nDTSTART;VALUE=DATE:20261207\nSUMMARY:Company holiday\nEND:VEVENT\nEND:VCALENDAR\n",
	}})
	f.schedule("us-hours", "us", "0 20 * * 1-5", "0 9 * * 1-5").Spec.TimeZone = "America/New_York"
	f.schedule("drills", "prod", "", "").Spec.Drill = &v1beta1.DrillTimes{Cron: "0 5 * * 0"}
	f.hold("load-test", "soak test of release 4.2", 9*time.Hour+10*time.Minute)
	toWaves(f.run("preview-wake", "preview", v1beta1.OperationRebuild, 6*time.Minute+31*s)).Spec.Reason = "demo at 15:00"
	waiting := f.run("staging-rebuild", "staging", v1beta1.OperationRebuild, 12*time.Minute)
	waiting.Status.Pinned.Plan.Teardown.Policy, waiting.Status.Pinned.PlanAuthors = v1beta1.TeardownNeedsApproval, []string{"ben@example.com"}
	waiting.Status.Previous, waiting.Spec.Reason = &v1beta1.Incarnation{Name: "staging"}, "move to the new network"
	asked := *recovery.Micro(enter(waiting, v1beta1.PhaseApproval, 5*s, "412 objects in 6 waves at commit a405b39113a4"))
	waiting.Status.Target = &v1beta1.Incarnation{Name: "staging"}
	waiting.Status.Approval = &v1beta1.ApprovalRecord{Digest: "sha256:1"}
	waiting.Status.Consequences = consent.Statement{Volumes: &v1beta1.Volumes{Empty: []string{"orders/db"}}}.ForRun(waiting).Lines()
	waiting.Status.Waiting = &v1beta1.Waiting{For: "an approval", Since: asked}
	for week, took := range []int{771, 655, 640, 688, 0, 701, 742, 975, 810, 795} {
		r := f.run(fmt.Sprintf("prod-us-drill-%d", 10-week), "prod-us", v1beta1.OperationDrill, time.Duration(2+7*week)*oneDay+9*time.Hour+20*time.Minute)
		if finish(toWaves(r), time.Duration(took)*s); week == 0 {
			f.store(t, r, nil)
		}
	}
	return f
}

// thousand returns 1,000 clusters on 20 schedules. Every tenth is blocked, held, and has a run.
func thousand(t testing.TB, namespace string) *fleet {
	f, long := &fleet{namespace: namespace}, strings.Repeat("<word> ", 140)
	for i := range 20 {
		s := f.schedule(fmt.Sprint("team-", i), fmt.Sprint(i), fmt.Sprintf("%d 20 * * 1-5", i), fmt.Sprintf("%d 8 * * 1-5", i))
		s.Spec.Jitter = &v1beta1.Duration{Duration: 10 * time.Minute}
	}
	for i := range 1000 {
		p := f.plan(clusterName(i), fmt.Sprint(i/50), i%3 != 0, time.Duration(400+i)*time.Second, oneDay)
		switch i % 10 {
		case 0:
			block(p, v1beta1.Finding{Check: "Rendering", Severity: v1beta1.SeverityBlocker, Message: long})
		case 1:
			f.hold(p.Name, long, time.Duration(6*60+i)*time.Minute)
		case 2:
			toWaves(f.run(p.Name, p.Name, v1beta1.OperationRebuild, 6*time.Minute))
		}
	}
	for i := range 20 {
		finish(toWaves(f.run(fmt.Sprint("drill-", i), clusterName(0), v1beta1.OperationDrill, time.Duration(i+1)*oneDay)), 10*time.Minute)
	}
	large := toWaves(f.run("large", clusterName(0), v1beta1.OperationRebuild, time.Hour))
	finish(large, 0)
	content := reporttest.Report(10_000)
	last := &content.Waves[len(content.Waves)-1].Objects[7]
	last.Failed, last.Status, last.Message = true, "Failed", long
	f.store(t, large, content)
	return f
}

// clusterName returns a name of the maximum length.
func clusterName(i int) string { return fmt.Sprintf("%s-%04d", strings.Repeat("c", 45), i) }
