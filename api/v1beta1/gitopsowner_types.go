package v1beta1

// GitOpsOwner is a Flux Kustomization or HelmRelease, or an Argo CD Application, that applies the
// Cluster API manifests of a cluster to the management cluster.
type GitOpsOwner struct {
	// Cluster is the name of the cluster.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster"`
	// Kind is Kustomization, HelmRelease or Application.
	//
	// +required
	Kind string `json:"kind"`
	// Namespace of the owner.
	//
	// +required
	Namespace string `json:"namespace"`
	// Name of the owner.
	//
	// +required
	Name string `json:"name"`
	// Suspended is true after the run made sure that the owner applies nothing.
	//
	// +optional
	Suspended bool `json:"suspended,omitempty"`
	// Outcome says at the end of the run whether the owner was resumed, or why not.
	//
	// +optional
	Outcome string `json:"outcome,omitempty"`
}
