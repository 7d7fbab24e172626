package status_test

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
)

func TestSavings(t *testing.T) {
	in := &objects{}
	for i, price := range []string{"1.20 EUR", "0.80 EUR", "2 USD", "", "9 CHF"} {
		name := fmt.Sprint("dev-", i)
		plan := v1beta1.RecoveryPlan{ObjectMeta: named(name)}
		plan.Spec.Cluster.Name, plan.Spec.HourlyPrice = name, price
		entry := v1beta1.ScheduleRecord{PlanUID: plan.UID, Since: metav1.NewMicroTime(now.AddDate(0, 0, -i))}
		entry.Saved.Duration = 90 * time.Minute
		if price == "9 CHF" {
			entry.PlanUID = "of an earlier plan"
		}
		record := v1beta1.ClusterRecord{ObjectMeta: named(name)}
		record.Status.Schedules = []v1beta1.ScheduleRecord{entry}
		in.Plans, in.Records = append(in.Plans, plan), append(in.Records, record)
	}
	var all []*status.Cluster
	for _, c := range status.Build(in, now).Clusters {
		all = append(all, &c)
	}
	const want = "6.0 hours, 3.00 EUR and 3.00 USD (1 plan without hourlyPrice)"
	if total := status.SavingsOf(all...); total.String() != want || !total.Since.Equal(now.AddDate(0, 0, -3)) {
		t.Errorf("got %s since %s, want %s", total, total.Since, want)
	}
	if nothing := status.SavingsOf(all[4]); nothing != nil {
		t.Errorf("a cluster without a night has saved %s", nothing)
	}
}

func TestRoles(t *testing.T) {
	spare := &v1beta1.PlanReference{Name: "spare"}
	byPlan := func(in *objects) { in.Plans[0].Spec.Failover = &v1beta1.PlanFailover{To: spare} }
	byPolicy := func(in *objects) {
		in.Policies = []v1beta1.FailoverPolicy{{ObjectMeta: named("p")}}
		in.Policies[0].Spec.PlanRef.Name, in.Policies[0].Spec.StandbyRef = "dev", spare
	}
	active := func(plan string) func(*objects) {
		return func(in *objects) { in.Plans[0].Status.Active = &v1beta1.ActiveStatus{Plan: plan} }
	}
	for name, test := range map[string]struct {
		in   *objects
		want string
	}{
		"no pair":             {office(), "/"},
		"named by the plan":   {office(byPlan), "Active/Standby"},
		"named by a policy":   {office(byPolicy), "Active/Standby"},
		"failed over":         {office(byPolicy, active("spare")), "Standby/Active"},
		"failed over by hand": {office(active("spare")), "Standby/Active"},
		"failed back":         {office(byPlan, active("dev")), "Active/Standby"},
		"the primary is down": {office(byPlan, down), "/Standby"},
	} {
		in := test.in
		in.Plans = append(in.Plans, v1beta1.RecoveryPlan{ObjectMeta: named("spare"), Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "spare"}}})
		in.Clusters = append(in.Clusters, office().Clusters[0])
		in.Clusters[len(in.Clusters)-1].Name = "spare"
		o := status.Build(in, now)
		if got := string(o.Clusters[0].Role + "/" + o.Clusters[1].Role); got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}
