package builtin

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// ClaimClass returns the StorageClass of a PersistentVolumeClaim or a claim template. Like
// Kubernetes, it prefers the old annotation to the field. If neither is set, given is false and
// the default class of the cluster applies.
func ClaimClass(claim map[string]any) (class string, given bool) {
	if class, given, _ = unstructured.NestedString(claim, "metadata", "annotations", corev1.BetaStorageClassAnnotation); given {
		return class, true
	}
	class, given, _ = unstructured.NestedString(claim, "spec", "storageClassName")
	return class, given
}
