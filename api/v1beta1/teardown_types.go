package v1beta1

// TeardownRule sets whether runs may delete the cluster.
//
// +kubebuilder:validation:Enum=Allowed;NeedsApproval;Forbidden
type TeardownRule string

const (
	// TeardownAllowed allows runs to delete the cluster.
	TeardownAllowed TeardownRule = "Allowed"
	// TeardownNeedsApproval allows a run to delete the cluster after a second user approves the
	// run.
	TeardownNeedsApproval TeardownRule = "NeedsApproval"
	// TeardownForbidden refuses every run that would delete the cluster of the plan. Drills still
	// delete their temporary clusters.
	TeardownForbidden TeardownRule = "Forbidden"
)

// TeardownPolicy sets whether runs may delete the cluster, and what they do before that.
type TeardownPolicy struct {
	// Policy is Allowed, NeedsApproval (a second user must approve each run that deletes the
	// cluster) or Forbidden. Drills are always allowed.
	//
	// +optional
	// +kubebuilder:default=Allowed
	Policy TeardownRule `json:"policy,omitempty"`
	// ServiceAccounts that may request and approve runs that need approval, as NAMESPACE/NAME.
	// Other service accounts may not, because several users can act as the same account.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=317
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?/[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	ServiceAccounts []string `json:"serviceAccounts,omitempty"`
	// Timeout from the deletion of the Cluster until all of its objects are gone.
	//
	// +optional
	// +kubebuilder:default="30m"
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Timeout Duration `json:"timeout,omitzero"`
	// Drain sets how Refloat deletes load balancers, volumes and other external resources before it
	// deletes the cluster. Drills drain their clusters, too.
	//
	// +optional
	Drain DrainPolicy `json:"drain,omitzero"`
	// Disposable lets a run delete the cluster although it has objects or manual changes that are not in the
	// repository. The report lists them, and the snapshot keeps them if the controller has a store. With Objects, a volume
	// without a backup still stops the run. With ObjectsAndVolumes, its data is lost, and a cluster that does not answer is
	// deleted without a snapshot. By default, every loss stops the run.
	//
	// +optional
	Disposable Disposable `json:"disposable,omitempty"`
	// Snapshot sets what the store gets of the cluster before each deletion: Full, the default, or WithoutSecrets.
	//
	// +optional
	Snapshot SnapshotContent `json:"snapshot,omitempty"`
	// Loss has the exceptions for a cluster that is not disposable.
	//
	// +optional
	// +kubebuilder:default={}
	Loss LossPolicy `json:"loss,omitzero"`
}
