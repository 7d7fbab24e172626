package controlplane

import (
	"bytes"
	"crypto/tls"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	certutil "k8s.io/client-go/util/cert"
)

// RenewalOf returns when to replace a kubeconfig for the control plane with these CA keys at this endpoint: after half
// of the lifetime of its client certificate, so that clients have the other half to read the new one. It returns the
// zero time if the kubeconfig gives no access to that control plane.
func RenewalOf(kubeconfig []byte, a *Authorities, e Endpoint) time.Time {
	config, err := clientcmd.Load(kubeconfig)
	if err != nil || config.Contexts[config.CurrentContext] == nil {
		return time.Time{}
	}
	current := config.Contexts[config.CurrentContext]
	cluster, user := config.Clusters[current.Cluster], config.AuthInfos[current.AuthInfo]
	if cluster == nil || user == nil || cluster.Server != e.String() || !bytes.Equal(cluster.CertificateAuthorityData, a.CA.Cert) {
		return time.Time{}
	}
	pair, err := tls.X509KeyPair(user.ClientCertificateData, user.ClientKeyData)
	if err != nil {
		return time.Time{}
	}
	parents, err := certutil.ParseCertsPEM(a.CA.Cert)
	if err != nil || pair.Leaf.CheckSignatureFrom(parents[0]) != nil {
		return time.Time{}
	}
	return pair.Leaf.NotBefore.Add(pair.Leaf.NotAfter.Sub(pair.Leaf.NotBefore) / 2)
}
