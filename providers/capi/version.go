package capi

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/version"
)

// KubernetesVersion returns the Kubernetes version in the manifests of a cluster, with a leading v.
// It comes from the topology, or else from the control plane that the Cluster refers to. It is
// empty if there is no valid version.
func KubernetesVersion(sources []Source) string {
	for _, src := range sources {
		if !isCluster(src.Object) {
			continue
		}
		if v := versionAt(src.Object, "spec", "topology", "version"); v != "" {
			return v
		}
		kind, _, _ := unstructured.NestedString(src.Object.Object, "spec", "controlPlaneRef", "kind")
		name, _, _ := unstructured.NestedString(src.Object.Object, "spec", "controlPlaneRef", "name")
		for _, other := range sources {
			if other.Object.GetKind() == kind && other.Object.GetName() == name {
				return versionAt(other.Object, "spec", "version")
			}
		}
	}
	return ""
}

func versionAt(u *unstructured.Unstructured, path ...string) string {
	text, _, _ := unstructured.NestedString(u.Object, path...)
	v, err := version.ParseSemantic(text)
	if err != nil {
		return ""
	}
	return "v" + v.String()
}
