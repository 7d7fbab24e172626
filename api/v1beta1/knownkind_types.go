package v1beta1

// KnownKind is a custom resource whose CustomResourceDefinition is not in the repository.
type KnownKind struct {
	// Group of the kind, such as cert-manager.io.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group"`
	// Kind of the custom resource, such as Certificate.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// ClusterScoped is true if objects of this kind have no namespace.
	//
	// +optional
	ClusterScoped bool `json:"clusterScoped,omitempty"`
}
