package v1beta1

// ConditionRegistered of a run is True when every hub of the plan has the new cluster.
const ConditionRegistered = "Registered"

// HubType is the kind of a hub.
//
// +kubebuilder:validation:Enum=ArgoCD;Flux;OCM;Hook
type HubType string

// Hub is a system that manages the cluster from outside.
//
// +kubebuilder:validation:XValidation:rule="has(self.url) == (self.type == 'Hook')",message="the type Hook requires url, and no other type uses it"
// +kubebuilder:validation:XValidation:rule="has(self.secretRef) || self.type == 'Hook'",message="secretRef with a kubeconfig is required, also if the hub is the management cluster"
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !has(self.url) || self.url.startsWith('https://')",message="a hook with a secretRef requires an https URL, which protects the token"
// +kubebuilder:validation:XValidation:rule="!(self.type in ['ArgoCD', 'Flux']) || has(self.__namespace__) && has(self.objectName)",message="the types ArgoCD and Flux require namespace and objectName"
// +kubebuilder:validation:XValidation:rule="!(self.type in ['ArgoCD', 'Flux', 'Hook']) || !has(self.labels) && !has(self.__import__)",message="the types ArgoCD, Flux and Hook use neither labels nor import"
// +kubebuilder:validation:XValidation:rule="self.type != 'OCM' || !has(self.objectName) || size(self.objectName) <= 63 && !self.objectName.contains('.')",message="for the type OCM, objectName is also a namespace, so it has at most 63 characters and no dot"
// +kubebuilder:validation:XValidation:rule="!has(self.announce) || !self.announce || has(self.url)",message="announce requires a hook"
type Hub struct {
	// Name of the hub, for status and reports.
	//
	// +required
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Type is the kind of the hub. OCM is for Open Cluster Management and Red Hat ACM.
	//
	// +required
	Type HubType `json:"type"`
	// SecretRef names a Secret with the kubeconfig of the hub in the key value. Refloat never uses its own rights there.
	// The kubeconfig must include the CA of the API server, and use no exec plugin, no files and no proxy.
	// For the type Hook, it is optional and has key, token and ca.crt, as for the hook of a fence.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
	// ObjectName names the object that stands for the cluster on the hub. For ArgoCD it is the cluster Secret, and for
	// Flux the Secret that spec.kubeConfig.secretRef of Kustomizations and HelmReleases names. Both must exist. For OCM it
	// is the ManagedCluster, by default with the name of the cluster. An object that exists must have the annotation
	// refloat.dev/registered-by: NAMESPACE/PLAN.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	ObjectName string `json:"objectName,omitempty"`
	// Namespace of that object, if its kind has one.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
	// Labels to set on that object. Its other labels stay. For OCM, the label
	// cluster.open-cluster-management.io/clusterset selects the ManagedClusterSet.
	//
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	Labels map[string]string `json:"labels,omitempty"`
	// ClusterRole is the role of the hub in the new cluster. The default is cluster-admin.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ClusterRole string `json:"clusterRole,omitempty"`
	// Import is for a hub with an agent. It is Auto (the default: the hub installs its agent with a kubeconfig from
	// Refloat) or None (Git or another tool installs the agent).
	//
	// +optional
	Import HubImport `json:"import,omitempty"`
	// URL of a hook that registers and detaches the cluster. It gets no credentials of the cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	URL string `json:"url,omitempty"`
	// Announce also calls the hook before any workload is applied, with the endpoint, the CA and the
	// token issuer of the new cluster. It is for systems that must trust the cluster, such as Vault.
	// The run fails if that call does not succeed within timeout.
	//
	// +optional
	Announce bool `json:"announce,omitempty"`
	// Timeout is how long a run tries to register the cluster. Then it continues with a warning.
	// The default is 10m. If it is set, a hook may take that long to answer, and otherwise 30s.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('1h')",message="must be longer than 0s and at most 1h"
	Timeout Duration `json:"timeout,omitzero"`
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
