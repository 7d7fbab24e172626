package chaos

import (
	"context"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
)

// Fault is one kind of fault.
type Fault struct {
	Name string
	Kind faultproxy.Kind
	// Late thaws a frozen controller only when the other one has completed the run.
	Late bool
	// Elect enables leader election.
	Elect bool
	// Sharded makes the controllers with the fault those of a shard, beside a coordinator without faults.
	Sharded bool
	// Alone runs the point without others in parallel.
	Alone bool
	// OwnSource gives the point its own repository.
	OwnSource bool
	// AfterPreflight means that the run may fail if the fault is injected before the preflight is
	// recorded. Later, it must end as without faults.
	AfterPreflight bool
	// Anyhow means that the run may fail, but no rule may be violated.
	Anyhow bool
	// Repeat starts the same run again after it has succeeded.
	Repeat bool
	action func(context.Context, *trial) error
	// Refuses is the reason with which a run must refuse to delete the cluster.
	Refuses string
	// Disguises adds an object under a name of Kubernetes after a rebuild.
	Disguises bool
	// child runs the controllers in their own processes.
	child bool
}

// outside reports whether the controllers of the point run in their own processes.
func (f Fault) outside() bool {
	return f.child || f.Kind == faultproxy.KillBefore || f.Kind == faultproxy.KillAfter || f.Kind == faultproxy.Freeze
}

// repeats reports whether one run can have the fault at several writes. Old reads cannot be
// repeated: they cause conflicts, and with those more writes and more old reads.
func (f Fault) repeats() bool {
	switch f.Kind {
	case faultproxy.StaleReads, faultproxy.Freeze, faultproxy.Event, faultproxy.Storm:
		return false
	}
	return !f.Elect && !f.Repeat
}

// Faults returns all kinds of faults.
func Faults() []Fault {
	return []Fault{
		{Name: "drop-request", Kind: faultproxy.DropRequest},
		{Name: "drop-response", Kind: faultproxy.DropResponse},
		{Name: "delay", Kind: faultproxy.Delay},
		{Name: "409", Kind: faultproxy.Conflict},
		{Name: "429", Kind: faultproxy.TooMany},
		{Name: "500", Kind: faultproxy.Broken},
		{Name: "cut-watches", Kind: faultproxy.CutWatches},
		{Name: "stale-watches", Kind: faultproxy.StaleWatches},
		{Name: "stale-reads", Kind: faultproxy.StaleReads},
		{Name: "kill-before", Kind: faultproxy.KillBefore},
		{Name: "kill-after", Kind: faultproxy.KillAfter},
		{Name: "kill-leader", Kind: faultproxy.KillAfter, Elect: true},
		{Name: "freeze", Kind: faultproxy.Freeze},
		{Name: "freeze-late", Kind: faultproxy.Freeze, Late: true},
		{Name: "freeze-leader", Kind: faultproxy.Freeze, Elect: true},
		{Name: "kill-shard", Kind: faultproxy.KillAfter, Elect: true, Sharded: true},
		{Name: "freeze-shard", Kind: faultproxy.Freeze, Elect: true, Sharded: true},
		{Name: "storm", Kind: faultproxy.Storm},
		{Name: "workload-gone", Kind: faultproxy.Event, action: workloadGone},
		{Name: "api-restart", Kind: faultproxy.Event, action: managementRestarts, Alone: true},
		{Name: "git-gone", Kind: faultproxy.Event, action: gitGone, OwnSource: true, AfterPreflight: true, child: true},
		{Name: "git-forced", Kind: faultproxy.Event, action: gitForced, OwnSource: true, AfterPreflight: true, child: true},
		{Name: "git-corrupt", Kind: faultproxy.Event, action: gitCorrupt, OwnSource: true, AfterPreflight: true, child: true},
		{Name: "clock+1m", Kind: faultproxy.Event, action: clockJumps(time.Minute)},
		{Name: "clock-1m", Kind: faultproxy.Event, action: clockJumps(-time.Minute)},
		{Name: "clock+1d", Kind: faultproxy.Event, action: clockJumps(24 * time.Hour), Anyhow: true},
		{Name: "second-request", Kind: faultproxy.Event, action: secondRequest, Repeat: true, Anyhow: true},
		{Name: "applied-again", Kind: faultproxy.KillAfter, Repeat: true},
		{Name: "wrong-kubeconfig", Kind: faultproxy.Event, action: wrongKubeconfig, Refuses: v1beta1.ReasonIdentityChanged},
		{Name: "copied-cluster", Kind: faultproxy.Event, action: copiedCluster, Refuses: "ForeignCluster"},
		{Name: "other-plan", Kind: faultproxy.Event, action: otherPlan, Refuses: "ForeignCluster"},
		{Name: "object-of-another", Kind: faultproxy.Event, action: objectOfAnother, Refuses: v1beta1.ReasonNotOwned},
		{Name: "store-gone", Kind: faultproxy.Event, action: storeGone, Refuses: v1beta1.ReasonUnrecoverable},
		{Name: "disguised", Kind: faultproxy.Event, action: func(context.Context, *trial) error { return nil }, Disguises: true},
		{Name: "cancel", Kind: faultproxy.Event, action: cancel, Anyhow: true},
	}
}

func faultNamed(name string) (Fault, bool) {
	all := Faults()
	i := slices.IndexFunc(all, func(f Fault) bool { return f.Name == name })
	if i < 0 {
		return Fault{}, false
	}
	return all[i], true
}

// lawful reports whether the run may end differently than without faults.
func (f Fault) lawful(p Point, reference *outcome) bool {
	return f.Anyhow || f.Refuses != "" || f.AfterPreflight && reference != nil && p.At < reference.preflighted()
}

// misses reports whether a fault has no effect on an operation, because it concerns a cluster that
// this operation does not delete.
func (f Fault) misses(operation v1beta1.Operation) bool {
	if f.Disguises {
		return operation != v1beta1.OperationRebuild
	}
	if f.Refuses == v1beta1.ReasonUnrecoverable && takesOver(operation) { // the old cluster of either direction needs the store
		return false
	}
	return f.Refuses != "" && operation != v1beta1.OperationTeardown && operation != v1beta1.OperationRebuild
}

// preflighted returns the number of a write at which the preflight has been recorded: the first
// write to a Cluster or Secret.
func (o *outcome) preflighted() int {
	for k, w := range o.writes {
		if t := w.Target; w.Server == auditlog.Management && (t.Resource == "clusters" || t.Resource == "secrets") {
			return k + 1
		}
	}
	return len(o.writes)
}
