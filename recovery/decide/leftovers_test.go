package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

func stateOf(t *testing.T, text string) []manifests.Object {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
		t.Fatal(err)
	}
	return []manifests.Object{{Unstructured: u, Origin: manifests.Origin{File: "a.yaml", Line: 1}}}
}

func TestCollide(t *testing.T) {
	service := "{apiVersion: v1, kind: Service, metadata: {namespace: shop, name: web}, spec: {type: LoadBalancer, loadBalancerIP: 192.0.2.1}}"
	volume := "{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {csi: {driver: ebs, volumeHandle: vol-1}}}"
	ingress := "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: shop, name: web}, spec: {rules: [{host: shop.example.com}]}}"
	lb := v1beta1.Leftover{Kind: "LoadBalancer", ID: "192.0.2.1", Object: "Service shop/old"}
	waived := func(id string, until time.Time) []v1beta1.LossWaiver {
		return []v1beta1.LossWaiver{{Leftover: id, Reason: "done", Until: metav1.NewTime(until)}}
	}
	objects := []v1beta1.LossWaiver{{Object: v1beta1.ObjectPattern{Kind: "Service"}, Reason: "done", Until: metav1.NewTime(t0.Add(time.Hour))}}
	for name, test := range map[string]struct {
		left    v1beta1.Leftover
		state   string
		waivers []v1beta1.LossWaiver
		want    string
	}{
		"address":                 {left: lb, state: service, want: "LoadBalancer 192.0.2.1 may still be in use by a deleted Cluster (run r, 2026-11-23T09:00:00Z), but Service shop/web (a.yaml:1) requests it in spec.loadBalancerIP"},
		"of no cluster":           {left: lb, state: ingress},
		"waived":                  {left: lb, state: service, waivers: waived("192.0.2.1", t0.Add(time.Hour))},
		"waived, over":            {left: lb, state: service, waivers: waived("192.0.2.1", t0), want: "192.0.2.1"},
		"another is waived":       {left: lb, state: service, waivers: waived("192.0.2.2", t0.Add(time.Hour)), want: "192.0.2.1"},
		"its object is waived":    {left: lb, state: service, waivers: objects, want: "192.0.2.1"},
		"volume that should go":   {left: v1beta1.Leftover{Kind: "Volume", ID: "ebs vol-1", Object: "PersistentVolume pv"}, state: volume, want: "Volume ebs vol-1"},
		"volume kept on purpose":  {left: v1beta1.Leftover{Kind: "Volume", ID: "ebs vol-1", Object: "PersistentVolume pv", Kept: true}, state: volume},
		"name":                    {left: v1beta1.Leftover{Kind: "DNSName", ID: "shop.example.com", Object: "Ingress shop/web"}, state: ingress},
		"kind that is not known":  {left: v1beta1.Leftover{Kind: "Other", ID: "192.0.2.1"}, state: service},
		"same ID, different kind": {left: v1beta1.Leftover{Kind: "Volume", ID: "192.0.2.1"}, state: service},
	} {
		run := deletedBy(recovery.Side{Cluster: "dev"}, 0)
		run.Name, run.Status.Deletion.Drain.Left = "r", []v1beta1.Leftover{test.left}
		got := teardown.Collide(recordAfter("dev", run).Leftovers, stateOf(t, test.state), test.waivers, t0)
		if (len(got) > 0) != (test.want != "") || len(got) > 0 && !strings.Contains(got[0], test.want) {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func pinnedFor(cluster string) *v1beta1.PinnedInputs {
	return &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: cluster}}}
}

// recordAfter returns the record of a cluster after runs that held its lock one after the other.
func recordAfter(cluster string, runs ...v1beta1.RecoveryRun) (known v1beta1.ClusterRecordSpec) {
	for _, run := range runs {
		if run.Status.RecoveredAt != nil && run.Status.Target == nil {
			run.Status.Target = &v1beta1.Incarnation{UID: run.UID}
		}
		known.Holder = &v1beta1.RunIdentity{UID: run.UID}
		record.AddResult(&known, cluster, &run)
		record.AddResult(&known, cluster, &run) // as after a crash
	}
	return known
}

// TestAddResult checks what the record says of the Cluster after some runs.
func TestAddResult(t *testing.T) {
	made := func(name string, cluster types.UID, recovered bool) v1beta1.RecoveryRun {
		run := v1beta1.RecoveryRun{}
		run.Name, run.UID, run.Status.Pinned = name, types.UID(name), pinnedFor("dev")
		run.Status.Target = &v1beta1.Incarnation{Name: "dev", UID: cluster, KubeSystemUID: "in-" + cluster}
		if recovered {
			run.Status.RecoveredAt = recovery.Micro(t0)
		}
		return run
	}
	drill := made("drill", "copy", true)
	drill.Spec.Operation = drilling
	refused := v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Pinned: pinnedFor("dev"), Previous: &v1beta1.Incarnation{UID: "one"}}}
	good := v1beta1.KnownIncarnation{UID: "one", KubeSystemUID: "in-one", Run: "good", Recovered: true}
	type runs = []v1beta1.RecoveryRun
	for name, test := range map[string]struct {
		runs runs
		want v1beta1.KnownIncarnation
	}{
		"a rebuild":                {runs{made("older", "zero", true), made("good", "one", true)}, good},
		"a later run that failed":  {runs{made("good", "one", true), made("bad", "one", false)}, good},
		"a drill":                  {runs{made("good", "one", true), drill}, good},
		"a refused teardown":       {runs{made("good", "one", true), refused}, good},
		"an imported cluster":      {runs{refused}, v1beta1.KnownIncarnation{UID: "one"}},
		"a retry that failed, too": {runs{made("failed", "two", false), made("retry", "two", false)}, v1beta1.KnownIncarnation{UID: "two", KubeSystemUID: "in-two", Run: "retry"}},
	} {
		if got := recordAfter("dev", test.runs...); got.Incarnation != test.want || got.DeletedUID != "" {
			t.Errorf("%s: %+v, want %+v", name, got, test.want)
		}
	}

	replaces := made("replaces", "two", true)
	replaces.Status.Previous = refused.Status.Previous
	held := v1beta1.ClusterRecordSpec{Holder: &v1beta1.RunIdentity{UID: replaces.UID}}
	held.Incarnation = v1beta1.KnownIncarnation{UID: "two", Suspended: &v1beta1.SuspendedCluster{}}
	if record.AddResult(&held, "dev", &replaces); held.Incarnation.Suspended == nil || held.IncarnationOf("one").Suspended != nil {
		t.Errorf("the suspension must stay with the new cluster: %+v", held.Incarnation)
	}

	known, late := recordAfter("dev", made("good", "one", true)), made("late", "zero", true)
	record.AddResult(&known, "dev", &late)
	if known.Incarnation != good {
		t.Errorf("a run without the lock changed the record: %+v", known.Incarnation)
	}
}

func TestLeftSince(t *testing.T) {
	deleting := func(name, cluster string, operation v1beta1.Operation, at time.Time, ids ...string) v1beta1.RecoveryRun {
		run := v1beta1.RecoveryRun{}
		run.Name, run.UID, run.Spec.Operation = name, types.UID(name), operation
		run.Status.Pinned = pinnedFor(cluster)
		inc := &v1beta1.Incarnation{Name: "dev"}
		run.Status.Deletion.Drain = &v1beta1.DrainRecord{}
		if !at.IsZero() {
			run.Status.Deletion.RequestedAt = recovery.Micro(at)
		}
		for _, id := range ids {
			run.Status.Deletion.Drain.Left = append(run.Status.Deletion.Drain.Left, v1beta1.Leftover{Kind: "LoadBalancer", ID: id})
		}
		if run.Status.Previous = inc; operation == drilling {
			run.Status.Previous, run.Status.Target = nil, inc
		}
		return run
	}
	verified := func(run v1beta1.RecoveryRun, at time.Time) v1beta1.RecoveryRun {
		run.Status.RecoveredAt = recovery.Micro(at)
		return run
	}
	for name, test := range map[string]struct {
		runs []v1beta1.RecoveryRun
		want string
	}{
		"none":                      {},
		"a teardown":                {[]v1beta1.RecoveryRun{deleting("a", "dev", tearingDown, t0, "x")}, "a"},
		"of another cluster":        {[]v1beta1.RecoveryRun{deleting("a", "other", tearingDown, t0, "x")}, ""},
		"nothing left":              {[]v1beta1.RecoveryRun{deleting("a", "dev", tearingDown, t0)}, ""},
		"never deleted":             {[]v1beta1.RecoveryRun{deleting("a", "dev", tearingDown, time.Time{}, "x")}, ""},
		"a run that never started":  {[]v1beta1.RecoveryRun{{}}, ""},
		"verified by the same":      {[]v1beta1.RecoveryRun{verified(deleting("a", "dev", rebuilding, t0, "x"), t0.Add(time.Minute))}, ""},
		"verified by a later one":   {[]v1beta1.RecoveryRun{deleting("a", "dev", tearingDown, t0, "x"), verified(deleting("b", "dev", rebuilding, time.Time{}), t0.Add(time.Minute))}, ""},
		"verified before":           {[]v1beta1.RecoveryRun{verified(deleting("b", "dev", rebuilding, time.Time{}), t0.Add(-time.Minute)), deleting("a", "dev", tearingDown, t0, "x")}, "a"},
		"a drill, verified before":  {[]v1beta1.RecoveryRun{verified(deleting("a", "dev", drilling, t0, "x"), t0.Add(-time.Minute))}, "a"},
		"two, in the order of time": {[]v1beta1.RecoveryRun{deleting("b", "dev", tearingDown, t0.Add(-time.Hour), "y"), deleting("a", "dev", rebuilding, t0, "x")}, "b a"},
		"the same address twice":    {[]v1beta1.RecoveryRun{deleting("b", "dev", tearingDown, t0.Add(-time.Hour), "x"), deleting("a", "dev", rebuilding, t0, "x")}, "a"},
	} {
		var names []string
		for _, l := range teardown.LeftSince(recordAfter("dev", test.runs...), v1beta1.ClusterRecordSpec{}) {
			names = append(names, l.Run)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

// TestLeftByFailovers checks that a successful failover to the spare cluster proves nothing about
// what the primary cluster left.
func TestLeftByFailovers(t *testing.T) {
	dev, spare := recovery.Side{Plan: "dev", Cluster: "dev"}, recovery.Side{Plan: "spare", Cluster: "spare"}
	moves := func(from, to recovery.Side, hour int) v1beta1.RecoveryRun {
		run, at := v1beta1.RecoveryRun{}, t0.Add(time.Duration(hour)*time.Hour)
		run.Name, run.UID = from.Plan+"-to-"+to.Plan, types.UID(from.Plan+to.Plan)
		run.Status.Pinned = &v1beta1.PinnedInputs{PlanUID: "dev"}
		asFailover(&run, from, to)
		run.Status.Previous = &v1beta1.Incarnation{Name: from.Plan}
		run.Status.Deletion = v1beta1.DeletionRecord{RequestedAt: recovery.Micro(at), Drain: &v1beta1.DrainRecord{Left: []v1beta1.Leftover{{Kind: "LoadBalancer", ID: "x"}}}}
		run.Status.RecoveredAt = recovery.Micro(at.Add(time.Minute))
		return run
	}
	makes := func(plan recovery.Side, hour int, verified bool) v1beta1.RecoveryRun {
		run := v1beta1.RecoveryRun{}
		run.Name, run.UID, run.Spec.PlanRef.Name = "make-"+plan.Plan, types.UID("make-"+plan.Plan), plan.Plan
		if run.Status.Pinned = pinnedFor(plan.Cluster); verified {
			run.Status.RecoveredAt = recovery.Micro(t0.Add(time.Duration(hour) * time.Hour))
		}
		return run
	}
	for name, test := range map[string]struct {
		run  v1beta1.RecoveryRun
		runs []v1beta1.RecoveryRun
		want string
	}{
		"failback":                         {moves(spare, dev, 2), []v1beta1.RecoveryRun{moves(dev, spare, 1)}, "dev-to-spare"},
		"rebuild of the spare":             {makes(spare, 3, false), []v1beta1.RecoveryRun{moves(dev, spare, 1), moves(spare, dev, 2)}, "spare-to-dev"},
		"failover, after it was rebuilt":   {moves(dev, spare, 5), []v1beta1.RecoveryRun{moves(spare, dev, 2), makes(spare, 3, true)}, ""},
		"failover, after dev came back up": {moves(dev, spare, 5), []v1beta1.RecoveryRun{deletedBy(dev, 1), makes(dev, 3, true)}, ""},
	} {
		from, to := recovery.OutgoingSide(&test.run).Cluster, recovery.IncomingSide(&test.run).Cluster
		var replaced v1beta1.ClusterRecordSpec
		if from != to {
			replaced = recordAfter(from, test.runs...)
		}
		var names []string
		for _, l := range teardown.LeftSince(recordAfter(to, test.runs...), replaced) {
			names = append(names, l.Run)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

// TestNotHeld checks that resources which the cluster to be deleted uses by now block nothing.
func TestNotHeld(t *testing.T) {
	left := []v1beta1.RecordedLeftover{{Kind: "LoadBalancer", ID: "192.0.2.1"}, {Kind: "LoadBalancer", ID: "192.0.2.2"}}
	ledger := &v1beta1.OutsideLedger{Resources: []v1beta1.Leftover{{Kind: "LoadBalancer", ID: "192.0.2.1"}, {Kind: "Volume", ID: "192.0.2.2"}}}
	for ledger, want := range map[*v1beta1.OutsideLedger]int{ledger: 1, nil: 2} {
		if got := teardown.NotHeld(left, ledger); len(got) != want {
			t.Errorf("%+v: %+v", ledger, got)
		}
	}
	if left[0].ID != "192.0.2.1" {
		t.Error("what was given changed")
	}
}

// deletedBy returns a teardown of a plan that left something behind.
func deletedBy(plan recovery.Side, hour int) v1beta1.RecoveryRun {
	run := v1beta1.RecoveryRun{}
	run.Name, run.UID, run.Spec.Operation = "down", "down", tearingDown
	run.Status.Pinned = pinnedFor(plan.Cluster)
	run.Status.Previous = &v1beta1.Incarnation{Name: plan.Plan}
	run.Status.Deletion = v1beta1.DeletionRecord{RequestedAt: recovery.Micro(t0.Add(time.Duration(hour) * time.Hour)),
		Drain: &v1beta1.DrainRecord{Left: []v1beta1.Leftover{{Kind: "LoadBalancer", ID: "x"}}}}
	return run
}

// TestCollisionsNameThePlan checks that the message names the plan of the new cluster, which in a
// failover is the other one.
func TestCollisionsNameThePlan(t *testing.T) {
	for want, run := range map[string]*v1beta1.RecoveryRun{
		"of plan a": {Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "a"}}},
		"of plan b": takingOver(v1beta1.PhaseFence).Run,
	} {
		if fault := teardown.JudgeLeftovers(recovery.ScopeOf(run).Plan, []string{"LoadBalancer 192.0.2.1"}); !strings.HasSuffix(fault.Message, want) {
			t.Errorf("%s, want %s", fault.Message, want)
		}
	}
}

func asFailover(run *v1beta1.RecoveryRun, from, to recovery.Side) {
	run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: to.Plan}}
	run.Status.Failover = &v1beta1.FailoverRecord{FromPlan: from.Plan}
	run.Status.Pinned.FromPlan.Cluster.Name, run.Status.Pinned.Plan.Cluster.Name = from.Cluster, to.Cluster
}
