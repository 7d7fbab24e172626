package controller

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

// losing returns a preview with one object and one volume.
func losing() *loss.Preview {
	at := time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)
	return &loss.Preview{Total: 2, Lost: []loss.Item{
		{What: loss.Object, Class: loss.Lost, ID: manifests.ID{Kind: "ConfigMap", Namespace: "shop", Name: "mine"}, By: loss.Writer{Manager: "kubectl-create", Time: &at, Person: true}},
		{What: loss.Data, Class: loss.Lost, ID: manifests.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: "data"}},
	}}
}

func policy(change func(*v1beta1.LossPolicy)) func(*v1beta1.RecoveryPlan) {
	return func(p *v1beta1.RecoveryPlan) { change(&p.Spec.Teardown.Loss) }
}

// TestLossBeforeDeletion checks every result of a preview with each policy. If the run is refused,
// the cluster is unchanged.
func TestLossBeforeDeletion(t *testing.T) {
	disposable := func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjectsAndVolumes }
	scratch := func(p *v1beta1.RecoveryPlan) { p.Spec.Teardown.Disposable = v1beta1.DisposableObjects }
	allow := policy(func(l *v1beta1.LossPolicy) { l.Unreachable = v1beta1.UnreachableAllowRebuild })
	lost := func(w *world) { w.engine.loss = losing() }
	dead := func(w *world) { w.store.Workload(w.uid("dev")).Stop() }
	unready := func(w *world) { w.store.Workload(w.uid("dev")).SetUnready(); w.engine.loss = losing() }
	denies := func(w *world) { w.store.Workload(w.uid("dev")).Deny() }
	unreadable := func(w *world) {
		w.engine.lossErr = errors.New("the API server does not answer for metrics.k8s.io/v1beta1")
	}
	for name, test := range map[string]struct {
		plan      func(*v1beta1.RecoveryPlan)
		world     func(*world)
		operation v1beta1.Operation
		overrides []v1beta1.Override
		reason    string // reason of the refusal; empty if the cluster may be deleted
		says      string
	}{
		"nothing lost":                  {operation: v1beta1.OperationTeardown},
		"lost, teardown":                {world: lost, operation: v1beta1.OperationTeardown, reason: "WouldLose", says: "1 object, 1 volume would be lost with Cluster dev: ConfigMap shop/mine, written by kubectl-create at 2026-06-01T12:00:00Z, the data of PersistentVolumeClaim shop/data"},
		"lost, rebuild":                 {world: lost, operation: v1beta1.OperationRebuild, reason: "WouldLose", says: "refloat loss plan"},
		"lost, drill":                   {world: lost, operation: v1beta1.OperationDrill},
		"lost, overridden":              {overrides: []v1beta1.Override{v1beta1.OverrideLoss}, world: lost, operation: v1beta1.OperationTeardown},
		"lost, another override":        {overrides: []v1beta1.Override{v1beta1.OverrideUnrecoverable}, world: lost, operation: v1beta1.OperationTeardown, reason: "WouldLose"},
		"dead, teardown":                {world: dead, operation: v1beta1.OperationTeardown, reason: "LossUnknown", says: "does not answer"},
		"dead, rebuild":                 {world: dead, operation: v1beta1.OperationRebuild, reason: "LossUnknown", says: "--ungraceful"},
		"dead, rebuild allowed":         {plan: allow, world: dead, operation: v1beta1.OperationRebuild},
		"dead, only rebuild allowed":    {plan: allow, world: dead, operation: v1beta1.OperationTeardown, reason: "LossUnknown"},
		"dead, disposable":              {plan: disposable, world: dead, operation: v1beta1.OperationTeardown},
		"dead, only objects disposable": {plan: scratch, world: dead, operation: v1beta1.OperationTeardown, reason: "LossUnknown"},
		"dead, drill":                   {world: dead, operation: v1beta1.OperationDrill},
		"alive, and denies":             {plan: allow, world: denies, operation: v1beta1.OperationRebuild, reason: "LossUnknown", says: "answers, but the credentials of its kubeconfig may not read"},
		"calls itself unready":          {plan: allow, world: unready, operation: v1beta1.OperationRebuild, reason: "WouldLose", says: "ConfigMap shop/mine"},
		"half readable":                 {world: unreadable, operation: v1beta1.OperationTeardown, reason: "LossUnknown", says: "metrics.k8s.io"},
		"half readable, not that dead":  {plan: allow, world: unreadable, operation: v1beta1.OperationRebuild, reason: "LossUnknown", says: "kubectl get apiservices"},
		"half readable, disposable":     {plan: disposable, world: unreadable, operation: v1beta1.OperationRebuild, reason: "LossUnknown", says: "--override loss"},
		"half readable, overridden":     {overrides: []v1beta1.Override{v1beta1.OverrideLoss}, world: unreadable, operation: v1beta1.OperationRebuild},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(test.plan)
			inc := w.existing(earlier)
			if test.world != nil {
				test.world(w)
			}
			w.requestRun("run", test.operation)
			w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Overrides = test.overrides })
			run := w.finish("run")
			if f := run.Status.Failure; test.reason == "" && f != nil || test.reason != "" && (f == nil || f.Reason != test.reason || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, test.says)) {
				t.Fatalf("failure %+v, want %q that says %q", f, test.reason, test.says)
			}
			if test.reason != "" && (w.uid("dev") != inc.UID || len(w.deletes) > 0) {
				t.Error("the cluster was touched")
			}
			if w.engine.loss != nil && test.operation != v1beta1.OperationDrill {
				if r := w.report(run); r.Loss == nil || len(r.Loss.Lost) != 2 || run.Status.Loss == nil ||
					!strings.HasSuffix(teardown.LossFound{Preview: r.Loss}.Consequences()[0], "objects 1, fields 0, volumes 1.") {
					t.Errorf("report %+v, status %+v", r.Loss, run.Status.Loss)
				}
			}
		})
	}
}

// TestOneMissedAnswerIsNotDead checks that a cluster that is silent for a short time does not count
// as dead.
func TestOneMissedAnswerIsNotDead(t *testing.T) {
	w := newWorld(t)
	w.plan(policy(func(l *v1beta1.LossPolicy) { l.Unreachable = v1beta1.UnreachableAllowRebuild }))
	w.existing(earlier)
	w.engine.lossErr = errors.New("connection refused")
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "connection refused")
	})
	w.engine.lossErr, w.engine.loss = nil, losing()
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "WouldLose" {
		t.Errorf("failure %+v", f)
	}
}

// TestSilenceCountsFromItsBeginning checks that silence counts from its start, not from that of the
// phase.
func TestSilenceCountsFromItsBeginning(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.onRender = func(int) error { w.clock.Step(recovery.SilenceTimeout + time.Second); return nil }
	w.engine.lossErr = errors.New("connection refused")
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "another try", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "connection refused")
	})
	w.engine.lossErr, w.engine.onRender = nil, nil
	if f := w.finish("run").Status.Failure; f != nil {
		t.Errorf("failure %+v", f)
	}
}

// TestRulesOfAPlan checks that the loss rules of a plan are converted.
func TestRulesOfAPlan(t *testing.T) {
	w := newWorld(t)
	until := metav1.NewTime(w.clock.Now().Add(time.Hour).Truncate(time.Second))
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.Teardown.Disposable = v1beta1.DisposableObjects
		p.Spec.Teardown.Loss.Waivers = []v1beta1.LossWaiver{
			{Leftover: "192.0.2.1", Reason: "allows no loss", Until: until},
			{Object: v1beta1.ObjectPattern{Kind: "Job", Name: "x-*"}, Reason: "done", Until: until},
		}
	})
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	w.finish("run")
	got := w.engine.asksFor
	if got.Rules.Backups != nil || !got.Rules.DisposableObjects || got.Rules.DisposableVolumes || len(got.Rules.Waivers) != 1 ||
		got.Rules.Waivers[0].Pattern != (manifests.Pattern{Kind: "Job", Name: "x-*"}) || !got.Rules.Waivers[0].Until.Equal(until.Time) {
		t.Errorf("rules %+v", got.Rules)
	}
	want := teardown.ExpectedOn(v1beta1.RecoveryPlanSpec{BootstrapSecrets: []v1beta1.BootstrapSecret{{SecretRef: v1beta1.LocalSecretReference{Name: "age"}, Namespace: "flux-system"}}})
	if len(got.Expected) != 2 || got.Expected[0] != want[0] || got.ClusterID == "" {
		t.Errorf("expected %v, cluster %q", got.Expected, got.ClusterID)
	}
}

func TestBackupMustOutlastTheWeekend(t *testing.T) {
	w := newWorld(t)
	schedule, monday := w.nightly(), metav1.NewTime(w.clock.Now().Add(60*time.Hour)).Rfc3339Copy()
	schedule.Status.NextRebuild = &monday
	w.must(w.store.Store.Status().Update(t.Context(), schedule))
	r := &destroyer.Destroyer{Env: w.r.Env}
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		schedule  *v1beta1.ScheduledTime
		rebuild   time.Time
	}{
		"scheduled teardown":   {v1beta1.OperationTeardown, &v1beta1.ScheduledTime{Name: schedule.Name}, monday.Time},
		"scheduled rebuild":    {v1beta1.OperationRebuild, &v1beta1.ScheduledTime{Name: schedule.Name}, w.clock.Now()},
		"the schedule is gone": {v1beta1.OperationTeardown, &v1beta1.ScheduledTime{Name: "gone"}, w.clock.Now()},
		"manual teardown":      {v1beta1.OperationTeardown, nil, w.clock.Now()},
	} {
		run := &v1beta1.RecoveryRun{Namespace: namespace, Spec: v1beta1.RecoveryRunSpec{Operation: test.operation, Schedule: test.schedule}}
		if got, err := r.BackupNeededAt(t.Context(), run); err != nil || !got.Equal(test.rebuild.Add(time.Hour)) {
			t.Errorf("%s: backups must last until %v, want an hour after %v: %v", name, got, test.rebuild, err)
		}
	}
}
