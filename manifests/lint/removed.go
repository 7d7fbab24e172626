package lint

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/decay/removals"
)

// removal describes when Kubernetes removes an API version of a built-in kind.
type removal struct {
	in      minor
	instead string // the new apiVersion, or "" if there is no replacement
}

// earlyRemovals contains the release, old apiVersion, new apiVersion and kinds of each removal before
// those of the package removals.
var earlyRemovals = parseRemovals(`
16 extensions/v1beta1 apps/v1 DaemonSet,Deployment,ReplicaSet
16 apps/v1beta1 apps/v1 Deployment,ReplicaSet,StatefulSet
16 apps/v1beta2 apps/v1 DaemonSet,Deployment,ReplicaSet,StatefulSet
16 extensions/v1beta1 networking.k8s.io/v1 NetworkPolicy
16 extensions/v1beta1 - PodSecurityPolicy
22 admissionregistration.k8s.io/v1beta1 admissionregistration.k8s.io/v1 MutatingWebhookConfiguration,ValidatingWebhookConfiguration
22 apiextensions.k8s.io/v1beta1 apiextensions.k8s.io/v1 CustomResourceDefinition
22 apiregistration.k8s.io/v1beta1 apiregistration.k8s.io/v1 APIService
22 certificates.k8s.io/v1beta1 certificates.k8s.io/v1 CertificateSigningRequest
22 coordination.k8s.io/v1beta1 coordination.k8s.io/v1 Lease
22 extensions/v1beta1 networking.k8s.io/v1 Ingress
22 networking.k8s.io/v1beta1 networking.k8s.io/v1 Ingress,IngressClass
22 rbac.authorization.k8s.io/v1beta1 rbac.authorization.k8s.io/v1 ClusterRole,ClusterRoleBinding,Role,RoleBinding
22 rbac.authorization.k8s.io/v1alpha1 rbac.authorization.k8s.io/v1 ClusterRole,ClusterRoleBinding,Role,RoleBinding
22 scheduling.k8s.io/v1beta1 scheduling.k8s.io/v1 PriorityClass
22 storage.k8s.io/v1beta1 storage.k8s.io/v1 CSIDriver,CSINode,StorageClass,VolumeAttachment
`)

// removalOf returns the removal of a version of a built-in kind. Its replacement exists in the
// release of the new cluster.
func removalOf(c *checker, gvk schema.GroupVersionKind) (removal, bool) {
	if r, ok := earlyRemovals[gvk]; ok || !prerelease(gvk.Version) {
		return r, ok
	}
	row, ok := removals.Find(removals.API, gvk.GroupVersion().String(), gvk.Kind)
	r := removal{in: minor(row.In), instead: row.Detail}
	for {
		next, removed := removals.Find(removals.API, r.instead, gvk.Kind)
		if !removed || next.In <= row.In || minor(next.In) > c.release {
			return r, ok
		}
		row, r.instead = next, next.Detail
	}
}

func prerelease(version string) bool {
	return text.ContainsAny(version, "alpha", "beta")
}

func parseRemovals(text string) map[schema.GroupVersionKind]removal {
	out := map[schema.GroupVersionKind]removal{}
	for line := range strings.Lines(text) {
		f := strings.Fields(line)
		if len(f) != 4 {
			continue
		}
		in, err := parseRelease("1." + f[0])
		gv, gvErr := schema.ParseGroupVersion(f[1])
		if err != nil || gvErr != nil {
			continue
		}
		for _, kind := range strings.Split(f[3], ",") {
			out[gv.WithKind(kind)] = removal{in: in, instead: strings.TrimPrefix(f[2], "-")}
		}
	}
	return out
}
