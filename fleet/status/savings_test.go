package status_test

import (
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/status"
)

type run = v1beta1.RecoveryRun

func hoursAgo(n int) *metav1.MicroTime {
	return &metav1.MicroTime{Time: now.Add(-time.Duration(n) * time.Hour)}
}

// slept returns a scheduled teardown of a cluster that ended some hours ago.
func slept(ago int, cluster types.UID, changes ...func(*run)) run {
	r := run{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationTeardown, Schedule: &v1beta1.ScheduledTime{}}}
	r.Status.Previous, r.Status.FinishedAt = &v1beta1.Incarnation{UID: cluster}, hoursAgo(ago)
	for _, change := range changes {
		change(&r)
	}
	return r
}

// created returns a run that began to create a cluster some hours ago.
func created(ago int, cluster types.UID, operation v1beta1.Operation) run {
	r := run{Spec: v1beta1.RecoveryRunSpec{Operation: operation}}
	r.Status.Target, r.Status.Phases = &v1beta1.Incarnation{UID: cluster}, []v1beta1.PhaseRecord{{Name: v1beta1.PhaseProvision, StartedAt: *hoursAgo(ago)}}
	return r
}

func TestSavings(t *testing.T) {
	woke := func(ago int, cluster types.UID) run { return created(ago, cluster, v1beta1.OperationRebuild) }
	for name, test := range map[string]struct {
		runs []run
		down bool
		want string
	}{
		"no runs":                   {nil, true, "unknown"},
		"two nights":                {[]run{woke(4, "c"), slept(40, "a"), woke(28, "b"), slept(16, "b")}, false, "24h of 40h, short"},
		"still down":                {[]run{slept(5, "a")}, true, "5h of 5h, short"},
		"created without a run":     {[]run{slept(5, "a")}, false, "0h of 5h, short"},
		"a night before the period": {[]run{slept(760, "a"), woke(750, "b"), slept(725, "b"), woke(715, "c")}, false, "5h of 720h"},
		"deleted by a user":         {[]run{slept(5, "a", func(r *run) { r.Spec.Schedule = nil })}, true, "0h of 5h, short"},
		"a teardown that failed":    {[]run{woke(9, "a"), slept(5, "a", func(r *run) { r.Status.Failure = &v1beta1.Failure{} })}, true, "0h of 9h, short"},
		"a drill at night":          {[]run{slept(16, "a"), created(10, "copy", v1beta1.OperationDrill), woke(4, "b")}, false, "12h of 16h, short"},
		"a rebuild is missing":      {[]run{slept(900, "a"), slept(16, "x"), woke(4, "y")}, false, "12h of 16h, short"},
		"an old rebuild is kept":    {[]run{woke(900, "a"), woke(28, "x"), slept(16, "x"), woke(4, "y")}, false, "12h of 28h, short"},
	} {
		got := "unknown"
		if s := status.SavingsOf(test.runs, test.down, now); s != nil {
			if got = fmt.Sprintf("%gh of %gh", s.Down.Hours(), now.Sub(s.Since).Hours()); s.Short {
				got += ", short"
			}
		}
		if got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
	s := status.Savings{Down: 90 * time.Minute}
	if priced, free := s.Money("1.20 EUR"), s.Money(""); priced != "1.80 EUR" || free != "" {
		t.Errorf("90 minutes are %q with a price, and %q without", priced, free)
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
