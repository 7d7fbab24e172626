package recovery

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Side is a plan, as it was pinned or as it is now.
type Side struct {
	Namespace, Plan, Cluster string
	UID                      types.UID
	Spec                     v1beta1.RecoveryPlanSpec
	// CompromisedSince is zero unless the plan is marked as compromised.
	CompromisedSince time.Time
	// ManagementUID identifies its management cluster; empty if that is not pinned.
	ManagementUID types.UID
}

// Key names the plan.
func (s Side) Key() types.NamespacedName {
	return types.NamespacedName{Namespace: s.Namespace, Name: s.Plan}
}

// AfterAttack reports whether the plan is marked as compromised.
func (s Side) AfterAttack() bool { return !s.CompromisedSince.IsZero() }

// Scope is what rendering, access to clusters and Secrets, and the checks of a plan work on. Commands and periodic checks
// have one without a run. It is a copy, so setting a field changes no run.
type Scope struct {
	// Side is the plan whose cluster is created. Old is the one whose cluster is replaced, which differs only in a failover.
	Side
	Old Side
	// Target is the name of the new Cluster.
	Target    string
	Operation v1beta1.Operation
	Intent    Intent

	// The other fields are empty for a plan.

	Run    string
	RunUID types.UID
	// Checked is true after the preflight, and Deleting once the deletion of the old cluster is recorded.
	Checked, Deleting bool
	// IgnoresLoss is true if a user has overridden the check for losses.
	IgnoresLoss bool
	// Since is the time of the oldest answer of a Git server that the run may reuse.
	Since time.Time
	// Switches are the calls that move the traffic.
	Switches []Call
	// PointNote says why the run uses a recovery point.
	PointNote string
	// These are as in v1beta1.PinnedInputs.
	Ref, Point, FrozenSecret, Unpromoted string
	Sources                              []v1beta1.PinnedSource
	Suspension                           *v1beta1.GitOpsSuspension
	OtherServers                         []string
}

// PlanScope returns the scope for the present state of a plan, whose cluster works.
func PlanScope(plan *v1beta1.RecoveryPlan) Scope {
	side := Side{Namespace: plan.Namespace, Plan: plan.Name, UID: plan.UID, Cluster: plan.Spec.Cluster.Name, Spec: plan.Spec}
	if since := plan.CompromisedSince(); since != nil {
		side.CompromisedSince = since.Time
	}
	return side.rebuildScope()
}

func (s Side) rebuildScope() Scope {
	intent := Intent{By: ByUser, Old: Alive, Fate: Deleted, Drains: s.Spec.Teardown.Drain.Policy != v1beta1.DrainSkip}
	return Scope{Side: s, Old: s, Target: s.Cluster, Operation: v1beta1.OperationRebuild, Intent: intent}
}

// ScopeOf returns the scope with what a run has pinned so far.
func ScopeOf(run *v1beta1.RecoveryRun) Scope {
	p := cmp.Or(run.Status.Pinned, &v1beta1.PinnedInputs{})
	old, side := SidesOf(run)
	return Scope{
		Side: side, Old: old, Target: TargetName(run, side.Cluster), Operation: run.Spec.Operation, Intent: IntentOf(run),
		Run: run.Name, RunUID: run.UID, Checked: p.Commit != "", Deleting: DeletionRequested(run),
		Since: acceptedSince(run), Switches: SwitchCalls(run), PointNote: PointNote(run),
		Ref: p.Ref, Point: p.Point, FrozenSecret: p.FrozenSecret, Unpromoted: p.Unpromoted,
		Sources: p.Sources, Suspension: p.Suspension, OtherServers: p.OtherServers,
		IgnoresLoss: run.Spec.Ignores(v1beta1.OverrideLoss),
	}
}

// Scope returns the scope of the run.
func (o Observation) Scope() Scope { return ScopeOf(o.Run) }

// Outgoing returns the scope that renders the old plan of a failover, and stores its recovery point.
func (s Scope) Outgoing() Scope {
	s.Old.Spec.Failover = nil // it may be that of another plan
	old := s.Old.rebuildScope()
	old.Run, old.Deleting = s.Run, s.Deleting
	return old
}

// SideOf returns the plan for one of the clusters.
func (s Scope) SideOf(cluster string) Side {
	if cluster == s.Old.Cluster {
		return s.Old
	}
	return s.Side
}

// FailsOver reports whether the scope is that of a failover or a failback.
func (s Scope) FailsOver() bool {
	return s.Operation == v1beta1.OperationFailover || s.Operation == v1beta1.OperationFailback
}

// sharedAnswers is how old an answer of the Git server may be when a scheduled run starts.
const sharedAnswers = time.Minute

// acceptedSince lets the runs of a schedule share the answers of a Git server. Other runs ask for themselves, because
// a user may have pushed a moment ago.
func acceptedSince(run *v1beta1.RecoveryRun) time.Time {
	by, started := run.Spec.Schedule, run.Status.StartedAt
	if by == nil || started == nil {
		return time.Time{}
	}
	return slices.MaxFunc([]time.Time{by.Due.Time, run.CreationTimestamp.Add(time.Second), started.Add(-sharedAnswers)}, time.Time.Compare)
}
