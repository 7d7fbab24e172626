package run

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/fleet/status"
)

func inFleet(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "fleet", Name: name} }

// TestStatus checks that a cluster that is down is shown as down although its plan is Ready, and that
// times are in the zone of the terminal.
func TestStatus(t *testing.T) {
	now := time.Date(2026, 12, 1, 13, 0, 0, 0, time.FixedZone("CET", 3600))
	plan := func(name string) *v1beta1.RecoveryPlan {
		p := &v1beta1.RecoveryPlan{ObjectMeta: inFleet(name)}
		p.Spec.Cluster.Name = name
		p.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionReady, Status: metav1.ConditionTrue}}
		p.Status.LastRuns = []v1beta1.LastRun{{Result: v1beta1.ResultSucceeded, Proves: true, RecoveryTime: metav1.Duration{Duration: 482100 * time.Millisecond}, FinishedAt: metav1.NewTime(now.AddDate(0, 0, -3))}}
		return p
	}
	c := fakeapi.Management(t, interceptor.Funcs{}, plan("dev"), plan("qa"), &clusterv1.Cluster{ObjectMeta: inFleet("dev")},
		&v1beta1.Hold{ObjectMeta: inFleet("h"), Spec: v1beta1.HoldSpec{
			PlanRef: &v1beta1.PlanReference{Name: "dev"}, Reason: "load\ntest\x1b", Until: &metav1.Time{Time: now.Add(10 * time.Hour)},
		}},
		&v1beta1.RecoverySchedule{ObjectMeta: inFleet("office"), Spec: v1beta1.RecoveryScheduleSpec{
			PlanSelector: &metav1.LabelSelector{}, Teardown: &v1beta1.TeardownTimes{Cron: "0 19 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 7 * * *"},
		}})
	for _, test := range []struct {
		options statusOptions
		want    string
	}{
		{statusOptions{namespace: "fleet"}, `PLAN   STATE   UNTIL                RECOVERABLE   RECOVERY
dev    Up      today 23:00 CET      unknown       8m2s
qa     Down    tomorrow 08:00 CET   unknown       8m2s

dev: held: load test` + "\ufffd\n"},
		{statusOptions{plans: []string{"qa"}}, "RECOVERY\nfleet/qa   Down"},
		{statusOptions{output: "json"}, `"at": "2026-12-02T07:00:00Z"`},
		{statusOptions{namespace: "other"}, `no plans found in namespace "other". For all namespaces, add -A`},
		{statusOptions{plans: []string{"nope"}}, `plan "nope" not found in any namespace`},
	} {
		var out strings.Builder
		if err := showStatus(t.Context(), cli.Env{Out: &out, Err: &out}, c, test.options, now); err != nil {
			out.WriteString(err.Error())
		}
		if !strings.Contains(out.String(), test.want) {
			t.Errorf("%+v: want %q in:\n%s", test.options, test.want, out.String())
		}
	}
}

func TestRecoverableColumn(t *testing.T) {
	expiry := &v1beta1.Expiry{At: metav1.Date(2027, 3, 3, 12, 0, 0, 0, time.UTC)}
	for want, cluster := range map[string]status.Cluster{
		"yes":              {Recoverable: metav1.ConditionTrue},
		"until 2027-03-03": {Recoverable: metav1.ConditionTrue, RecoverableUntil: expiry},
		"no":               {Recoverable: metav1.ConditionFalse},
		"unknown":          {Recoverable: metav1.ConditionUnknown},
	} {
		if got := (statusView{clusters: []*status.Cluster{&cluster}, now: noon}).table(); !strings.Contains(got, "  "+want+"  ") {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}

// TestFindRun checks which run why and report choose for a name.
func TestFindRun(t *testing.T) {
	run := func(name, plan string, finished int64) *v1beta1.RecoveryRun {
		r := &v1beta1.RecoveryRun{ObjectMeta: inFleet(name)}
		if r.Spec.PlanRef.Name = plan; finished > 0 {
			r.Status.FinishedAt = &metav1.MicroTime{Time: time.Unix(finished, 0)}
		}
		return r
	}
	over := run("over", "prod", 1)
	over.Spec.Operation = v1beta1.OperationFailover
	over.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "standby"}}
	c := fakeapi.Management(t, interceptor.Funcs{}, over, run("a-last", "dev", 2), run("b-first", "dev", 1), run("c-current", "dev", 0),
		run("qa", "dev", 1), run("of-qa", "qa", 1), run("only", "new", 0), &v1beta1.RecoveryPlan{ObjectMeta: inFleet("unused")})
	for _, test := range []struct {
		name     string
		finished bool
		want     string
	}{
		{"dev", false, "c-current"},
		{"dev", true, "a-last"},
		{"new", true, "only"},
		{"qa", false, "qa"},
		{"standby", true, "over"},
		{"unused", false, "plan unused has no runs"},
		{"nope", false, `run or plan "nope" not found`},
	} {
		found, err := findRun(t.Context(), cli.Env{Err: &strings.Builder{}}, c, client.ObjectKey{Namespace: "fleet", Name: test.name}, test.finished)
		if err == nil && found.Name != test.want || err != nil && (cli.ExitCode(err) != cli.ExitUsage || !strings.HasPrefix(err.Error(), test.want)) {
			t.Errorf("%+v: %+v, %v", test, found, err)
		}
	}
	if requireUnambiguous(t.Context(), c, client.ObjectKey{Namespace: "fleet", Name: "standby"}, over) == nil {
		t.Error("the name of the standby answers the failover of the primary")
	}
}
