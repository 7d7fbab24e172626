package template

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/refloat-dev/refloat/internal/nested"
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
		if plane := named(sources, nested.Map(src.Object.Object, "spec", "controlPlaneRef")).Object; plane != nil {
			return cmp.Or(versionAt(plane, "spec", "version"), versionAt(plane, "spec", "controlPlaneVersion"), versionInOpenShift(plane))
		}
	}
	return ""
}

// openShiftVersions has the field of spec with the version of OpenShift, by kind.
var openShiftVersions = map[string]string{"ROSAControlPlane": "version", "OpenshiftAssistedControlPlane": "distributionVersion"}

// versionInOpenShift returns the minor version of Kubernetes in a release of OpenShift. OpenShift
// 4.12 has Kubernetes 1.25, and both count up together until 4.22. Other releases are unknown.
func versionInOpenShift(controlPlane *unstructured.Unstructured) string {
	const first, last, offset = 12, 22, 13
	text := nested.String(controlPlane.Object, "spec", openShiftVersions[controlPlane.GetKind()])
	v, err := version.ParseGeneric(text)
	if err != nil || v.Major() != 4 || v.Minor() < first || v.Minor() > last {
		return ""
	}
	return fmt.Sprintf("v1.%d.0", v.Minor()+offset)
}

// versionAt accepts 1.34 (EKS) and v1.34.1-k0s.0, which is not a prerelease.
func versionAt(u *unstructured.Unstructured, path ...string) string {
	text := nested.String(u.Object, path...)
	if strings.Count(text, ".") == 1 {
		text += ".0"
	}
	v, err := version.ParseSemantic(strings.Replace(text, "-k0s", "+k0s", 1))
	if err != nil || v.Major() != 1 {
		return ""
	}
	return "v" + v.String()
}
