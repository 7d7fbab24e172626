package controllers

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	certutil "k8s.io/client-go/util/cert"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// checkKubeconfig checks whether a kubeconfig gives access to the cluster with these CA keys at
// this endpoint. It returns when to replace the client certificate: after half of its lifetime, so
// that clients have the other half to read the new one. The error does not quote the kubeconfig.
func checkKubeconfig(data []byte, a *controlplane.Authorities, e controlplane.Endpoint) (time.Time, error) {
	config, err := clientcmd.Load(data)
	if err != nil {
		return time.Time{}, errors.New("not a kubeconfig")
	}
	current := config.Contexts[config.CurrentContext]
	if current == nil {
		return time.Time{}, errors.New("it has no current context")
	}
	cluster, user := config.Clusters[current.Cluster], config.AuthInfos[current.AuthInfo]
	switch {
	case cluster == nil || user == nil:
		return time.Time{}, errors.New("its current context has no cluster or no user")
	case cluster.Server != e.String():
		return time.Time{}, errors.New("it points to another server")
	case !bytes.Equal(cluster.CertificateAuthorityData, a.CA.Cert):
		return time.Time{}, errors.New("it trusts another CA")
	}
	return checkClientCertificate(user.ClientCertificateData, user.ClientKeyData, a.CA.Cert)
}

func checkClientCertificate(cert, key, authority []byte) (time.Time, error) {
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		return time.Time{}, errors.New("its client certificate and key do not match")
	}
	leaf := pair.Leaf
	parents, err := certutil.ParseCertsPEM(authority)
	if err != nil {
		return time.Time{}, fmt.Errorf("the CA certificate cannot be parsed: %w", err)
	}
	if err := leaf.CheckSignatureFrom(parents[0]); err != nil {
		return time.Time{}, errors.New("its client certificate was signed by another CA")
	}
	return leaf.NotBefore.Add(leaf.NotAfter.Sub(leaf.NotBefore) / 2), nil
}
