package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// GitOpsSuspension keeps Flux, Argo CD and hubs from deploying to a cluster, until it is released.
type GitOpsSuspension struct {
	// AfterAttack is true if only a user can release the cluster.
	//
	// +optional
	AfterAttack bool `json:"afterAttack,omitempty"`
	// Avoid is a commit that the run passed over, although it may pass the check of the plan. Neither it nor a commit
	// with the same manifests releases the cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Avoid string `json:"avoid,omitempty"`
}

// SuspendedCluster is a verified cluster in which GitOps is suspended.
type SuspendedCluster struct {
	GitOpsSuspension `json:",inline"`
	// Commit that the cluster has.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit"`
	// ReleasedAt is when the controller decided to release the cluster. It then finishes the release, whatever
	// the branch has.
	//
	// +optional
	ReleasedAt *metav1.Time `json:"releasedAt,omitempty"`
	// Message is why the last check of the plan did not release the cluster, or did not finish that.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}
