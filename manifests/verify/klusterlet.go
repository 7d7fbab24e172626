package verify

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// Klusterlet returns the ID of the agent of Open Cluster Management. If it is in Options.Expected,
// all objects of the agent are expected.
func Klusterlet() manifests.ID {
	return manifests.ID{Group: "operator.open-cluster-management.io", Kind: "Klusterlet", Name: "klusterlet"}
}

var agentNamespaces = []string{"open-cluster-management-agent", "open-cluster-management-agent-addon"}

// ofKlusterlet reports whether an object belongs to the agent. The next import does not bring back
// what users wrote, so that never counts.
func ofKlusterlet(s stray) bool {
	if slices.ContainsFunc(s.managers, ByHand) {
		return false
	}
	const domain = ".open-cluster-management.io"
	name := s.id.Name
	switch s.id.GroupKind().String() {
	case "PersistentVolumeClaim":
		return false
	case "Namespace":
		return slices.Contains(agentNamespaces, name)
	case "CustomResourceDefinition.apiextensions.k8s.io":
		return strings.HasSuffix(name, domain)
	case "PriorityClass.scheduling.k8s.io":
		return name == "klusterlet-critical"
	}
	agentRole := name == "klusterlet" || name == "klusterlet-bootstrap-kubeconfig" || strings.HasPrefix(name, "open-cluster-management:")
	if s.id.Group == "rbac.authorization.k8s.io" && agentRole {
		return true
	}
	return strings.HasSuffix(s.id.Group, domain) || slices.Contains(agentNamespaces, s.id.Namespace)
}
