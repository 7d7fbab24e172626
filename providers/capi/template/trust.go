package template

import (
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/internal/nested"
)

// credentials are types of Secrets that give access to the management cluster.
var credentials = map[corev1.SecretType]string{
	corev1.SecretTypeServiceAccountToken: "Kubernetes writes a token for the management cluster into it",
	corev1.SecretTypeBootstrapToken:      "machines join the management cluster with it",
}

// trusted returns an error for objects that would give users who can push to the repository access
// to the management cluster.
func trusted(src Source) error {
	for _, p := range partsOf("", src.Object.Object) {
		if p.object["apiVersion"] != "v1" || p.object["kind"] != "Secret" {
			continue
		}
		kind := text(p.object["type"])
		danger := credentials[corev1.SecretType(kind)]
		if danger == "" {
			continue
		}
		return src.Errorf("%s is %s: %s. Remove it from the cluster path", below(p.path, "type"), kind, danger)
	}
	return nil
}

// ours returns an error for an object that belongs to another Cluster, because Cluster API would
// change that Cluster.
func (m *Manifests) ours(src Source) error {
	of := nested.String(src.Object.Object, "spec", "clusterName")
	if of == "" || of == m.Name || src.Object.GroupVersionKind().Group != clusterv1.GroupVersion.Group {
		return nil
	}
	return src.Errorf("spec.clusterName is %s, which is another Cluster; "+
		"use %s or ${CLUSTER_NAME}, or move the object to the cluster path of %s", of, m.Name, of)
}
