package v1beta1

// GroupAccess gives a group of the management cluster a role in the cluster of a plan.
type GroupAccess struct {
	// Group is the name of the group, as the management cluster knows it.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group"`
	// ClusterRole is a role of the plan's cluster, such as view, edit or one from the repository.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClusterRole string `json:"clusterRole"`
	// Namespaces limits the role to these namespaces. By default, it applies to the whole cluster.
	//
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespaces []string `json:"namespaces,omitempty"`
}
