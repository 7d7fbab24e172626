package template

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/internal/nested"
)

// kept are the purposes of the Secrets that a plan can keep.
var kept = []secret.Purpose{secret.ClusterCA, secret.ServiceAccount, secret.EtcdCA, secret.FrontProxyCA, secret.APIServerEtcdClient}

// HoldsCAKeys returns an error if the manifests have their own CA keys, because then there is
// nothing to keep.
func (m *Manifests) HoldsCAKeys() error {
	for _, src := range m.Others {
		if purpose := m.authority(src); slices.Contains(kept, purpose) {
			return src.Errorf("contains the %s of the cluster, but the plan keeps the existing one (spec.cluster.ca). "+
				"Remove the Secret from the repository; to use your own keys, create it on the management cluster", purpose)
		}
	}
	return nil
}

// SigningKeys are the suffixes of the Secrets with which their holder can issue credentials for a cluster, each with the key of
// the private part. If such a Secret exists, control plane providers use it without checking who created it.
var SigningKeys = map[string]string{
	"ca": "tls.key", "sa": "tls.key", "proxy": "tls.key", "etcd": "tls.key", // kubeadm
	"cca": "tls.key", "peer-etcd": "tls.key", "token": "value", // K3s and RKE2
	"talos":          "bundle",
	"sa-certificate": "sa.key", "front-proxy-ca-certificate": "front-proxy-ca.key", // Kamaji
}

// HasSigningKey reports whether a manifest has a private signing key of the cluster. The CA of an external etcd has no key.
func (m *Manifests) HasSigningKey(u *unstructured.Unstructured) bool {
	suffix, named := strings.CutPrefix(u.GetName(), m.Name+"-")
	return named && hasField(u, SigningKeys[suffix])
}

// hasField reports whether a manifest is a Secret with a key.
func hasField(u *unstructured.Unstructured, key string) bool {
	hasKey := nested.Field(u.Object, "data", key) != nil || nested.Field(u.Object, "stringData", key) != nil
	return u.GetAPIVersion() == "v1" && u.GetKind() == "Secret" && hasKey
}
