package v1beta1

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RecoveryRun carries out one operation on the cluster of a plan. Its spec is immutable, except for cancel.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rrun,categories=dr
// +kubebuilder:selectablefield:JSONPath=`.spec.planRef.name`
// +kubebuilder:selectablefield:JSONPath=`.spec.operation`
// +kubebuilder:selectablefield:JSONPath=`.status.finishedAt`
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
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the operation to carry out. It is a union: operation decides which of rebuild, drill and failover may be
	// set. Only cancel can be changed.
	//
	// +required
	Spec RecoveryRunSpec `json:"spec"`
	// Status is the record of a run. A restarted controller continues the run from it.
	//
	// +optional
	Status RecoveryRunStatus `json:"status,omitzero"`
}

// IsDrill reports whether the operation of the run is Drill.
func (r *RecoveryRun) IsDrill() bool { return r.Spec.Operation == OperationDrill }

// IsTeardown reports whether the operation of the run is Teardown.
func (r *RecoveryRun) IsTeardown() bool { return r.Spec.Operation == OperationTeardown }

// Finished reports whether the run has its result.
func (r *RecoveryRun) Finished() bool { return r.Status.FinishedAt != nil }

// Condition returns the condition of a type; nil if the run does not have it.
func (r *RecoveryRun) Condition(kind string) *metav1.Condition {
	return meta.FindStatusCondition(r.Status.Conditions, kind)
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

// RecoveryRunSpec is the operation to carry out. It is a union: operation decides which of rebuild, drill and
// failover may be set. Only cancel can be changed.
//
// +kubebuilder:validation:XValidation:rule="self.planRef == oldSelf.planRef && self.operation == oldSelf.operation",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="(has(self.reason) ? self.reason : \"\") == (has(oldSelf.reason) ? oldSelf.reason : \"\") && (has(self.requestedBy) ? self.requestedBy : \"\") == (has(oldSelf.requestedBy) ? oldSelf.requestedBy : \"\") && (has(self.overrides) ? self.overrides : []) == (has(oldSelf.overrides) ? oldSelf.overrides : [])",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="(has(self.expect) && has(self.expect.cluster) ? self.expect.cluster : \"\") == (has(oldSelf.expect) && has(oldSelf.expect.cluster) ? oldSelf.expect.cluster : \"\") && (has(self.expect) && has(self.expect.clusterUID) ? self.expect.clusterUID : \"\") == (has(oldSelf.expect) && has(oldSelf.expect.clusterUID) ? oldSelf.expect.clusterUID : \"\") && (has(self.expect) && has(self.expect.state) ? self.expect.state : \"\") == (has(oldSelf.expect) && has(oldSelf.expect.state) ? oldSelf.expect.state : \"\")",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="(has(self.rebuild) && has(self.rebuild.retryOf) ? self.rebuild.retryOf : \"\") == (has(oldSelf.rebuild) && has(oldSelf.rebuild.retryOf) ? oldSelf.rebuild.retryOf : \"\") && (has(self.rebuild) && has(self.rebuild.again) ? self.rebuild.again : false) == (has(oldSelf.rebuild) && has(oldSelf.rebuild.again) ? oldSelf.rebuild.again : false)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="(has(self.drill) && has(self.drill.rehearses) && has(self.drill.rehearses.name) ? self.drill.rehearses.name : \"\") == (has(oldSelf.drill) && has(oldSelf.drill.rehearses) && has(oldSelf.drill.rehearses.name) ? oldSelf.drill.rehearses.name : \"\") && (has(self.drill) && has(self.drill.keep) ? self.drill.keep : duration('0s')) == (has(oldSelf.drill) && has(oldSelf.drill.keep) ? oldSelf.drill.keep : duration('0s'))",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="has(self.failover) == has(oldSelf.failover) && (!has(self.failover) || self.failover == oldSelf.failover)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="has(self.point) == has(oldSelf.point) && (!has(self.point) || self.point == oldSelf.point)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="has(self.proposal) == has(oldSelf.proposal) && (!has(self.proposal) || self.proposal == oldSelf.proposal)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="has(self.schedule) == has(oldSelf.schedule) && (!has(self.schedule) || self.schedule == oldSelf.schedule)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="has(self.skipped) == has(oldSelf.skipped) && (!has(self.skipped) || self.skipped == oldSelf.skipped)",message="only spec.cancel of a run can change; create another run"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.cancel) || has(self.cancel) && self.cancel == oldSelf.cancel",message="a cancellation cannot be changed or removed"
// +kubebuilder:validation:XValidation:rule="!has(self.rebuild) || self.operation == 'Rebuild'",message="only a Rebuild can have rebuild"
// +kubebuilder:validation:XValidation:rule="!has(self.drill) || self.operation == 'Drill'",message="only a Drill can have drill"
// +kubebuilder:validation:XValidation:rule="(self.operation in ['Failover', 'Failback']) == has(self.failover)",message="a Failover or Failback requires failover; other operations do not allow it"
// +kubebuilder:validation:XValidation:rule="!has(self.failover) || (self.operation == 'Failback') == (self.failover.to.name == self.planRef.name)",message="failover.to must be planRef for a Failback, and another plan for a Failover"
// +kubebuilder:validation:XValidation:rule="(has(self.drill) && has(self.drill.rehearses) && has(self.drill.rehearses.name) ? self.drill.rehearses.name : \"\") != self.planRef.name",message="drill.rehearses names the plan that fails over, and planRef the one that takes over"
// +kubebuilder:validation:XValidation:rule="(has(self.expect) && has(self.expect.state) ? self.expect.state : \"\") != 'Dead' || has(self.failover)",message="only a Failover or Failback can have expect.state Dead; for a Rebuild, use Unreachable"
// +kubebuilder:validation:XValidation:rule="(has(self.expect) && has(self.expect.state) ? self.expect.state : \"\") != 'Unreachable' || has(self.failover) || self.operation == 'Rebuild' && !(has(self.rebuild) && has(self.rebuild.retryOf))",message="a Teardown, a Drill and a retry cannot have expect.state Unreachable"
// +kubebuilder:validation:XValidation:rule="!has(self.point) || self.operation != 'Teardown' && !(has(self.rebuild) && has(self.rebuild.retryOf))",message="a Teardown and a retry cannot have point"
// +kubebuilder:validation:XValidation:rule="!has(self.point) || !has(self.point.compromised) || !self.point.compromised || self.operation == 'Drill' && has(self.point.before)",message="only a Drill with point.before can have point.compromised; for other runs, mark the plan with refloat rebuild --compromised"
// +kubebuilder:validation:XValidation:rule="!has(self.overrides) || size(self.overrides) == 0 || has(self.reason) && size(self.reason) > 0 && has(self.requestedBy) && size(self.requestedBy) > 0",message="overrides need a reason and requestedBy"
type RecoveryRunSpec struct {
	// PlanRef names a plan in the same namespace.
	//
	// +required
	PlanRef PlanReference `json:"planRef"`
	// Operation is Rebuild (delete and recreate the cluster), Teardown (delete it), Drill (test a
	// rebuild on a temporary copy), Failover (switch to the cluster of another plan) or Failback
	// (switch back).
	//
	// +required
	// +unionDiscriminator
	Operation Operation `json:"operation"`
	// Rebuild has the options of a Rebuild.
	//
	// +optional
	Rebuild RebuildRequest `json:"rebuild,omitzero"`
	// Drill has the options of a Drill.
	//
	// +optional
	Drill DrillRequest `json:"drill,omitzero"`
	// Failover names the plan whose cluster takes over. It is required for Failover and Failback.
	//
	// +optional
	Failover *FailoverRequest `json:"failover,omitempty"`
	// Expect describes the cluster that the run deletes or fences.
	//
	// +optional
	Expect Expectation `json:"expect,omitzero"`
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
	// Point makes the run use a recovery point instead of Git and chart servers. An empty object chooses
	// the best point, which is usually what the cluster ran last.
	//
	// +optional
	Point *PointSelector `json:"point,omitempty"`
	// Schedule is set if a schedule created the run.
	//
	// +optional
	Schedule *ScheduledTime `json:"schedule,omitempty"`
	// Proposal is set if a FailoverPolicy created the run.
	//
	// +optional
	Proposal *Proposal `json:"proposal,omitempty"`
	// Skipped is set if the controller repeats a run whose commit did not come up. This run uses
	// a recovery point. For a rebuild, expect.clusterUID is the Cluster that the failed run left.
	//
	// +optional
	Skipped *SkippedCommit `json:"skipped,omitempty"`
	// Overrides lists protections to ignore: Holds (delete the cluster although a Hold protects it),
	// Unrecoverable (delete it although it cannot be rebuilt) and Loss (delete it although objects or data
	// would be lost, or cannot be read). They require reason and requestedBy, and are stored in the report.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=3
	Overrides []Override `json:"overrides,omitempty"`
	// Cancel ends the run. A deletion that was sent continues.
	//
	// +optional
	Cancel *Cancellation `json:"cancel,omitempty"`
}

// Expectation describes the cluster that a run deletes or fences, as the requester saw it. In a failover, that is
// the active cluster.
type Expectation struct {
	// Cluster is the name of the cluster. The run fails if the plan has another.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Cluster string `json:"cluster,omitempty"`
	// ClusterUID is the UID of the Cluster object. The run deletes or fences no other Cluster. Without
	// it, the run fails if a Cluster exists, so a Rebuild only starts a cluster that is down.
	//
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=128
	ClusterUID types.UID `json:"clusterUID,omitempty"`
	// State is Alive (drain the cluster, and apply all teardown rules), Unreachable (accept data loss, but
	// fail if its API server answers) or Dead (accept data loss, even if it answers). The default is
	// Unreachable for a Failover or Failback, and otherwise Alive.
	//
	// +optional
	State ExpectedState `json:"state,omitempty"`
}

// ExpectedState is what the requester of a run assumes about the old cluster.
//
// +kubebuilder:validation:Enum=Alive;Unreachable;Dead
type ExpectedState string

const (
	// ExpectAlive is for a cluster that works.
	ExpectAlive ExpectedState = "Alive"
	// ExpectUnreachable is for a cluster that is dead as long as its API server does not answer.
	ExpectUnreachable ExpectedState = "Unreachable"
	// ExpectDead is for a cluster that cannot serve its users, whether or not its API server answers.
	ExpectDead ExpectedState = "Dead"
)

// RebuildRequest has the options of a Rebuild.
type RebuildRequest struct {
	// RetryOf names a failed Rebuild of the same plan that created its cluster. This run continues
	// with that cluster instead of deleting it, and uses the commit that the plan refers to now.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RetryOf string `json:"retryOf,omitempty"`
	// Again rebuilds the cluster even if another run rebuilt it from the same manifests within the last hour.
	//
	// +optional
	Again bool `json:"again,omitempty"`
}

// DrillRequest has the options of a Drill.
type DrillRequest struct {
	// Keep is how long the drill keeps its copy after the result, also after a failure. Cancel the run to
	// delete the copy sooner.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Keep *Duration `json:"keep,omitempty"`
	// Rehearses names a plan whose failover to planRef the drill rehearses. The drill calls the drillURL of
	// each hook of that plan, and changes neither cluster.
	//
	// +optional
	Rehearses *PlanReference `json:"rehearses,omitempty"`
}

// Override is a protection of the cluster that a run ignores.
//
// +kubebuilder:validation:Enum=Holds;Unrecoverable;Loss
type Override string

const (
	// OverrideHolds deletes the cluster although a Hold protects it.
	OverrideHolds Override = "Holds"
	// OverrideUnrecoverable deletes the cluster although Refloat found that it cannot be rebuilt.
	OverrideUnrecoverable Override = "Unrecoverable"
	// OverrideLoss deletes the cluster although objects or data would be lost, or although it cannot be read or saved.
	OverrideLoss Override = "Loss"
)

// Ignores reports whether the run ignores a protection.
func (s *RecoveryRunSpec) Ignores(o Override) bool { return slices.Contains(s.Overrides, o) }

// Cancellation is the request to end a run.
type Cancellation struct {
	// Reason is stored in the report.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason"`
}

// PlanReference names a plan in the same namespace.
type PlanReference struct {
	// Name of the plan.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}
