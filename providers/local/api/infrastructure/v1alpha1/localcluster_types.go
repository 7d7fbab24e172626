package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// ClusterFinalizer keeps a LocalCluster until its address and its other resources on this machine
// are released.
const ClusterFinalizer = "localcluster.infrastructure.cluster.x-k8s.io"

// DefaultNodes is the default number of nodes. It is enough for a quorum of pods with
// anti-affinity.
const DefaultNodes = 3

// Conditions of a LocalCluster, in addition to Paused, which Cluster API defines.
const (
	// ReadyCondition is True if the cluster is reachable and all its nodes are ready. Cluster API
	// copies it to InfrastructureReady of the Cluster.
	ReadyCondition = clusterv1.ReadyCondition
	// NodesReadyCondition is True if all requested nodes exist and are ready.
	NodesReadyCondition = "NodesReady"
)

// Reasons of the conditions of a LocalCluster.
const (
	// ProvisionedReason means that the cluster is reachable and all nodes are ready.
	ProvisionedReason = clusterv1.ProvisionedReason
	// WaitingForControlPlaneReason means that the API server does not answer.
	WaitingForControlPlaneReason = "WaitingForControlPlane"
	// WaitingForNodesReason means that fewer nodes are ready than requested.
	WaitingForNodesReason = "WaitingForNodes"
	// NodesReadyReason means that every node is ready.
	NodesReadyReason = "NodesReady"
	// NodesUnknownReason means that the nodes cannot be read now.
	NodesUnknownReason = "NodesUnknown"
	// EndpointFailedReason means that no address could be reserved on this machine.
	EndpointFailedReason = "EndpointFailed"
	// DeletingReason means that the cluster is being deleted.
	DeletingReason = clusterv1.DeletingReason
)

// LocalCluster is the infrastructure of one cluster on this machine: a loopback address for its API
// server, and nodes. The API server is real. Pods are simulated unless spec.nodes.runtime is Containers.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=localclusters,shortName=lcl,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="cluster.x-k8s.io/provider=infrastructure-local"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io="
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.metadata.labels['cluster\.x-k8s\.io/cluster-name']`
// +kubebuilder:printcolumn:name="Port",type=integer,JSONPath=`.spec.controlPlaneEndpoint.port`
// +kubebuilder:printcolumn:name="Provisioned",type=boolean,JSONPath=`.status.initialization.provisioned`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Nodes",type=integer,JSONPath=`.status.nodes.ready`
// +kubebuilder:printcolumn:name="Paused",type=string,priority=10,JSONPath=`.status.conditions[?(@.type=="Paused")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type LocalCluster struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the cluster.
	//
	// +optional
	Spec LocalClusterSpec `json:"spec,omitempty"`
	// status is the observed state. If it is lost, the provider restores it from spec and the
	// running processes.
	//
	// +optional
	Status LocalClusterStatus `json:"status,omitempty,omitzero"`
}

// LocalClusterList is a list of LocalClusters.
//
// +kubebuilder:object:root=true
type LocalClusterList struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []LocalCluster `json:"items"`
}

// LocalClusterSpec is the desired state of a cluster.
//
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.controlPlaneEndpoint) || has(self.controlPlaneEndpoint)",message="controlPlaneEndpoint cannot be removed once set"
type LocalClusterSpec struct {
	// controlPlaneEndpoint is the address of the API server. Leave it empty. The provider then
	// reserves a free port on the loopback interface and sets it here. It cannot change later, as
	// Cluster API requires.
	//
	// +optional
	ControlPlaneEndpoint APIEndpoint `json:"controlPlaneEndpoint,omitempty,omitzero"`
	// nodes describes the nodes that the provider creates in the cluster.
	//
	// +optional
	// +kubebuilder:default={}
	Nodes Nodes `json:"nodes,omitempty"`
	// failureDomains are the names of the zones that the nodes are spread over. Each node has its
	// zone in the label topology.kubernetes.io/zone.
	//
	// +optional
	// +listType=set
	// +kubebuilder:default={"local-a","local-b","local-c"}
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	FailureDomains []string `json:"failureDomains,omitempty"`
}

// APIEndpoint is the address of an API server.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="controlPlaneEndpoint is immutable once set"
type APIEndpoint struct {
	// host is the loopback address.
	//
	// +required
	// +kubebuilder:validation:Enum="127.0.0.1"
	Host string `json:"host,omitempty"`
	// port is the TCP port.
	//
	// +required
	// +kubebuilder:validation:Minimum=1024
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`
}

// IsZero reports whether the endpoint is unset.
func (e APIEndpoint) IsZero() bool { return e == APIEndpoint{} }

// Runtime says how the nodes of a cluster run pods.
type Runtime string

// These are the runtimes.
const (
	RuntimeSimulated  Runtime = "Simulated"
	RuntimeContainers Runtime = "Containers"
)

// Nodes describes a number of identical nodes.
//
// +kubebuilder:validation:XValidation:rule="!has(self.runtime) || self.runtime != 'Containers' || self.count <= 250",message="at most 250 nodes can run containers"
type Nodes struct {
	// runtime is Simulated or Containers, and cannot change.
	// Containers needs a sandbox that was started with --nodes containers. Its nodes report the
	// capacity of this machine.
	//
	// +optional
	// +kubebuilder:default=Simulated
	// +kubebuilder:validation:Enum=Simulated;Containers
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="runtime is immutable"
	Runtime Runtime `json:"runtime,omitempty"`
	// count is the number of nodes to create. Set 0 if something else creates them.
	//
	// +optional
	// +kubebuilder:default=3
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	Count *int32 `json:"count,omitempty"`
	// capacity is the capacity that each simulated node reports, as Kubernetes quantities. The scheduler
	// respects it, but the nodes use nothing of it on this machine. The defaults are cpu 32, memory
	// 256Gi, ephemeral-storage 1Ti and pods 110.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="size(self) <= 16",message="at most 16 resources"
	Capacity corev1.ResourceList `json:"capacity,omitempty"`
	// labels are additional labels for each node. Labels that the provider sets cannot be
	// overridden.
	//
	// +optional
	// +kubebuilder:validation:MinProperties=1
	// +kubebuilder:validation:MaxProperties=32
	Labels map[string]string `json:"labels,omitempty"`
}

// LocalClusterStatus is the observed state of a cluster.
type LocalClusterStatus struct {
	// initialization is the progress of the first provisioning. Its fields belong to the Cluster
	// API contract and never revert. Use conditions for the current state.
	//
	// +optional
	Initialization LocalClusterInitialization `json:"initialization,omitempty,omitzero"`
	// failureDomains are the zones from spec, in the format of Cluster API.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	FailureDomains []clusterv1.FailureDomain `json:"failureDomains,omitempty"`
	// nodes counts the nodes that the provider created.
	//
	// +optional
	Nodes *NodesStatus `json:"nodes,omitempty"`
	// observedGeneration is the generation that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// conditions are Ready, NodesReady and Paused.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// LocalClusterInitialization is the progress of the first provisioning.
//
// +kubebuilder:validation:MinProperties=1
type LocalClusterInitialization struct {
	// provisioned is true when the API server has answered at the endpoint and the kubeconfig
	// Secret exists, so that clients can connect.
	//
	// +optional
	Provisioned *bool `json:"provisioned,omitempty"`
}

// NodesStatus counts nodes.
type NodesStatus struct {
	// desired is the requested number of nodes.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	Desired int32 `json:"desired"`
	// ready is the number of nodes that exist and are ready.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	Ready int32 `json:"ready"`
}

// GetConditions returns the conditions, for Cluster API's helpers.
func (c *LocalCluster) GetConditions() []metav1.Condition { return c.Status.Conditions }

// SetConditions replaces the conditions.
func (c *LocalCluster) SetConditions(conditions []metav1.Condition) { c.Status.Conditions = conditions }

// NodeCount returns the requested number of nodes, or the default.
func (c *LocalCluster) NodeCount() int32 {
	if c.Spec.Nodes.Count == nil {
		return DefaultNodes
	}
	return *c.Spec.Nodes.Count
}
