package capi

import (
	"cmp"
	"strings"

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
				return cmp.Or(versionAt(other.Object, "spec", "version"), versionAt(other.Object, "spec", "controlPlaneVersion"))
			}
		}
	}
	return ""
}

// versionAt accepts 1.34 (EKS) and v1.34.1-k0s.0, which is not a prerelease. ROSA has the version
// of OpenShift.
func versionAt(u *unstructured.Unstructured, path ...string) string {
	text, _, _ := unstructured.NestedString(u.Object, path...)
	if strings.Count(text, ".") == 1 {
		text += ".0"
	}
	v, err := version.ParseSemantic(strings.Replace(text, "-k0s", "+k0s", 1))
	if err != nil || v.Major() != 1 {
		return ""
	}
	return "v" + v.String()
}
