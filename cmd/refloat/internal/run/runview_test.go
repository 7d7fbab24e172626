package run

import (
	"bytes"
	"io"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/report/progress"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

func at(d time.Duration) metav1.MicroTime { return metav1.NewMicroTime(noon.Add(d)) }

func atp(d time.Duration) *metav1.MicroTime { t := at(d); return &t }

// drillAt returns a drill after the given number of steps.
func drillAt(step int) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationDrill}}
	run.Status.StartedAt = atp(0)
	if step >= 1 {
		run.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhasePreflight, StartedAt: at(0)}}
		run.Status.Waiting = &v1beta1.Waiting{For: "the repository"}
	}
	if step >= 2 {
		run.Status.Phases[0].FinishedAt = atp(time.Second)
		run.Status.Phases[0].Message = "commit 0123456, 9 objects in 3 waves"
		run.Status.Phases = append(run.Status.Phases, v1beta1.PhaseRecord{Name: v1beta1.PhaseWaves, StartedAt: at(time.Second)})
		run.Status.Waiting = &v1beta1.Waiting{For: "Deployment.apps shop/web"}
		run.Status.Progress = &v1beta1.Progress{Total: 9, Applied: 4, Healthy: 3, Wave: 2}
	}
	if step >= 3 {
		run.Status.Phases[1].FinishedAt = atp(9 * time.Second)
		run.Status.FinishedAt = atp(9 * time.Second)
		run.Status.RecoveredAt = atp(9 * time.Second)
		run.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionSucceeded, Status: metav1.ConditionTrue}}
	}
	return run
}

func TestRunViewInALog(t *testing.T) {
	var out bytes.Buffer
	view := newRunView(cli.Env{Err: &out})
	view.verbose = true
	for step := range 4 {
		view.show(drillAt(step))
		view.show(drillAt(step)) // an unchanged state is not printed twice
		if step == 2 {
			view.beat()
		}
	}
	want := `◎ Preflight           waiting for the repository
✔ Preflight     1.0s  commit 0123456, 9 objects in 3 waves
◎ Waves               wave 2, 4 of 9 applied, 3 healthy; waiting for Deployment.apps shop/web
◎ Waves               wave 2, 4 of 9 applied, 3 healthy; waiting for Deployment.apps shop/web
✔ Waves         8.0s
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("log (-want +got):\n%s", diff)
	}
}

// TestStanding checks the last sentence for each state of a run.
func TestStanding(t *testing.T) {
	queued := drillAt(0)
	queued.Status.Waiting = &v1beta1.Waiting{For: "run dev-0 to finish"}
	busy := drillAt(2)
	busy.Status.Waiting = nil
	for want, run := range map[string]*v1beta1.RecoveryRun{
		"no status yet":                            nil,
		"queued, waiting for the controller":       drillAt(0),
		"queued, waiting for run dev-0 to finish":  queued,
		"in Preflight, waiting for the repository": drillAt(1),
		"in Waves": busy,
	} {
		view := newRunView(cli.Env{Err: io.Discard})
		if run != nil {
			view.show(run)
		}
		if view.standing != want {
			t.Errorf("%q, want %q", view.standing, want)
		}
	}
}

func TestRunViewOfAFinishedRunReturnsAtOnce(t *testing.T) {
	var out bytes.Buffer
	newRunView(cli.Env{Err: &out}).show(drillAt(3))
	want := `✔ Preflight     1.0s  commit 0123456, 9 objects in 3 waves
✔ Waves         8.0s
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("log (-want +got):\n%s", diff)
	}
}

// TestARetryIsTimedFromTheFirstRun checks that the time counts from the first run, like in the
// report.
func TestARetryIsTimedFromTheFirstRun(t *testing.T) {
	run := named(drillAt(3))
	run.Status.Retried = &v1beta1.RetriedRun{Name: "first", StartedAt: at(-time.Minute)}
	if got, want := progress.Outcome(run)[0], "✔ drill succeeded: recovery time 1m9s"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// TestRunViewShowsAFailureOnce checks that the next line does not repeat a long message.
func TestRunViewShowsAFailureOnce(t *testing.T) {
	run := drillAt(1)
	run.Name, run.Namespace = "dev-1", "fleet"
	run.Status.Phases[0].FinishedAt, run.Status.Phases[0].Message = atp(time.Second), "repository X cannot be read"
	run.Status.FinishedAt = atp(time.Second)
	run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhasePreflight, Reason: "RepositoryUnusable", Message: "repository X cannot be read"}
	run.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionSucceeded, Status: metav1.ConditionFalse, Message: "repository X cannot be read"}}
	var out bytes.Buffer
	view := newRunView(cli.Env{Err: &out})
	view.show(run)
	view.result(run)
	want := `✗ Preflight     1.0s  repository X cannot be read
  Details: refloat why dev-1 -n fleet
✗ drill failed: RepositoryUnusable in Preflight
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Errorf("log (-want +got):\n%s", diff)
	}
	run.Status.Phases[0].Message = ""
	out.Reset()
	view.result(run)
	if want := "✗ drill failed: repository X cannot be read\n"; out.String() != want {
		t.Errorf("%q, want %q", out.String(), want)
	}
	run.Status.Failure.Reason = v1beta1.ReasonDrillRefused
	if got := progress.Outcome(run)[0]; got != "✗ drill was refused: repository X cannot be read" {
		t.Errorf("the answer is %q, but why and get runs say Refused", got)
	}
}

func TestOutcomeExitCode(t *testing.T) {
	condition := func(kind string, status metav1.ConditionStatus) metav1.Condition {
		return metav1.Condition{Type: kind, Status: status}
	}
	tests := map[string]struct {
		conditions []metav1.Condition
		want       int
	}{
		"succeeded":        {[]metav1.Condition{condition("Succeeded", "True")}, cli.ExitDone},
		"objective met":    {[]metav1.Condition{condition("Succeeded", "True"), condition("ObjectiveMet", "True")}, cli.ExitDone},
		"objective missed": {[]metav1.Condition{condition("Succeeded", "True"), condition("ObjectiveMet", "False")}, cli.ExitObjectiveMissed},
		"failed":           {[]metav1.Condition{condition("Succeeded", "False")}, cli.ExitFailed},
		"failed and late":  {[]metav1.Condition{condition("Succeeded", "False"), condition("ObjectiveMet", "False")}, cli.ExitFailed},
		"no outcome":       {nil, cli.ExitFailed},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			run := &v1beta1.RecoveryRun{}
			run.Status.Conditions = test.conditions
			if got := cli.ExitCode(Outcome(run)); got != test.want {
				t.Errorf("exit code %d, want %d", got, test.want)
			}
		})
	}
}

func TestConfirm(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{}
	plan.Spec.Cluster.Name = "prod-eu"
	tests := map[string]struct {
		given string
		ok    bool
	}{
		"right name":                  {"prod-eu", true},
		"wrong name":                  {"prod-us", false},
		"no name and no terminal":     {"", false},
		"name with another character": {"prod-eu ", false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			tty := cli.Env{In: &bytes.Buffer{}, Out: &bytes.Buffer{}, Err: &bytes.Buffer{}, Getenv: func(string) string { return "" }}
			err := confirm(tty, Teardown, "fleet", consent.OfPlans(plan, plan, v1beta1.OperationTeardown, true), test.given)
			if (err == nil) != test.ok {
				t.Errorf("confirm: %v, want ok %v", err, test.ok)
			}
			if err != nil && cli.ExitCode(err) != cli.ExitUsage {
				t.Errorf("exit code %d, want %d", cli.ExitCode(err), cli.ExitUsage)
			}
		})
	}
}
