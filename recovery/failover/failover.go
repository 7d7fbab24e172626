// Package failover decides which cluster is active: it fences the old one, sends users to the new
// one, and records that the new one is active.
//
// fence.go, switch.go, rehearsal.go and isolate.go have the decisions, which are pure. job.go and directory.go have the effects.
package failover

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// Involves reports whether a run works with a plan. A failover works with two.
func Involves(run *v1beta1.RecoveryRun, plan string) bool {
	request, f := run.Spec.Failover, run.Status.Failover
	return run.Spec.PlanRef.Name == plan || request != nil && request.To.Name == plan || f != nil && f.FromPlan == plan
}

// LockedClusters returns the names of all clusters that the run works on, sorted, so that all runs
// take locks in the same order.
func LockedClusters(o recovery.Observation) []string {
	var names []string
	switch f := o.Run.Status.Failover; {
	case f != nil:
		from, to := recovery.SidesOf(o.Run)
		names = []string{f.PrimaryCluster, from.Cluster, to.Cluster}
	case o.Run.Status.Pinned != nil:
		names = []string{o.Run.Status.Pinned.Plan.Cluster.Name}
	case o.Plan != nil:
		names = []string{o.Plan.Spec.Cluster.Name}
		for _, side := range []*v1beta1.RecoveryPlan{o.Sides.From, o.Sides.To} {
			if side != nil && recovery.FailsOver(o.Run) {
				names = append(names, side.Spec.Cluster.Name)
			}
		}
	}
	return text.Distinct(names)
}

// AllLocks combines the locks of several clusters.
func AllLocks(locks []recovery.Lock) recovery.Lock {
	var all recovery.Lock
	for i, l := range locks {
		held := all.Held || l.State == recovery.LockMine
		if i == 0 || rank(l.State) > rank(all.State) {
			all = l
		}
		all.Held = held
	}
	return all
}

func rank(s recovery.LockState) int {
	order := []recovery.LockState{recovery.LockUnknown, recovery.LockMine, recovery.LockFree, recovery.LockTaken}
	return slices.Index(order, s)
}

// Pointless returns why a failover cannot be carried out now.
func Pointless(o recovery.Observation) *recovery.Fault {
	run, sides := o.Run, o.Sides
	missing := func(plan string) *recovery.Fault {
		return recovery.Faultf(v1beta1.ReasonPlanNotFound,
			"RecoveryPlan %s/%s does not exist; create it, then start another run", run.Namespace, plan)
	}
	switch {
	case run.Spec.Drill.Rehearses != nil && sides.From == nil:
		return missing(run.Spec.Drill.Rehearses.Name)
	case run.Spec.Drill.Rehearses != nil:
		return WhyNoRehearsal(sides.From, o.Plan)
	case !recovery.FailsOver(run):
		return sides.Fault // only a failback brings back a fenced cluster
	case run.Spec.Failover == nil:
		return recovery.Faultf(v1beta1.ReasonInvalid, "spec.failover of run %s is not set: it names the plan that takes over", run.Name)
	case sides.Fault != nil:
		return sides.Fault
	case sides.To == nil:
		return missing(run.Spec.Failover.To.Name)
	case sides.From == nil:
		return missing(sides.FromName)
	case sides.From.Spec.Cluster.Name == sides.To.Spec.Cluster.Name:
		return sameCluster(sides.From, sides.To)
	}
	return nil
}

func sameCluster(from, to *v1beta1.RecoveryPlan) *recovery.Fault {
	return recovery.Faultf(v1beta1.ReasonInvalid,
		"plans %s and %s are for the same cluster, %s; set another spec.cluster.name in plan %[2]s",
		from.Name, to.Name, to.Spec.Cluster.Name)
}

// ConfirmedCluster returns the cluster that the run deletes. Its name has to match the confirmed
// one.
func ConfirmedCluster(o recovery.Observation) (plan, cluster string) {
	if recovery.FailsOver(o.Run) && o.Sides.From != nil {
		return o.Sides.From.Name, o.Sides.From.Spec.Cluster.Name
	}
	return o.Plan.Name, o.Plan.Spec.Cluster.Name
}

// RecordSides pins the two plans of a failover. The run creates the cluster of the plan that takes
// over.
func RecordSides(run *v1beta1.RecoveryRun, primary *v1beta1.RecoveryPlan, sides recovery.Sides, s *v1beta1.ActiveRole) {
	run.Status.Failover = &v1beta1.FailoverRecord{
		PrimaryCluster: primary.Spec.Cluster.Name,
		FromIdle:       sides.FromIdle,
		FromPlan:       sides.From.Name,
		FromPlanUID:    sides.From.UID,
		ToPlanUID:      sides.To.UID,
		ActiveEpoch:    1,
	}
	if s != nil {
		run.Status.Failover.ActiveEpoch = s.Epoch + 1
	}
	pinned := run.Status.Pinned
	pinned.FromPlan, pinned.Plan = *sides.From.Spec.DeepCopy(), *sides.To.Spec.DeepCopy()
	run.Status.Failover.FromCompromisedSince, pinned.CompromisedSince = sides.From.CompromisedSince(), sides.To.CompromisedSince()
	// Only the hooks of the primary plan count.
	pinned.FromPlan.Failover, pinned.Plan.Failover = primary.Spec.Failover.DeepCopy(), nil
}

// RecordStarted records that the ClusterRecord has the failover, so that the old cluster may be touched.
func RecordStarted(run *v1beta1.RecoveryRun, _ time.Time) {
	run.Status.Failover.Fence = v1beta1.FenceStarted
}

// RecordCommitted records that the new cluster is active, and ends the phase.
func RecordCommitted(run *v1beta1.RecoveryRun, now time.Time) {
	f := run.Status.Failover
	to := recovery.IncomingSide(run)
	recovery.RecordAdvance(run, fmt.Sprintf("Cluster %s of plan %s is active (epoch %d)", to.Cluster, to.Plan, f.ActiveEpoch), now)
}
