package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/secret"
)

// HoldsCAKeys returns an error if the manifests have their own CA keys, because then there is
// nothing to keep.
func (m *Manifests) HoldsCAKeys() error {
	for _, src := range m.Others {
		if purpose := m.authority(src); purpose != "" && purpose != secret.Kubeconfig {
			return src.Errorf("contains the %s of the cluster, but the plan keeps the existing one (spec.cluster.ca). "+
				"Remove the Secret from the repository; to use your own keys, create it on the management cluster", purpose)
		}
	}
	return nil
}

// SigningKeys are the purposes of the Secrets with which their holder can issue credentials for a
// cluster. If such a Secret exists, control plane providers use it without checking who created it.
var SigningKeys = []secret.Purpose{secret.ClusterCA, secret.ServiceAccount, secret.FrontProxyCA, secret.EtcdCA}

// SigningKeyIn returns the cluster for which a manifest has a private signing key, or "". The CA of an
// external etcd has no key.
func SigningKeyIn(u *unstructured.Unstructured) (cluster string) {
	if u.GetAPIVersion() != "v1" || u.GetKind() != "Secret" {
		return ""
	}
	cluster, purpose, err := secret.ParseSecretName(u.GetName())
	hasKey := func(field string) bool {
		_, found, _ := unstructured.NestedFieldNoCopy(u.Object, field, secret.TLSKeyDataName)
		return found
	}
	if err != nil || !slices.Contains(SigningKeys, purpose) || !hasKey("data") && !hasKey("stringData") {
		return ""
	}
	return cluster
}
