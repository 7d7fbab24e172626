package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PlanRequest asks the controller for something that needs the Secrets of a plan or writes its ClusterRecord.
// The command line creates it. The controller deletes it a minute after the answer.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rrequest,categories=dr
// +kubebuilder:printcolumn:name="Plan",type=string,JSONPath=`.spec.planRef.name`
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="User",type=string,JSONPath=`.spec.user`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type PlanRequest struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec says who asks for what.
	//
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a request is immutable; create another one"
	Spec PlanRequestSpec `json:"spec"`
	// Status has the answer.
	//
	// +optional
	Status PlanRequestStatus `json:"status,omitzero"`
}

// PlanRequestList is a list of requests.
//
// +kubebuilder:object:root=true
type PlanRequestList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []PlanRequest `json:"items"`
}

// RequestType says what a PlanRequest asks for.
//
// +kubebuilder:validation:Enum=Credentials;Check;Loss;Snapshot;SnapshotWithSecrets;Verify;VerifyLatest;Register;Release;PreviewPromotion;MarkCompromised;Restore
type RequestType string

// The types of requests. Each belongs to a command.
const (
	RequestCredentials         RequestType = "Credentials"
	RequestCheck               RequestType = "Check"
	RequestLoss                RequestType = "Loss"
	RequestSnapshot            RequestType = "Snapshot"
	RequestSnapshotWithSecrets RequestType = "SnapshotWithSecrets"
	RequestVerify              RequestType = "Verify"
	RequestVerifyLatest        RequestType = "VerifyLatest"
	RequestRegister            RequestType = "Register"
	RequestRelease             RequestType = "Release"
	RequestPreviewPromotion    RequestType = "PreviewPromotion"
	RequestMarkCompromised     RequestType = "MarkCompromised"
	RequestRestore             RequestType = "Restore"
)

// PlanRequestSpec says who asks for what.
type PlanRequestSpec struct {
	// PlanRef names a plan in the same namespace.
	//
	// +required
	PlanRef PlanReference `json:"planRef"`
	// Type is what the user asks for. Register and Snapshot need the right to create runs, and SnapshotWithSecrets
	// the right to read the Secrets of the namespace. Release and
	// PreviewPromotion need the verb override on the plan. MarkCompromised and Release need the right to patch the plan.
	// Restore needs the right to create plans, and the key of the store.
	//
	// +required
	Type RequestType `json:"type"`
	// Options are those of the command, as JSON.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Options string `json:"options,omitempty"`
	// User is the user who creates the request. The API server refuses any other name.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	User string `json:"user"`
	// Groups are groups of the user. The API server refuses any other group.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=253
	Groups []string `json:"groups,omitempty"`
	// Recipient is a public age key. The answer is encrypted to it.
	//
	// +required
	// +kubebuilder:validation:MaxLength=62
	// +kubebuilder:validation:Pattern=`^age1[02-9ac-hj-np-z]{58}$`
	Recipient string `json:"recipient"`
}

// PlanRequestStatus has the answer.
type PlanRequestStatus struct {
	// AnsweredAt is when the controller answered.
	//
	// +optional
	AnsweredAt *metav1.Time `json:"answeredAt,omitempty"`
	// Answer is the result or the error, encrypted to spec.recipient.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1400000
	Answer []byte `json:"answer,omitempty"`
}
