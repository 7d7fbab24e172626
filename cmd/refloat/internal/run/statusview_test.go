package run

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// troubledFleet has an outage, two plans with the same bad commit, and a standby that has taken over.
func troubledFleet(now time.Time) (objects []client.Object) {
	add := func(name string, up bool) (*v1beta1.RecoveryPlan, *v1beta1.ClusterRecord) {
		plan, record := &v1beta1.RecoveryPlan{ObjectMeta: inFleet(name)}, &v1beta1.ClusterRecord{ObjectMeta: inFleet(name)}
		plan.UID, plan.Spec.Cluster.Name, plan.Spec.HourlyPrice = "plan", name, "1.20 EUR"
		plan.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionRecoverable, Status: metav1.ConditionTrue}}
		plan.Status.Check = &v1beta1.CheckStatus{CheckedAt: new(metav1.NewTime(now))}
		plan.Status.LastRuns = []v1beta1.LastRun{{
			Name: "last", Result: v1beta1.ResultSucceeded, Proves: true,
			RecoveryTime: metav1.Duration{Duration: 771 * time.Second}, FinishedAt: metav1.NewTime(now.Add(-time.Hour)),
		}}
		if objects = append(objects, plan, record); up {
			objects = append(objects, &clusterv1.Cluster{Namespace: "fleet", Name: name, UID: "cluster"})
		}
		return plan, record
	}
	for _, name := range []string{"dev-1", "dev-2"} {
		plan, record := add(name, true)
		plan.Status.Conditions[0].Status = metav1.ConditionFalse
		plan.Status.Points = []v1beta1.RecoveryPoint{{Rank: v1beta1.RankRebuilt}}
		plan.Status.Check.Findings = []v1beta1.Finding{{
			Check: verdict.CheckRendering, Severity: v1beta1.SeverityBlocker,
			Message: "commit bd2a1b490046: clusters/dev/sync.yaml:12: apps/dev/payments.yaml does not exist",
		}}
		record.Status.Schedules = []v1beta1.ScheduleRecord{{
			PlanUID: plan.UID, Since: metav1.NewMicroTime(now.AddDate(0, 0, -7)), Saved: metav1.Duration{Duration: 60 * time.Hour},
		}}
	}
	primary, _ := add("prod-eu", false)
	primary.Status.Active = &v1beta1.ActiveStatus{Plan: "prod-us"}
	_, standby := add("prod-us", true)
	standby.Spec.Incarnation = v1beta1.KnownIncarnation{UID: "cluster", Run: "over"}
	over := &v1beta1.RecoveryRun{ObjectMeta: inFleet("over"), Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover}}
	over.Status.FinishedAt, over.Status.RecoveredAt = &metav1.MicroTime{Time: now}, &metav1.MicroTime{Time: now}
	over.Status.Pinned = &v1beta1.PinnedInputs{Commit: "a405b39113a405b39113"}

	add("shop", true)
	policy := &v1beta1.FailoverPolicy{ObjectMeta: inFleet("shop")}
	policy.Spec.PlanRef.Name, policy.Spec.StandbyRef = "shop", &v1beta1.PlanReference{Name: "spare"}
	policy.Status.Outages = []v1beta1.Outage{{ClusterUID: "cluster", Since: metav1.NewMicroTime(now.Add(-5 * time.Minute))}}
	cooling := &v1beta1.FailoverPolicy{ObjectMeta: inFleet("prod-eu")}
	cooling.Spec.PlanRef.Name = "prod-eu"
	cooling.Status.Conditions = []metav1.Condition{{
		Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse, Reason: v1beta1.ReasonRateLimited,
		Message: "the policy started a run recently; the next one can start at 2026-12-01T12:50:00Z",
	}}
	return append(objects, over, policy, cooling)
}

func TestStatusOfATroubledFleet(t *testing.T) {
	now := time.Date(2026, 12, 1, 13, 0, 0, 0, time.FixedZone("CET", 3600))
	c := fakeapi.Management(t, interceptor.Funcs{}, troubledFleet(now)...)
	show := func(verbose bool) string {
		var out strings.Builder
		env := cli.Env{Access: &cli.Access{Details: verbose}, Out: &out, Err: &out}
		if err := showStatus(t.Context(), env, c, statusOptions{namespace: "fleet"}, now); err != nil {
			t.Fatal(err)
		}
		for line := range strings.SplitSeq(out.String(), "\n") {
			if len(line) > 80 {
				t.Errorf("too long: %s", line)
			}
		}
		return out.String()
	}
	const want = `Outage: shop is down since today 12:55 CET (5m ago)
  Switch to the standby (needs the role refloat-operator):
  refloat failover shop -n fleet

PLAN      STATE    UNTIL   RECOVERABLE   RECOVERY
dev-1     Up       -       no            12m51s
dev-2     Up       -       no            12m51s
prod-eu   Down     -       yes           12m51s
prod-us   Up       -       yes           12m51s
shop      Outage   -       yes           12m51s

dev-1, dev-2: cannot be rebuilt from Git, but has a recovery point:
  clusters/dev/sync.yaml:12: apps/dev/payments.yaml does not exist (commit
  bd2a1b490046)
prod-eu: failed over to plan prod-us
prod-us: active for plan prod-eu, at commit a405b39113a4
prod-us: failover policy prod-eu is not armed: the policy started a run
  recently; the next one can start at today 13:50 CET
shop: failover policy shop reports an outage

Saved since 2026-11-24: 120.0 hours, 144.00 EUR
`
	if diff := cmp.Diff(want, show(false)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if got := show(true); !strings.Contains(got, "run last (1h ago) recovered it") || !strings.Contains(got, "saved 60.0 hours, 72.00 EUR") {
		t.Errorf("-v lacks details:\n%s", got)
	}
}

func TestGetShowsLocalTimes(t *testing.T) {
	now := time.Date(2026, 12, 1, 13, 0, 0, 0, time.FixedZone("CET", 3600))
	table := metav1.Table{
		ColumnDefinitions: []metav1.TableColumnDefinition{{Name: "Next teardown"}, {Name: "Status"}},
		Rows:              []metav1.TableRow{{Cells: []any{"2026-12-01T14:50:00Z", "held until 2026-12-02T07:00:00Z"}}},
	}
	if diff := cmp.Diff("NEXT TEARDOWN     STATUS\ntoday 15:50 CET   held until tomorrow 08:00 CET\n", tableText(table, false, now)); diff != "" {
		t.Error(diff)
	}
}

func TestLocalTimesKeepCommandsValid(t *testing.T) {
	now := time.Date(2026, 3, 1, 20, 0, 0, 0, time.FixedZone("CET", 3600))
	const command = "refloat rebuild dev --compromised --before 2026-03-01T18:00:00Z"
	if got := localTimes("since 2026-03-01T18:00:00Z: "+command, now); got != "since today 19:00 CET: "+command {
		t.Error(got)
	}
}

func TestGetMovesSentencesBelowAWideTable(t *testing.T) {
	table := metav1.Table{ColumnDefinitions: []metav1.TableColumnDefinition{{Name: "Name"}, {Name: "Run"}, {Name: "Status"}, {Name: "Age"}}}
	for _, cells := range [][]any{
		{"eu", "eu-outage-20270108t165402-378c51ba", "the policy is valid and its runs wait", "1d"},
		{"us", nil, "the policy is valid and its runs wait", "2d"},
	} {
		row := metav1.TableRow{Cells: cells}
		row.Object.Raw = []byte(`{"metadata": {"namespace": "fleet", "name": "` + cells[0].(string) + `"}}`)
		table.Rows = append(table.Rows, row)
	}
	const want = `NAMESPACE   NAME   AGE
fleet       eu     1d
fleet       us     2d

fleet/eu: run: eu-outage-20270108t165402-378c51ba
fleet/eu, fleet/us: status: the policy is valid and its runs wait
`
	if diff := cmp.Diff(want, tableText(table, true, time.Time{})); diff != "" {
		t.Error(diff)
	}
}
