package recovery

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// Budget is a TeardownBudget as it applies to one run.
type Budget struct {
	// Budget is the object with its current status.
	Budget *v1beta1.TeardownBudget
	// Fault is set if the budget is invalid and limits nothing.
	Fault *Fault
	// Mine is true when the run has a slot.
	Mine bool
	// Full is why the run gets no slot, or why its slot does not count now; empty if there is a
	// slot.
	Full string
	// FreeAt is when a slot may be free; zero if unknown.
	FreeAt time.Time
}

// A second user is one who did not request the run, and did not last change its schedule or the
// teardown rules of its plan. Service accounts do not count by default, because every user who may
// create pods in their namespace can act as them.

// Demand is the approval that the controller requires for every deletion, whatever the plans set.
type Demand struct {
	// ServiceAccounts that count as users, as NAMESPACE/NAME.
	ServiceAccounts []string
}

// Sides are the two plans of a failover before it starts.
type Sides struct {
	// From is active and To takes over; nil if the plan does not exist.
	From, To *v1beta1.RecoveryPlan
	// FromName is the name of the active plan, even if it does not exist.
	FromName string
	// FromIdle is true if the run undoes an unfinished failover to From that ended before From
	// became active.
	FromIdle bool
	// Fault is why the run is impossible, whatever the plans contain.
	Fault *Fault
}

// Observation is the input of Decide. Fields that a phase does not need are zero.
type Observation struct {
	Now time.Time
	// ClocksDiffer is how far another clock is ahead of Now, which is the earlier of the two.
	ClocksDiffer time.Duration
	// Run is the run as the API server has it now.
	Run *v1beta1.RecoveryRun
	// Plan is the current plan, until the run has started; nil if it does not exist.
	Plan *v1beta1.RecoveryPlan
	// Record is that of the plan's cluster, until the run has started.
	Record v1beta1.ClusterRecordSpec
	// Claimed is the epoch under which this process works on the run; 0 if it has not taken the run
	// over yet.
	Claimed int64
	// Untended is how long this process has seen no change of the run since another process took it
	// over; 0 if none did.
	Untended time.Duration
	// UnobservedFor is how long this process could not read what the run needs; 0 if it could.
	UnobservedFor time.Duration
	Lock          Lock
	// Behind is what keeps a run from starting; empty if it is its turn.
	Behind string
	// Shard is where the run will be carried out. It is set only before the start.
	Shard Shard
	// Others are the plans that the run has to wait for because of spec.after, and Cycle is set if that can never end.
	// Both are set only before the start.
	Others []OtherPlan
	Cycle  error
	// Unwanted is why the run lacks the schedule that it needs.
	Unwanted string
	// MoreUrgent is the run that a drill has to yield to; empty if there is none.
	MoreUrgent string
	// Marked is a plan that was marked as compromised after the run pinned it; empty if there is none.
	Marked string
	// Suspended is true if GitOps is suspended in the previous cluster. It is read only to give that back to its hubs.
	Suspended bool
	// Sides are the plans of a failover before it starts. Active is the active-cluster record before the
	// start; nil if no plan ever took over.
	Sides  Sides
	Active *v1beta1.ActiveRole
	// Approvals of the run, while it waits for one, and until the approved action begins.
	Approvals []v1beta1.RunApproval
	// Unproven is why approvals and overrides do not count: the API server does not verify who
	// gives them. Empty if it does, or if nothing depends on it.
	Unproven string
	// Demand is the approval that the controller requires; nil if the plans decide.
	Demand *Demand
	// Holds for the plan, until something is deleted.
	Holds []v1beta1.Hold
	// OutageOver is why the outage that caused the run is over; empty if it is not, or if the run
	// has no such cause.
	OutageOver string
	// Revived is what is known of an old cluster that could not be fenced.
	Revived Revived
	// ActiveForAnother is true if the cluster that the run deletes is active in place of another
	// plan's cluster.
	ActiveForAnother bool
	// Budgets of the plan, until something is deleted.
	Budgets []Budget
	// Cluster of the current phase.
	Cluster Cluster
	// Jobs has the jobs of the run that this process has started.
	Jobs map[Job]Work
	// Rerendered is true if the manifests in memory differ from the pinned ones: a restarted Refloat rendered them.
	Rerendered bool
	// HasStore is true if the controller has a store, and KeepsPoints if that is for the recovery points of this plan, too.
	HasStore, KeepsPoints bool
	// Report as stored.
	Report StoredReport
	// PlanInformed is true if the plan's status has this run's result, or the plan is gone.
	PlanInformed bool
	// ResultAwaited is true if a schedule or a policy has yet to record the result of this finished run.
	ResultAwaited bool
}

// Shard is the controller for a run.
type Shard struct {
	// Name is empty if the controller that starts the run also carries it out.
	Name string
	// Relabel is true if the label of the run has another name.
	Relabel bool
	// Missing is what the run waits for if no controller would carry it out; otherwise empty.
	Missing string
}

// OtherPlan is a plan whose cluster must be up before a run starts, or down before a teardown.
type OtherPlan struct {
	Name string
	// Missing is true if the plan does not exist.
	Missing bool
	// Runs are those that involve the plan.
	Runs []*v1beta1.RecoveryRun
	// Cluster is the active cluster of the plan. Silent is why it is unknown.
	Cluster Cluster
	// Known is what the record of that cluster says about it.
	Known v1beta1.KnownIncarnation
	// Outage is true while a FailoverPolicy reports that it is down.
	Outage bool
}

// LockState is the state of a cluster's lock.
type LockState string

const (
	// LockUnknown means that the lock was not read.
	LockUnknown LockState = ""
	// LockFree has no holder, or its run is finished or gone.
	LockFree LockState = "Free"
	// LockMine is held by this run.
	LockMine LockState = "Mine"
	// LockTaken is held by another run that is not finished.
	LockTaken LockState = "Taken"
)

// Lock is the lock of a cluster.
type Lock struct {
	State LockState
	// Holder is the name of the other run.
	Holder string
	// Cluster is the name of the locked cluster.
	Cluster string
	// Held is true if the run holds at least one of several locks.
	Held bool
}

// Cluster is what is known about the cluster of the phase.
type Cluster struct {
	capi.Observation
	// Silent is why the management cluster did not answer; nothing else is known then. It is set
	// for the old cluster of a failover, an unconfirmed deletion, and in decide.Unobserved.
	Silent string
	// Blocker is what blocks a deletion; nil if nothing is known to.
	Blocker *capi.Item
	// Trouble is the error that the provider reports for a new cluster that is not available yet.
	Trouble string
	// Leftovers are the objects that remain once the Cluster is gone.
	Leftovers []capi.Item
	// Unlisted says why Leftovers may lack objects; empty if it does not.
	Unlisted string
	// AnswersAt is the address of its API server, if that has outlived the Cluster.
	AnswersAt string
	// Ledger lists the external resources of a cluster that is gone and was not drained.
	Ledger *v1beta1.OutsideLedger
	// Health is what the cluster itself reports, in Bootstrap once Cluster API calls it available;
	// nil with HealthErr if it could not be asked.
	Health    *capi.Health
	HealthErr error
}

// StoredReport is what is known of the report's ConfigMap.
type StoredReport struct {
	// Final is true if the report has the result of the run, as of FinishedAt.
	Final      bool
	FinishedAt time.Time
	// Bytes is the size of the report.
	Bytes int64
}

// Revived describes a cluster that was declared dead and is alive again.
type Revived struct {
	// Why the cluster counts as alive; empty if it does not, or if it was not checked.
	Why string
	// Since is when it became able to serve without interruption; zero if it only answers.
	Since time.Time
}
