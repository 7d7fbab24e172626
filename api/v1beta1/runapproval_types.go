package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RunApproval approves or rejects what one run is about to delete. It is valid only for that run, that commit
// and that cluster.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=rapproval,categories=dr
// +kubebuilder:printcolumn:name="Run",type=string,JSONPath=`.spec.runRef.name`
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=`.spec.approvedBy`
// +kubebuilder:printcolumn:name="Rejected",type=boolean,JSONPath=`.spec.rejected`
// +kubebuilder:printcolumn:name="Expires",type=string,JSONPath=`.spec.expiresAt`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type RunApproval struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec identifies what is approved and by whom.
	//
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="an approval is immutable; delete it and create another one"
	Spec RunApprovalSpec `json:"spec"`
}

// RunApprovalList is a list of approvals.
//
// +kubebuilder:object:root=true
type RunApprovalList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RunApproval `json:"items"`
}

// RunApprovalSpec identifies what is approved and by whom.
//
// +kubebuilder:validation:XValidation:rule="!has(self.unfenced) || !self.unfenced || has(self.reason)",message="unfenced requires a reason"
type RunApprovalSpec struct {
	// RunRef names a run in the same namespace.
	//
	// +required
	RunRef RunReference `json:"runRef"`
	// Digest of what the run is about to do, and to which Cluster. Copy it from status.approval.digest of the run,
	// or for unfenced from status.failover.waiverDigest.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Digest string `json:"digest"`
	// ApprovedBy is the user who creates the approval. The API server refuses any other name.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	ApprovedBy string `json:"approvedBy"`
	// Reason is stored in the report.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// Rejected ends the run instead of approving it, also if another user has approved it.
	//
	// +optional
	Rejected bool `json:"rejected,omitempty"`
	// Unfenced lets a failover continue although its old cluster may still run. It requires a
	// reason.
	//
	// +optional
	Unfenced bool `json:"unfenced,omitempty"`
	// ExpiresAt is when the approval expires if the run has not used it.
	//
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
}

// RunReference names a run in the same namespace.
type RunReference struct {
	// Name of the run.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// ApprovalRecord is the approval that a run needs, and the one that it used.
type ApprovalRecord struct {
	// Digest of the plan, operation, commit, manifests and the UID of the Cluster to delete.
	//
	// +required
	// +kubebuilder:validation:MaxLength=128
	Digest string `json:"digest"`
	// Name of the RunApproval that the run used.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// ApprovedBy is the user who approved.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	ApprovedBy string `json:"approvedBy,omitempty"`
	// ApprovedAt is when the run accepted the approval.
	//
	// +optional
	ApprovedAt *metav1.MicroTime `json:"approvedAt,omitempty"`
	// Reason from the approval.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
}
