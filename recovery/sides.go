package recovery

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/owners"
)

// Outgoing returns the cluster that the current phase deletes: in Cleanup the one that the run
// created, otherwise the previous one.
func Outgoing(run *v1beta1.RecoveryRun) *v1beta1.Incarnation {
	if CleaningUp(run) {
		return run.Status.Target
	}
	return run.Status.Previous
}

// FailsOver reports whether the run is a failover or a failback.
func FailsOver(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Operation == v1beta1.OperationFailover || run.Spec.Operation == v1beta1.OperationFailback
}

// OutgoingPlan returns the pinned plan of the cluster that the run deletes. In a failover, the new
// cluster has another plan.
func OutgoingPlan(run *v1beta1.RecoveryRun) v1beta1.RecoveryPlanSpec {
	return *OutgoingPlanInStatus(run)
}

// OutgoingPlanInStatus is like OutgoingPlan, but changes to it change the status of the run.
func OutgoingPlanInStatus(run *v1beta1.RecoveryRun) *v1beta1.RecoveryPlanSpec {
	if run.Status.Failover != nil && !CleaningUp(run) {
		return &run.Status.Pinned.FromPlan
	}
	return &run.Status.Pinned.Plan
}

// SidesOf returns the side that a run deletes or fences, and the one that it creates. They differ only in a failover.
// Before the run starts, only the name of its plan is known.
func SidesOf(run *v1beta1.RecoveryRun) (from, to Side) {
	to.Namespace, to.Plan = run.Namespace, run.Spec.PlanRef.Name
	p, f := run.Status.Pinned, run.Status.Failover
	if p == nil {
		return to, to
	}
	to.UID, to.Cluster, to.Spec = p.PlanUID, p.Plan.Cluster.Name, p.Plan
	to.CompromisedSince, to.ManagementUID = CompromisedSince(run), p.ManagementUID
	if f == nil {
		return to, to
	}
	if request := run.Spec.Failover; request != nil {
		to.Plan, to.UID = request.To.Name, f.ToPlanUID
	}
	from = Side{
		Namespace: run.Namespace, Plan: f.FromPlan, UID: f.FromPlanUID, Cluster: p.FromPlan.Cluster.Name, Spec: p.FromPlan,
		CompromisedSince: ptr.Deref(f.FromCompromisedSince, metav1.Time{}).Time, ManagementUID: f.FromManagementUID,
	}
	return from, to
}

// OutgoingSide returns the side that a run deletes or fences.
func OutgoingSide(run *v1beta1.RecoveryRun) Side {
	from, _ := SidesOf(run)
	return from
}

// IncomingSide returns the side that a run creates.
func IncomingSide(run *v1beta1.RecoveryRun) Side {
	_, to := SidesOf(run)
	return to
}

// DeletionRequested reports whether a run has recorded that it deletes the previous cluster.
func DeletionRequested(run *v1beta1.RecoveryRun) bool {
	return run.Status.Previous != nil && run.Status.Deletion.RequestedAt != nil
}

// PreviousDrain returns the drain of the previous cluster; nil if none has begun.
func PreviousDrain(run *v1beta1.RecoveryRun) *v1beta1.DrainRecord {
	if run.Status.Previous == nil {
		return nil
	}
	return run.Status.Deletion.Drain
}

// FenceBegan reports whether the active-cluster record already has the new epoch. Before that, nothing was
// touched and the old cluster stays the active one.
func FenceBegan(run *v1beta1.RecoveryRun) bool {
	return run.Status.Failover != nil && run.Status.Failover.Fence != ""
}

// LeftOpen says how to complete or undo a failover that ended after its fence began.
func LeftOpen(run *v1beta1.RecoveryRun) string {
	f, undo := run.Status.Failover, "refloat failover back "+run.Spec.PlanRef.Name
	if f.FromPlan != run.Spec.PlanRef.Name {
		undo = fmt.Sprintf("refloat failover %s --to %s", run.Spec.PlanRef.Name, f.FromPlan)
	}
	return fmt.Sprintf("the failover from plan %s to plan %s (epoch %d) is unfinished: start it again to complete it, or undo it (%s)",
		f.FromPlan, IncomingSide(run).Plan, f.ActiveEpoch, undo)
}

// AskedUnfenced reports whether the run waits for a user to let it continue without a fence.
func AskedUnfenced(run *v1beta1.RecoveryRun) bool {
	f := run.Status.Failover
	return f != nil && f.Fence == v1beta1.FenceStarted && f.WaiverDigest != ""
}

// AwaitedDigest returns the digest of the approval that a run waits for; empty if it waits for none.
func AwaitedDigest(run *v1beta1.RecoveryRun) string {
	switch asked := run.Status.Approval; {
	case run.Finished() || run.Status.Failure != nil:
		return ""
	case AskedUnfenced(run):
		return run.Status.Failover.WaiverDigest
	case asked != nil && asked.ApprovedAt == nil:
		return asked.Digest
	}
	return ""
}

// AskedAt returns when a run began to wait for an approval.
func AskedAt(run *v1beta1.RecoveryRun) time.Time {
	if c := run.Condition(v1beta1.ConditionFenced); c != nil {
		return c.LastTransitionTime.Time
	}
	if phase := Current(run); phase != nil {
		return phase.StartedAt.Time
	}
	return run.CreationTimestamp.Time
}

// OutgoingTarget returns what an approval is for: the cluster that the run deletes, or the run itself
// if there is none.
func OutgoingTarget(run *v1beta1.RecoveryRun) v1beta1.Incarnation {
	if p := run.Status.Previous; p.HasCluster() {
		return *p
	}
	if old := Isolated(run); old != nil {
		return *old
	}
	return v1beta1.Incarnation{Name: OutgoingSide(run).Cluster, UID: run.UID}
}

// OwnerRef returns the name of a GitOps owner.
func OwnerRef(o v1beta1.GitOpsOwner) owners.Ref {
	return owners.Ref{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}
