// Package api defines the labels and annotations of local clusters. The kinds of the local provider are in the
// packages below it, one per API group.
package api

// SimulatedValue is the value of keys.LabelSimulated.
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
