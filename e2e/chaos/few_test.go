//go:build real

package chaos

import (
	"context"
	"testing"
)

// few has one or two points for each kind of fault, at the most important writes: the record of the
// deletion, the stamp, the deletion, the creation, the workloads, the verification and the end, and
// for failovers the record of the active plan, the fence and the switch.
const few = "Rebuild:kill-before:DELETE.clusters,Rebuild:kill-after:DELETE.clusters,Rebuild:kill-after:POST.clusters,Rebuild:kill-before:PATCH.widgets," +
	"Rebuild:kill-after:PUT.configmaps,Drill:kill-after:POST.clusters,Drill:kill-before:DELETE.clusters,Teardown:freeze:DELETE.clusters,Teardown:freeze-leader:DELETE.clusters,Rebuild:kill-leader:DELETE.clusters," +
	"Rebuild:kill-shard:DELETE.clusters,Teardown:freeze-shard:DELETE.clusters," +
	"Teardown:freeze-late:PATCH.clusters,Drill:freeze-late:POST.clusters,Rebuild:freeze:POST.clusters,Drill:freeze:DELETE.clusters,Rebuild:drop-response:DELETE.clusters," +
	"Rebuild:drop-response:POST.clusters,Drill:drop-response:POST.clusters,Teardown:drop-request:DELETE.clusters,Rebuild:409:POST.clusters," +
	"Teardown:429:DELETE.clusters,Rebuild:500:PATCH.widgets,Rebuild:cut-watches:POST.clusters,Rebuild:stale-watches:DELETE.clusters," +
	"Teardown:stale-reads:DELETE.clusters,Rebuild:storm:1,Drill:storm:2,Rebuild:workload-gone:PATCH.secrets.3," +
	"Rebuild:git-gone:DELETE.clusters,Teardown:git-forced:PATCH.clusters,Rebuild:clock-1m:POST.namespaces," +
	"Failover:kill-after:PUT.clusterrecords.4,Failover:kill-before:DELETE.clusters,Failover:freeze:DELETE.clusters,Failover:kill-after:POST.hooks," +
	"Failover:drop-response:POST.hooks,Failover:409:POST.hooks,Failover:freeze-late:PUT.clusterrecords.5,Failback:kill-after:PUT.clusterrecords.6,Failback:freeze-late:PATCH.configmaps.3," +
	"Rebuild:second-request:DELETE.clusters,Rebuild:applied-again:PUT.recoveryplans/status,Teardown:applied-again:DELETE.clusters," +
	"Failover:409:PATCH.configmaps.3,Failover:cancel:POST.localclusters,Teardown:wrong-kubeconfig:1,Rebuild:copied-cluster:1,Teardown:store-gone:1,Failover:store-gone:1"

// TestFewPoints runs a small part of the suite chaos.
func TestFewPoints(t *testing.T) {
	w, err := NewWorld(t.Context(), 3, t.Output())
	t.Cleanup(func() {
		if err := w.Close(context.WithoutCancel(t.Context())); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.learn(t.Context()); err != nil {
		t.Fatal(err)
	}
	points, err := w.choose(Options{Only: few})
	if err != nil {
		t.Fatal(err)
	}
	done := newTable(points)
	w.Run(t.Context(), points, func(r Result) {
		done.add(r)
		if len(r.Breaches) > 0 {
			explain(t.Output(), r)
			t.Errorf("%s: %v", r.Point, r.Breaches)
		}
	})
	done.print(t.Output(), 0)
	const strays = 2 // storms and periodic requests may miss their write
	if done.passed < len(points)-strays {
		t.Errorf("only %d of %d points passed", done.passed, len(points))
	}
}
