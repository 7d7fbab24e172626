package run

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/report/why"
	"github.com/refloat-dev/refloat/recovery/states"
)

func TestWhyUsesTheZoneOfTheTerminal(t *testing.T) {
	var out strings.Builder
	answer := why.Answer{Since: new(time.Date(2026, 1, 2, 3, 5, 5, 0, time.UTC))}
	if err := writeAnswer(&out, answer, time.FixedZone("CET", 3600)); err != nil || !strings.Contains(out.String(), "Since  Jan 2 04:05 CET (") {
		t.Errorf("%v:\n%s", err, out.String())
	}
}

func wantFits(t *testing.T, out string) {
	t.Helper()
	for line := range strings.SplitSeq(out, "\n") {
		if !text.Fits(line) {
			t.Errorf("this line is too long: %s", line)
		}
	}
}

func TestWhyAndApprovalsFitTheTerminal(t *testing.T) {
	const command = "refloat run approve dev-rebuild-x7k2p -n fleet"
	prose := strings.Repeat("word ", 30)
	var out strings.Builder
	answer := why.Answer{Cause: prose, Next: prose, Do: []string{prose + "so: " + command}, Consequences: []string{prose}}
	if err := writeAnswer(&out, answer, time.UTC); err != nil || !strings.Contains(out.String(), command) {
		t.Errorf("%v:\n%s", err, &out)
	}
	statement := consent.Statement{Cluster: strings.Repeat("c", 50)}
	if err := confirm(cli.Env{Err: &out}, Teardown, "fleet", statement, ""); err == nil || !strings.Contains(out.String(), statement.Cluster) {
		t.Errorf("%v:\n%s", err, &out)
	}
	wantFits(t, out.String())
}

func TestWhyTakesAPolicy(t *testing.T) {
	policy := &v1beta1.FailoverPolicy{ObjectMeta: inFleet("watch")}
	policy.Spec.PlanRef.Name, policy.Spec.StandbyRef = "prod", &v1beta1.PlanReference{Name: "spare"}
	policy.Status.Outages = []v1beta1.Outage{{Since: at(0)}}
	policy.Status.Conditions = []metav1.Condition{
		{Type: v1beta1.ConditionClusterHealthy, Status: metav1.ConditionFalse, Message: "api-server: no answer"},
		{Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse, Reason: v1beta1.ReasonHeld, Message: "a hold blocks runs"},
	}
	c := fakeapi.Management(t, interceptor.Funcs{}, policy)
	for name, found := range map[string]bool{"watch": true, "policy/watch": true, "nope": false, "policy/nope": false} {
		var out strings.Builder
		answer, err := explain(t.Context(), cli.Env{Err: &out}, c, client.ObjectKey{Namespace: "fleet", Name: name})
		if (err == nil) != found {
			t.Fatalf("%s: %v", name, err)
		}
		if err := writeAnswer(&out, answer, time.UTC); err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{
			"Cluster of plan prod: Outage\n", "Why    api-server: no answer\nReason Held\n", "Next   a hold blocks runs\n",
			"(needs the role refloat-operator):\n         refloat failover prod -n fleet\n",
		} {
			if found && !strings.Contains(out.String(), want) {
				t.Errorf("%s: want %q in:\n%s", name, want, &out)
			}
		}
	}
}

func TestWhyOfAPolicyAdvisesNoSecondRun(t *testing.T) {
	policy := &v1beta1.FailoverPolicy{ObjectMeta: inFleet("watch")}
	policy.Spec.PlanRef.Name, policy.Status.Outages = "prod", []v1beta1.Outage{{Since: at(0)}}
	for operation, want := range map[v1beta1.Operation]string{
		v1beta1.OperationRebuild: "refloat why by-hand", v1beta1.OperationDrill: "refloat rebuild --ungraceful prod",
	} {
		run := &v1beta1.RecoveryRun{ObjectMeta: inFleet("by-hand")}
		run.Spec.PlanRef.Name, run.Spec.Operation = "prod", operation
		c := fakeapi.Management(t, interceptor.Funcs{}, policy.DeepCopy(), run)
		answer, err := explain(t.Context(), cli.Env{}, c, client.ObjectKey{Namespace: "fleet", Name: "policy/watch"})
		if err != nil || len(answer.Do) != 1 || !strings.Contains(answer.Do[0], want) {
			t.Errorf("during a %s: %q, %v", operation, answer.Do, err)
		}
	}
}

func TestWhyOfAPlanInAnOutage(t *testing.T) {
	since := time.Date(2026, 1, 2, 3, 0, 0, 0, time.UTC)
	policy := &v1beta1.FailoverPolicy{ObjectMeta: inFleet("watch")}
	policy.Spec.PlanRef.Name, policy.Status.Outages = "prod", []v1beta1.Outage{{}}
	policy.Status.Outages[0].Since.Time = since
	before, after := new(metav1.NewMicroTime(since.Add(-time.Hour))), new(metav1.NewMicroTime(since.Add(time.Hour)))
	for name, test := range map[string]struct {
		named     string
		operation v1beta1.Operation
		finished  *metav1.MicroTime
		outage    bool
	}{
		"an earlier rebuild":  {"prod", v1beta1.OperationRebuild, before, true},
		"a teardown":          {"prod", v1beta1.OperationTeardown, nil, true},
		"a drill":             {"prod", v1beta1.OperationDrill, nil, true},
		"a running rebuild":   {"prod", v1beta1.OperationRebuild, nil, false},
		"a later rebuild":     {"prod", v1beta1.OperationRebuild, after, false},
		"the name of the run": {"by-hand", v1beta1.OperationTeardown, nil, false},
	} {
		run := &v1beta1.RecoveryRun{ObjectMeta: inFleet("by-hand")}
		run.Spec.PlanRef.Name, run.Spec.Operation, run.Status.FinishedAt = "prod", test.operation, test.finished
		c := fakeapi.Management(t, interceptor.Funcs{}, policy.DeepCopy(), run)
		env := cli.Env{Access: &cli.Access{}, Err: &strings.Builder{}}
		answer, _ := explain(t.Context(), env, c, client.ObjectKey{Namespace: "fleet", Name: test.named}) // it has no kubeconfig
		if (answer.State == states.Outage) != test.outage || answer.Plan != "prod" {
			t.Errorf("%s: %+v", name, answer)
		}
	}
}
