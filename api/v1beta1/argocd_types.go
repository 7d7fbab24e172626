package v1beta1

// ArgoCDPolicy describes the Argo CD that the Applications in the repository are for.
type ArgoCDPolicy struct {
	// Clusters lists the names or addresses that this Argo CD uses for the cluster of this plan.
	// The default is the cluster that Argo CD runs on.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Clusters []ArgoCDCluster `json:"clusters,omitempty"`
	// Namespace of Argo CD. By default, Refloat finds it from argocd-cm, AppProjects, labeled
	// Secrets or Applications in the manifests.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
	// Sync names Applications without automated sync whose Jobs and hooks a run applies. A name can
	// contain * and ?. Refloat leaves out the Jobs and hooks of other such Applications.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[-a-z0-9.*?]+$`
	Sync []string `json:"sync,omitempty"`
}

// ArgoCDCluster identifies a cluster as the destinations of Applications do.
//
// +kubebuilder:validation:XValidation:rule="has(self.name) || has(self.server)",message="set name or server"
type ArgoCDCluster struct {
	// Name of the cluster, as in its Argo CD Secret.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name,omitempty"`
	// Server is the API server URL of the cluster, as in its Argo CD Secret.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Server string `json:"server,omitempty"`
}
