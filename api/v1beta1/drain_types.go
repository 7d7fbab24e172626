package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DrainRule sets whether a cluster is drained before it is deleted.
//
// +kubebuilder:validation:Enum=Drain;Skip
type DrainRule string

const (
	// DrainFirst stops Flux and Argo CD in the cluster. Then it deletes Services of type
	// LoadBalancer, Ingresses, Gateways, claims whose volumes are deleted with them, and custom
	// objects that stand for external resources, clusters and machines.
	DrainFirst DrainRule = "Drain"
	// DrainSkip deletes the Cluster without draining it. Load balancers, volumes, machines and
	// cloud resources may be left over.
	DrainSkip DrainRule = "Skip"
)

// DrainPolicy configures the deletion of external resources before the cluster is deleted.
type DrainPolicy struct {
	// Policy is Drain (delete load balancers, volumes and other external resources first) or Skip
	// (delete the cluster immediately; external resources may be left over).
	//
	// +optional
	// +kubebuilder:default=Drain
	Policy DrainRule `json:"policy,omitempty"`
	// Timeout of the drain. Then Refloat deletes the Cluster anyway, and lists the external
	// resources that are left in the status of the run.
	//
	// +optional
	// +kubebuilder:default="5m"
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('24h')",message="must be longer than 0s and at most 24h"
	Timeout Duration `json:"timeout,omitzero"`
}

// DrainOutcome is the result of a drain.
//
// +kubebuilder:validation:Enum=NothingToDo;Drained;TimedOut;Unreachable;Skipped
type DrainOutcome string

const (
	// DrainNothing means that the cluster had no external resources to delete.
	DrainNothing DrainOutcome = "NothingToDo"
	// DrainComplete means that all external resources were deleted, except those that are kept on
	// purpose.
	DrainComplete DrainOutcome = "Drained"
	// DrainTimedOut means that some external resources are left.
	DrainTimedOut DrainOutcome = "TimedOut"
	// DrainUnreachable means that the cluster did not answer.
	DrainUnreachable DrainOutcome = "Unreachable"
	// DrainSkipped means that the drain was disabled or not safe.
	DrainSkipped DrainOutcome = "Skipped"
)

// DrainRecord is the record of a drain and of the external resources of the cluster.
type DrainRecord struct {
	// StartedAt is recorded before Refloat changes the first object.
	//
	// +required
	StartedAt metav1.MicroTime `json:"startedAt"`
	// Paused is how long the run has waited for Refloat since StartedAt. It extends the time limit.
	//
	// +optional
	Paused *metav1.Duration `json:"paused,omitempty"`
	// BackedUp is true when the last backup is complete, or none is needed. Nothing is released before.
	//
	// +optional
	BackedUp bool `json:"backedUp,omitempty"`
	// Newest is the creation time of the newest object to drain, by the clock of the cluster.
	// Refloat ignores objects that are created later.
	//
	// +optional
	Newest *metav1.Time `json:"newest,omitempty"`
	// FinishedAt is when the drain ended.
	//
	// +optional
	FinishedAt *metav1.MicroTime `json:"finishedAt,omitempty"`
	// Outcome is how the drain ended.
	//
	// +optional
	Outcome DrainOutcome `json:"outcome,omitempty"`
	// ResumedAt is when Refloat restarted Flux and Argo CD because the cluster was not deleted.
	//
	// +optional
	ResumedAt *metav1.MicroTime `json:"resumedAt,omitempty"`
	// Message describes the outcome.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
	// Found is the number of external resources when the drain started: load balancers, volumes,
	// DNS names, machines, cloud resources and clusters.
	//
	// +optional
	Found int32 `json:"found,omitempty"`
	// LeftCount is the number of external resources that may be left over.
	//
	// +optional
	LeftCount int32 `json:"leftCount,omitempty"`
	// Left lists the first leftovers.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Left []Leftover `json:"left,omitempty"`
}

// OutsideLedger lists the external resources of a running cluster.
type OutsideLedger struct {
	// SeenAt is when Refloat last read the list from the cluster.
	//
	// +required
	SeenAt metav1.Time `json:"seenAt"`
	// Count is the total number of external resources.
	//
	// +required
	Count int32 `json:"count"`
	// Resources lists the first of them.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Resources []Leftover `json:"resources,omitempty"`
}

// Leftover is an external resource that may remain after its cluster is deleted.
type Leftover struct {
	// Kind is LoadBalancer, Volume, DNSName, Machine, Device, CloudResource or Cluster.
	//
	// +required
	Kind string `json:"kind"`
	// ID of the resource outside of the cluster, such as an IP address or a volume handle.
	//
	// +required
	// +kubebuilder:validation:MaxLength=512
	ID string `json:"id"`
	// Object in the cluster that the resource belongs to.
	//
	// +required
	// +kubebuilder:validation:MaxLength=512
	Object string `json:"object"`
	// Kept is true if the resource stays on purpose, by the policy of its object.
	//
	// +optional
	Kept bool `json:"kept,omitempty"`
	// Why the resource may be left over.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Why string `json:"why,omitempty"`
}
