package controlplane

import (
	_ "embed"
	"strings"

	nodefast "sigs.k8s.io/kwok/kustomize/stage/node/fast"
	heartbeat "sigs.k8s.io/kwok/kustomize/stage/node/heartbeat-with-lease"
	podfast "sigs.k8s.io/kwok/kustomize/stage/pod/fast"
)

//go:embed kwok.yaml
var kwokOptions string

// kwokConfig returns the configuration of kwok: options, the stage for load balancers, and the
// default stages for nodes and pods.
func kwokConfig() []byte {
	documents := []string{
		kwokOptions,
		nodefast.DefaultNodeInit, heartbeat.DefaultNodeHeartbeatWithLease,
		podfast.DefaultPodReady, podfast.DefaultPodComplete, podfast.DefaultPodDelete,
	}
	return []byte(strings.Join(documents, "\n---\n"))
}
