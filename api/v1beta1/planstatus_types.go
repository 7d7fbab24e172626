package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RecoveryPlanStatus is the observed state of a plan.
type RecoveryPlanStatus struct {
	// Conditions include Ready and Recoverable.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// ObservedGeneration is the generation of the spec that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// LastRun is the run that finished last.
	//
	// +optional
	LastRun *LastRun `json:"lastRun,omitempty"`
	// Points are the newest recovery points in the store, the newest first. Runs can also use older ones.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Points []RecoveryPoint `json:"points,omitempty"`
	// Active is the plan whose cluster is active. It is set after the first failover.
	//
	// +optional
	Active *ActiveStatus `json:"active,omitempty"`
	// Compromise is set while the plan is marked as compromised. It is a copy: runs decide by the ClusterRecord.
	//
	// +optional
	Compromise *Compromise `json:"compromise,omitempty"`
	// LastDrill is the last rebuild or drill that succeeded.
	//
	// +optional
	LastDrill *LastRun `json:"lastDrill,omitempty"`
	// Infrastructure is the kind and group of the infrastructure object of the cluster. It
	// identifies the provider.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Infrastructure string `json:"infrastructure,omitempty"`
	// Check is the result of the last check.
	//
	// +optional
	Check *CheckStatus `json:"check,omitempty"`
}

// LastRun is a summary of a finished run of the plan.
type LastRun struct {
	// Name of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// UID of the run, because names can be reused.
	//
	// +optional
	UID types.UID `json:"uid,omitempty"`
	// Operation of the run.
	//
	// +required
	Operation Operation `json:"operation"`
	// Result is Succeeded or Failed.
	//
	// +required
	Result Result `json:"result"`
	// Outcome of a drill.
	//
	// +optional
	Outcome DrillOutcome `json:"outcome,omitempty"`
	// Point is the recovery point that the run used instead of Git.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// RecoveryTime of a rebuild or drill. It is empty for other operations.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	RecoveryTime string `json:"recoveryTime,omitempty"`
	// LostWrites is status.data.loss of the run, or "unknown". It is empty if the run restored no data.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	LostWrites string `json:"lostWrites,omitempty"`
	// FinishedAt is when the run ended.
	//
	// +required
	FinishedAt metav1.Time `json:"finishedAt"`
}

// ListedPoints is the limit of RecoveryPlanStatus.Points.
const ListedPoints = 32
