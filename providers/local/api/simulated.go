// Package api defines the labels and annotations of local clusters. The kinds of the local provider are in the
// packages below it, one per API group.
package api

// SimulatedLabel marks clusters with a real control plane and simulated nodes and pods. Its value
// is SimulatedValue, or "false" if the nodes run containers. It is on every LocalCluster and LocalControlPlane that the provider manages.
// It is also on the namespace kube-system of the cluster, for clients that have only its
// kubeconfig.
const SimulatedLabel = "refloat.dev/simulated"

// SimulatedValue is the value of SimulatedLabel.
const SimulatedValue = "true"

// KubeletAnnotation marks a Node that runs containers. The node is started while the value is
// KubeletRunning.
const (
	KubeletAnnotation = "local.refloat.dev/kubelet"
	KubeletRunning    = "running"
)

// NodeFailedReason is the reason of the Ready condition of a node whose programs have ended.
const NodeFailedReason = "NodeFailed"

// VolumeDirectory is the directory of the persistent volumes on every node.
const VolumeDirectory = "/var/lib/refloat-simulated"
