package v1beta1

// KubeConfigReference refers to a kubeconfig in a Secret.
type KubeConfigReference struct {
	// SecretRef names a Secret in the namespace of the plan, with the kubeconfig in the key value, as
	// in Cluster API. The kubeconfig must be self-contained: it includes the CA of the API server,
	// and uses no exec plugin, no files and no proxy.
	//
	// +required
	SecretRef LocalSecretReference `json:"secretRef"`
}
