package v1beta1

// GitOpsOwner is a Flux Kustomization or HelmRelease, or an Argo CD Application, that applies the
// Cluster API manifests of a cluster to the management cluster.
type GitOpsOwner struct {
	// Cluster is the name of the cluster.
	//
	// +required
	Cluster string `json:"cluster"`
	// +required
	Kind string `json:"kind"`
	// +required
	Namespace string `json:"namespace"`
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
