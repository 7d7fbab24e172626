package run

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/progress"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// succeededAfter returns a run that has passed some phases.
func succeededAfter(operation v1beta1.Operation, phases string) *v1beta1.RecoveryRun {
	run := named(drillAt(3))
	run.Spec.Operation, run.Status.Phases = operation, nil
	for name := range strings.FieldsSeq(phases) {
		run.Status.Phases = append(run.Status.Phases, v1beta1.PhaseRecord{Name: v1beta1.Phase(name), StartedAt: at(0), FinishedAt: atp(time.Second)})
	}
	return run
}

// TestASuccessIsShort follows runs whose reports have many notes and many objects that are not provable.
func TestASuccessIsShort(t *testing.T) {
	stored := &report.Report{Run: "dev-1", Verification: &report.Verification{}}
	for i := range 20 {
		stored.Notes = append(stored.Notes, fmt.Sprint("note ", i))
		stored.Verification.Details.NotProvable = append(stored.Verification.Details.NotProvable, report.Finding{ID: fmt.Sprint("Job shop/job-", i)})
	}
	raw, err := stored.Compress()
	if err != nil {
		t.Fatal(err)
	}
	for operation, phases := range map[v1beta1.Operation]string{
		v1beta1.OperationRebuild:  "Preflight Approval Teardown Provision Bootstrap Secrets Waves Verify Register",
		v1beta1.OperationDrill:    "Preflight Provision Bootstrap Secrets Waves Verify Cleanup",
		v1beta1.OperationTeardown: "Preflight Approval Teardown",
		v1beta1.OperationFailover: "Preflight Approval Fence Provision Bootstrap Secrets Waves Verify Switch Commit",
	} {
		run := succeededAfter(operation, phases)
		run.Status.ReportBytes = 1000
		held := &corev1.ConfigMap{Namespace: "fleet", Name: "dev-1-report", BinaryData: map[string][]byte{report.ConfigMapKey: raw}}
		c := fakeapi.Management(t, interceptor.Funcs{}, run, held)
		for _, verbose := range []bool{false, true} {
			var out bytes.Buffer
			env := cli.Env{Access: &cli.Access{Details: verbose}, Out: &out, Err: &out}
			if err := follow(t.Context(), env, c, client.ObjectKeyFromObject(run), followOptions{}); err != nil {
				t.Fatal(err)
			}
			lines := strings.Split(strings.TrimSpace(out.String()), "\n")
			const heading = 1 // the line that names the run
			if !verbose && heading+len(lines) > 15 || !strings.Contains(lines[len(lines)-1], " succeeded") {
				t.Errorf("%s prints:\n%s", operation, &out)
			}
			if strings.Contains(out.String(), "job-19") != verbose || strings.Contains(out.String(), "note 19") != verbose {
				t.Errorf("%s, with -v %t, prints:\n%s", operation, verbose, &out)
			}
		}
	}
}

func TestALogHasOneWaitForEachPhase(t *testing.T) {
	var out bytes.Buffer
	view := newRunView(cli.Env{Err: &out})
	view.show(drillAt(1))
	view.beat() // a short phase can meet one heartbeat
	for applied := range int32(9) {
		run := drillAt(2)
		run.Status.Progress.Applied = applied
		view.show(run)
		view.beat()
	}
	if strings.Count(out.String(), "◎") != 1 || !strings.Contains(out.String(), "◎ Waves") {
		t.Errorf("it prints:\n%s", &out)
	}
}

func TestTheAnswerFitsInALine(t *testing.T) {
	late := succeededAfter(v1beta1.OperationFailover, "Preflight")
	late.Status.RecoveredAt, late.Status.DownSince = atp(95*time.Minute), atp(-time.Hour)
	late.Status.Pinned = &v1beta1.PinnedInputs{}
	late.Status.Pinned.Plan.Objective.RecoveryTime = &v1beta1.Duration{Duration: 90 * time.Minute}
	late.Status.Conditions = append(late.Status.Conditions, metav1.Condition{Type: v1beta1.ConditionObjectiveMet, Status: "False"})
	failed := succeededAfter(v1beta1.OperationRebuild, "Preflight")
	failed.Status.Conditions[0].Status, failed.Status.Conditions[0].Message = "False", strings.Repeat("a long reason ", 20)
	for want, run := range map[string]*v1beta1.RecoveryRun{"✔ failover succeeded, but missed its objective": late, "✗ rebuild failed": failed} {
		lines := progress.Outcome(run)
		if len(lines) != 2 || lines[1] != want || utf8.RuneCountInString(lines[1]) > 80 {
			t.Errorf("%q, want the details and then %q", lines, want)
		}
	}
}

func TestProgressIsWrappedOnlyOnATerminal(t *testing.T) {
	const command = "kubectl annotate cluster dev -n fleet refloat.dev/plan=dev"
	run := succeededAfter(v1beta1.OperationRebuild, "Preflight")
	run.Status.Phases[0].Message = "Cluster dev belongs to another plan. Hand it over: " + command
	for terminal, lines := range map[bool]int{false: 1, true: 2} {
		var out strings.Builder
		env := cli.Env{Err: &out, Terminal: terminal}
		for _, env := range []cli.Env{env, {Err: progressOf{&sharedProgress{env: env}, "dev"}}} {
			out.Reset()
			newRunView(env).show(run)
			if got := out.String(); strings.Count(got, "\n") != lines || !strings.Contains(got, command) || !strings.Contains(got, "Preflight     1") {
				t.Errorf("want %d lines, with the columns and the command:\n%s", lines, got)
			}
		}
	}
}

func TestAFinishedPhaseIsNotTheCurrentOne(t *testing.T) {
	run := succeededAfter(v1beta1.OperationTeardown, "Preflight Teardown")
	run.Status.FinishedAt, run.Status.Conditions, run.Status.Waiting = nil, nil, nil
	for _, smart := range []bool{false, true} {
		var out bytes.Buffer
		view := newRunView(cli.Env{Err: &out})
		view.smart = smart
		view.show(run)
		view.beat()
		view.beat()
		if strings.Contains(out.String(), "◎") {
			t.Errorf("it prints:\n%s", &out)
		}
	}
}

func TestAFailoverWithoutASwitchHookSaysSo(t *testing.T) {
	for name, test := range map[string]struct {
		hooks   []v1beta1.SwitchHook
		failure *v1beta1.Failure
		says    bool
	}{
		"no hook": {says: true},
		"a hook":  {hooks: []v1beta1.SwitchHook{{Name: "dns"}}},
		"failed":  {failure: &v1beta1.Failure{Phase: v1beta1.PhaseCommit}},
	} {
		run := succeededAfter(v1beta1.OperationFailover, "Preflight Fence Verify Commit")
		run.Status.Failover, run.Status.Failure = &v1beta1.FailoverRecord{}, test.failure
		run.Status.Pinned = &v1beta1.PinnedInputs{}
		run.Status.Pinned.FromPlan.Failover = &v1beta1.PlanFailover{Switch: test.hooks}
		var out bytes.Buffer
		newRunView(cli.Env{Err: &out}).result(run)
		page, summary := fmt.Sprint(why.Explain(run, time.Time{}, "").Do), fmt.Sprint(report.SummaryOf(report.Build(run, nil)))
		for _, shown := range []string{out.String(), page, summary} {
			if strings.Contains(shown, "point DNS at the new cluster yourself") != test.says {
				t.Errorf("%s shows:\n%s", name, shown)
			}
		}
	}
}
