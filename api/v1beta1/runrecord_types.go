package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RetriedRun is a failed run that another run continues.
type RetriedRun struct {
	// Name of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// StartedAt is when the first attempt started. The recovery time counts from here.
	//
	// +required
	StartedAt metav1.MicroTime `json:"startedAt"`
}

// Incarnation is one Cluster object, from its creation to its deletion. A rebuilt cluster is a new
// incarnation.
type Incarnation struct {
	// Name of the Cluster object in the namespace of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// UID of the Cluster object.
	//
	// +optional
	UID types.UID `json:"uid,omitempty"`
	// KubeSystemUID is the UID of the kube-system namespace in the cluster. It identifies the
	// cluster.
	//
	// +optional
	KubeSystemUID types.UID `json:"kubeSystemUID,omitempty"`
	// Simulated is true if the cluster runs no containers.
	//
	// +optional
	Simulated bool `json:"simulated,omitempty"`
}

// DeletionRecord is how far a run got with the deletion of a cluster.
type DeletionRecord struct {
	// Objects names the objects on the management cluster that are deleted with the cluster, and why
	// they belong to the plan.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=24
	// +kubebuilder:validation:items:MaxLength=400
	Objects []string `json:"objects,omitempty"`
	// RequestedAt is recorded before Refloat sends the deletion of the Cluster. It is removed if the run fails
	// before the deletion takes effect.
	//
	// +optional
	RequestedAt *metav1.MicroTime `json:"requestedAt,omitempty"`
	// Drain is the record of the drain before the deletion.
	//
	// +optional
	Drain *DrainRecord `json:"drain,omitempty"`
}

// PhaseRecord is a phase that a run has started.
type PhaseRecord struct {
	// Name of the phase.
	//
	// +required
	Name Phase `json:"name"`
	// StartedAt is when the phase began.
	//
	// +required
	StartedAt metav1.MicroTime `json:"startedAt"`
	// FinishedAt is when the phase ended.
	//
	// +optional
	FinishedAt *metav1.MicroTime `json:"finishedAt,omitempty"`
	// Paused is how long the phase waited for the controller or for a TeardownBudget. This
	// time does not count towards the time limit of the phase.
	//
	// +optional
	Paused *metav1.Duration `json:"paused,omitempty"`
	// Message is the result of the phase.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
}

// Failure is the reason why a run failed.
type Failure struct {
	// Phase that failed.
	//
	// +required
	Phase Phase `json:"phase"`
	// Reason is one CamelCase word for programs.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// Cause is one CamelCase word that narrows the reason down. For TimedOut, it is the reason why
	// the run waited.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Cause string `json:"cause,omitempty"`
	// Message is one sentence that names the object, and the file and line or field.
	//
	// +required
	// +kubebuilder:validation:MaxLength=8192
	Message string `json:"message"`
	// Remedy lists what to do before the next run. It is empty if the message says that itself.
	//
	// +optional
	// +listType=atomic
	Remedy []string `json:"remedy,omitempty"`
}

// Progress counts the objects of a run.
type Progress struct {
	// Total is the number of objects to apply.
	//
	// +required
	Total int32 `json:"total"`
	// Applied is the number of objects that were applied.
	//
	// +required
	Applied int32 `json:"applied"`
	// Healthy is the number of objects that are healthy.
	//
	// +required
	Healthy int32 `json:"healthy"`
	// NotProvable is the number of objects whose health cannot be shown, for example on simulated nodes.
	//
	// +required
	NotProvable int32 `json:"notProvable"`
	// Wave is the earliest incomplete wave, starting with 1.
	//
	// +optional
	Wave int32 `json:"wave,omitempty"`
}

// Waiting is what a run is waiting for.
type Waiting struct {
	// Reason is one CamelCase word for programs. It is empty for the ordinary wait of a phase.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// Run is the run that has the lock, with the reason Locked.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// For is one sentence that names the object.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	For string `json:"for"`
	// Since is when the wait began.
	//
	// +required
	Since metav1.MicroTime `json:"since"`
	// Until is when the run fails if it is still waiting.
	//
	// +optional
	Until *metav1.MicroTime `json:"until,omitempty"`
}

// VerificationSummary counts the results of the comparison of the live cluster with the repository.
type VerificationSummary struct {
	// Matched is the number of objects, out of pinned.objects, that exist with all rendered fields.
	//
	// +required
	Matched int32 `json:"matched"`
	// Skipped is the number of objects that need not exist, by a rule in the repository.
	//
	// +optional
	Skipped int32 `json:"skipped,omitempty"`
}

// HasCluster reports whether a run has found or created the Cluster itself, and not only its name or its remains. It is false for nil.
func (i *Incarnation) HasCluster() bool { return i != nil && i.UID != "" }
