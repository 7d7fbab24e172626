package v1beta1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RecoveryRun carries out one operation on the cluster of a plan. Its spec is immutable, except for cancel.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rrun,categories=dr
// +kubebuilder:selectablefield:JSONPath=`.spec.planRef.name`
// +kubebuilder:selectablefield:JSONPath=`.spec.operation`
// +kubebuilder:selectablefield:JSONPath=`.status.finishedAt`
// +kubebuilder:selectablefield:JSONPath=`.status.target.uid`
// +kubebuilder:selectablefield:JSONPath=`.status.target.kubeSystemUID`
// +kubebuilder:printcolumn:name="Plan",type=string,JSONPath=`.spec.planRef.name`
// +kubebuilder:printcolumn:name="Operation",type=string,JSONPath=`.spec.operation`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Succeeded",type=string,JSONPath=`.status.conditions[?(@.type=="Succeeded")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Succeeded")].reason`
// +kubebuilder:printcolumn:name="Commit",type=string,JSONPath=`.status.pinned.commit`,priority=1
// +kubebuilder:printcolumn:name="Waiting for",type=string,JSONPath=`.status.waiting.for`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type RecoveryRun struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec RecoveryRunSpec `json:"spec"`
	// +optional
	Status RecoveryRunStatus `json:"status,omitempty"`
}

// RecoveryRunList is a list of runs.
//
// +kubebuilder:object:root=true
type RecoveryRunList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RecoveryRun `json:"items"`
}

// Operation is what a run does.
//
// +kubebuilder:validation:Enum=Rebuild;Teardown;Drill;Failover;Failback
type Operation string

const (
	// OperationRebuild deletes the current cluster, if any, and creates and verifies a new one.
	OperationRebuild Operation = "Rebuild"
	// OperationTeardown deletes the cluster after it checked that the cluster can be rebuilt.
	OperationTeardown Operation = "Teardown"
	// OperationDrill creates and verifies a temporary copy of the cluster, and deletes it.
	OperationDrill Operation = "Drill"
	// OperationFailover stops the active cluster and switches to the cluster of another plan.
	OperationFailover Operation = "Failover"
	// OperationFailback switches back to the cluster of the primary plan.
	OperationFailback Operation = "Failback"
)

// RecoveryRunSpec is the operation to carry out. Only cancel can be changed.
//
// +kubebuilder:validation:XValidation:rule="self.planRef == oldSelf.planRef && self.operation == oldSelf.operation && (has(self.reason) ? self.reason : \"\") == (has(oldSelf.reason) ? oldSelf.reason : \"\") && (has(self.requestedBy) ? self.requestedBy : \"\") == (has(oldSelf.requestedBy) ? oldSelf.requestedBy : \"\") && (has(self.cluster) ? self.cluster : \"\") == (has(oldSelf.cluster) ? oldSelf.cluster : \"\") && (has(self.retryOf) ? self.retryOf : \"\") == (has(oldSelf.retryOf) ? oldSelf.retryOf : \"\") && (has(self.overrides) ? self.overrides : []) == (has(oldSelf.overrides) ? oldSelf.overrides : []) && (has(self.keepExisting) && self.keepExisting) == (has(oldSelf.keepExisting) && oldSelf.keepExisting) && (has(self.again) && self.again) == (has(oldSelf.again) && oldSelf.again) && (has(self.ungraceful) && self.ungraceful) == (has(oldSelf.ungraceful) && oldSelf.ungraceful) && has(self.point) == has(oldSelf.point) && (!has(self.point) || self.point == oldSelf.point) && has(self.proposal) == has(oldSelf.proposal) && (!has(self.proposal) || self.proposal == oldSelf.proposal) && has(self.schedule) == has(oldSelf.schedule) && (!has(self.schedule) || self.schedule == oldSelf.schedule) && has(self.failover) == has(oldSelf.failover) && (!has(self.failover) || self.failover == oldSelf.failover) && has(self.rehearses) == has(oldSelf.rehearses) && (!has(self.rehearses) || self.rehearses == oldSelf.rehearses) && has(self.keep) == has(oldSelf.keep) && (!has(self.keep) || duration(self.keep) == duration(oldSelf.keep))",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.cancel) || has(self.cancel) && self.cancel == oldSelf.cancel",message="a cancellation cannot be changed or removed"
// +kubebuilder:validation:XValidation:rule="!has(self.retryOf) || self.operation == 'Rebuild'",message="only a Rebuild can be a retry"
// +kubebuilder:validation:XValidation:rule="!has(self.point) || self.operation != 'Teardown' && !has(self.retryOf)",message="a Teardown and a retry cannot have point"
// +kubebuilder:validation:XValidation:rule="!has(self.point) || !has(self.point.compromised) || !self.point.compromised || self.operation == 'Drill' && has(self.point.before)",message="only a Drill with point.before can have point.compromised; for other runs, set spec.compromisedSince of the plan"
// +kubebuilder:validation:XValidation:rule="!has(self.keep) && !has(self.rehearses) || self.operation == 'Drill'",message="only a Drill can have keep or rehearses"
// +kubebuilder:validation:XValidation:rule="!has(self.rehearses) || self.rehearses.name != self.planRef.name",message="rehearses names the plan that fails over, and planRef the one that takes over"
// +kubebuilder:validation:XValidation:rule="!has(self.again) || !self.again || self.operation == 'Rebuild'",message="only a Rebuild can have again"
// +kubebuilder:validation:XValidation:rule="!has(self.ungraceful) || !self.ungraceful || self.operation == 'Rebuild' && !has(self.retryOf)",message="only a Rebuild without retryOf can have ungraceful; for a failover, use failover.mode"
// +kubebuilder:validation:XValidation:rule="(self.operation in ['Failover', 'Failback']) == has(self.failover)",message="a Failover or Failback requires failover; other operations do not allow it"
// +kubebuilder:validation:XValidation:rule="!has(self.failover) || (self.operation == 'Failback') == (self.failover.to.name == self.planRef.name)",message="failover.to must be planRef for a Failback, and another plan for a Failover"
// +kubebuilder:validation:XValidation:rule="!has(self.overrides) || size(self.overrides) == 0 || has(self.reason) && size(self.reason) > 0 && has(self.requestedBy) && size(self.requestedBy) > 0",message="overrides need a reason and requestedBy"
type RecoveryRunSpec struct {
	// PlanRef names a plan in the same namespace.
	PlanRef PlanReference `json:"planRef"`
	// Operation is Rebuild (delete and recreate the cluster), Teardown (delete it), Drill (test a
	// rebuild on a temporary copy), Failover (switch to the cluster of another plan) or Failback
	// (switch back).
	Operation Operation `json:"operation"`
	// Reason is stored in the report.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// RequestedBy is the user who creates the run, and cannot approve it.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	RequestedBy string `json:"requestedBy,omitempty"`
	// Cluster is the expected cluster name. The run fails if the plan has another.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Cluster string `json:"cluster,omitempty"`
	// RetryOf names a failed Rebuild of the same plan that created its cluster. This run continues
	// with that cluster instead of deleting it, and uses the commit that the plan refers to now.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RetryOf string `json:"retryOf,omitempty"`
	// Point makes the run use a recovery point instead of Git and chart servers. An empty object chooses
	// the last verified point.
	//
	// +optional
	Point *PointSelector `json:"point,omitempty"`
	// Keep is how long a drill keeps its copy after the result, also after a failure. Cancel the run to
	// delete the copy sooner.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) > duration('0s') && duration(self) <= duration('168h')",message="must be longer than 0s and at most 168h"
	Keep *metav1.Duration `json:"keep,omitempty"`
	// Rehearses names a plan whose failover to planRef a drill rehearses. The drill calls the drillURL of
	// each hook of that plan, and changes neither cluster.
	//
	// +optional
	Rehearses *PlanReference `json:"rehearses,omitempty"`
	// Schedule is set if a schedule created the run.
	//
	// +optional
	Schedule *ScheduledTime `json:"schedule,omitempty"`
	// Proposal is set if a FailoverPolicy created the run.
	//
	// +optional
	Proposal *Proposal `json:"proposal,omitempty"`
	// Overrides lists protections to ignore: Holds (delete the cluster although a Hold protects it)
	// and Unrecoverable (delete it although it cannot be rebuilt). They require reason and
	// requestedBy, and are stored in the report.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=2
	Overrides []Override `json:"overrides,omitempty"`
	// KeepExisting makes a Rebuild fail if the cluster exists.
	//
	// +optional
	KeepExisting bool `json:"keepExisting,omitempty"`
	// Again rebuilds the cluster even if another run rebuilt it after this run was created, or
	// within the last hour from the same manifests.
	//
	// +optional
	Again bool `json:"again,omitempty"`
	// Ungraceful is for a dead cluster: the Rebuild accepts data loss, and fails if it answers.
	Ungraceful bool `json:"ungraceful,omitempty"`
	// Failover names the plan whose cluster takes over. It is required for Failover and Failback.
	//
	// +optional
	Failover *FailoverRequest `json:"failover,omitempty"`
	// Cancel ends the run. A deletion that was sent continues.
	//
	// +optional
	Cancel *Cancellation `json:"cancel,omitempty"`
}

// Override is a protection of the cluster that a run ignores.
//
// +kubebuilder:validation:Enum=Holds;Unrecoverable
type Override string

const (
	// OverrideHolds deletes the cluster although a Hold protects it.
	OverrideHolds Override = "Holds"
	// OverrideUnrecoverable deletes the cluster although Refloat found that it cannot be rebuilt.
	OverrideUnrecoverable Override = "Unrecoverable"
)

// Ignores reports whether the run ignores a protection.
func (s *RecoveryRunSpec) Ignores(o Override) bool { return slices.Contains(s.Overrides, o) }

// Cancellation is the request to end a run.
type Cancellation struct {
	// Reason is stored in the report.
	//
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason"`
}

// PlanReference names a plan in the same namespace.
type PlanReference struct {
	// Name of the plan.
	//
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// Result is the result of a finished run.
type Result string

const (
	// ResultSucceeded means that the run completed and was verified.
	ResultSucceeded Result = "Succeeded"
	// ResultFailed means that the run failed. The Succeeded condition has the reason.
	ResultFailed Result = "Failed"
)

// RecoveryRunStatus is the record of a run. A restarted controller continues the run from it.
type RecoveryRunStatus struct {
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Phase is a summary for users.
	//
	// +optional
	Phase RunPhase `json:"phase,omitempty"`
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// Epoch counts the controller processes that took over this run. A process that finds a higher
	// epoch than its own stops working on the run.
	//
	// +optional
	Epoch int64 `json:"epoch,omitempty"`
	// StartedAt is when the run got the lock of its cluster.
	//
	// +optional
	StartedAt *metav1.MicroTime `json:"startedAt,omitempty"`
	// FinishedAt is when the run ended.
	//
	// +optional
	FinishedAt *metav1.MicroTime `json:"finishedAt,omitempty"`
	// Outcome of a finished drill.
	//
	// +optional
	Outcome DrillOutcome `json:"outcome,omitempty"`
	// RecoveredAt is when the cluster was verified. The recovery time ends here. For a failover
	// with switch hooks, it ends at failover.switchedAt.
	//
	// +optional
	RecoveredAt *metav1.MicroTime `json:"recoveredAt,omitempty"`
	// DownSince is the first failed probe of the outage that the run ends, if a FailoverPolicy saw one.
	//
	// +optional
	DownSince *metav1.MicroTime `json:"downSince,omitempty"`
	// Pinned are the inputs of the run. Later changes in Git or in the plan do not affect them.
	//
	// +optional
	Pinned *PinnedInputs `json:"pinned,omitempty"`
	// Previous is the cluster that the run deletes, if there was one.
	//
	// +optional
	Previous *Incarnation `json:"previous,omitempty"`
	// Compromised is the cluster that the run isolates and replaces, but does not delete.
	//
	// +optional
	Compromised *CompromisedCluster `json:"compromised,omitempty"`
	// GitOpsOwners would recreate the cluster, so the run suspends them while it is deleted.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	GitOpsOwners []GitOpsOwner `json:"gitOpsOwners,omitempty"`
	// Hubs lists the steps of the run on hubs, in order.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=24
	Hubs []HubRecord `json:"hubs,omitempty"`
	// Retried is the failed run that this run continues.
	//
	// +optional
	Retried *RetriedRun `json:"retried,omitempty"`
	// Consequences say what the run deletes, what takes over, and what happens to each volume. The preflight
	// writes them if the run needs approval.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=4096
	Consequences []string `json:"consequences,omitempty"`
	// Approval that the run needs, if its plan requires one.
	//
	// +optional
	Approval *ApprovalRecord `json:"approval,omitempty"`
	// OverriddenHolds lists holds that were in force when the run deleted the cluster.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	OverriddenHolds []OverriddenHold `json:"overriddenHolds,omitempty"`
	// Blockers that the run ignored.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Blockers []RecoverabilityBlocker `json:"blockers,omitempty"`
	// Target is the cluster that the run creates.
	//
	// +optional
	Target *Incarnation `json:"target,omitempty"`
	// CA refers to the CA keys for the next cluster: those of the previous cluster, those that an
	// earlier run kept, or imported ones.
	//
	// +optional
	CA *KeptCA `json:"ca,omitempty"`
	// Failover is the record of a Failover or Failback.
	//
	// +optional
	Failover *FailoverRecord `json:"failover,omitempty"`
	// Rehearsal is the record of the failover that a drill rehearses. Its policy has only the hooks for drills.
	//
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Rehearsal *FailoverRecord `json:"rehearsal,omitempty"`
	// Phases that the run has started, in order.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Phases []PhaseRecord `json:"phases,omitempty"`
	// Progress of the current phase.
	//
	// +optional
	Progress *Progress `json:"progress,omitempty"`
	// Waiting is what the run is waiting for now.
	//
	// +optional
	Waiting *Waiting `json:"waiting,omitempty"`
	// Failure is why the run fails. A drill records it before it deletes its cluster, so that the
	// result survives a restart.
	//
	// +optional
	Failure *Failure `json:"failure,omitempty"`
	// FallbackDue is the commit that did not come up, if the schedule or the policy is to use the last
	// verified recovery point.
	//
	// +optional
	FallbackDue *SkippedCommit `json:"fallbackDue,omitempty"`
	// Verification is the summary of the comparison with the rendering.
	//
	// +optional
	Verification *VerificationSummary `json:"verification,omitempty"`
	// Checks are the results of spec.verify.checks of the plan.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Checks []CheckResult `json:"checks,omitempty"`
	// Loss is the summary of what would be, or was, lost with the previous cluster.
	//
	// +optional
	Loss *LossSummary `json:"loss,omitempty"`
	// Data has the last backup that the run took, and later what it restored.
	//
	// +optional
	Data *DataRecord `json:"data,omitempty"`
	// ReportRef names the ConfigMap with the report, in the namespace of the run.
	//
	// +optional
	ReportRef *LocalConfigMapReference `json:"reportRef,omitempty"`
}
