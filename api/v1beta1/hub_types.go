package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConditionRegistered of a run is True when every hub of the plan has the new cluster.
const ConditionRegistered = "Registered"

// Hub is a system that manages the cluster from outside.
//
// +kubebuilder:validation:XValidation:rule="[has(self.argoCD), has(self.flux), has(self.ocm), has(self.hook)].exists_one(x, x)",message="set exactly one of argoCD, flux, ocm and hook"
// +kubebuilder:validation:XValidation:rule="has(self.kubeConfig) != has(self.hook)",message="argoCD, flux and ocm require kubeConfig, also if the hub is the management cluster; a hook does not use it"
// +kubebuilder:validation:XValidation:rule="!has(self.announce) || !self.announce || has(self.hook)",message="announce requires a hook"
type Hub struct {
	// Name of the hub, for status and reports.
	//
	// +required
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// KubeConfig is the access to the hub. Refloat never uses its own rights there.
	//
	// +optional
	KubeConfig *KubeConfigReference `json:"kubeConfig,omitempty"`
	// ArgoCD is the cluster Secret of a central Argo CD.
	//
	// +optional
	ArgoCD *HubSecret `json:"argoCD,omitempty"`
	// Flux is the Secret that spec.kubeConfig.secretRef of Kustomizations and HelmReleases names.
	//
	// +optional
	Flux *HubSecret `json:"flux,omitempty"`
	// OCM is the ManagedCluster in Open Cluster Management or Red Hat ACM.
	//
	// +optional
	OCM *HubManagedCluster `json:"ocm,omitempty"`
	// Hook is an endpoint that registers and detaches the cluster. It gets no credentials.
	//
	// +optional
	Hook *Hook `json:"hook,omitempty"`
	// Announce also calls the hook before any workload is applied, with the endpoint, the CA and the
	// token issuer of the new cluster. It is for systems that must trust the cluster, such as Vault.
	// The run fails if that call does not succeed within timeout.
	//
	// +optional
	Announce bool `json:"announce,omitempty"`
	// Timeout is how long a run tries to register the cluster. Then it continues with a warning.
	// The default is 10m.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) > duration('0s') && duration(self) <= duration('1h')",message="must be longer than 0s and at most 1h"
	Timeout metav1.Duration `json:"timeout,omitzero"`
}

// HubSecret is a Secret on the hub. It must exist and have the annotation
// refloat.dev/registered-by: NAMESPACE/PLAN.
type HubSecret struct {
	// Namespace of the Secret.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace"`
	// SecretName is the name of the Secret.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	SecretName string `json:"secretName"`
	// ClusterRole is the role of the hub in the new cluster. The default is cluster-admin.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClusterRole string `json:"clusterRole,omitempty"`
}

// HubImport sets how the agent of the hub gets into the cluster.
//
// +kubebuilder:validation:Enum=Auto;None
type HubImport string

const (
	// HubImportAuto gives the import controller of ACM a kubeconfig.
	HubImportAuto HubImport = "Auto"
	// HubImportNone gives the hub no credentials, because Git or another tool installs the agent.
	HubImportNone HubImport = "None"
)

// HubManagedCluster is a ManagedCluster. If it exists, it must have the annotation
// refloat.dev/registered-by: NAMESPACE/PLAN.
type HubManagedCluster struct {
	// Name of the ManagedCluster. The default is the name of the cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name,omitempty"`
	// Labels to set on the ManagedCluster. Its other labels stay. The label
	// cluster.open-cluster-management.io/clusterset selects its ManagedClusterSet.
	//
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	Labels map[string]string `json:"labels,omitempty"`
	// Import is Auto (the default: ACM installs its agent with a kubeconfig from Refloat) or None
	// (Git or another tool installs the agent).
	//
	// +optional
	Import HubImport `json:"import,omitempty"`
}
