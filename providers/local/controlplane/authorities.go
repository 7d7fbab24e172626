package controlplane

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

const (
	authorityValidity = 10 * 365 * 24 * time.Hour
	leafValidity      = 365 * 24 * time.Hour
	// clockSkew is how far in the past the validity of certificates starts. Otherwise, clients with
	// a slightly slow clock would refuse new ones.
	clockSkew = 5 * time.Minute
)

// Pair is a certificate and its private key, both PEM.
type Pair struct {
	Cert []byte
	Key  []byte
}

// Authorities are the CA keys of a control plane. All other keys are derived from them. With them,
// the control plane can be recreated with the same identity.
type Authorities struct {
	// CA signs the certificates of the API server and of its clients.
	CA Pair
	// FrontProxy signs the client certificate that the API server uses for aggregated API servers.
	FrontProxy Pair
	// ServiceAccount signs service account tokens. Its Cert is a public key.
	ServiceAccount Pair
}

// GenerateAuthorities returns new keys for the control plane called name.
func GenerateAuthorities(name string, now time.Time) (*Authorities, error) {
	ca, err := newAuthority(name+"-ca", now)
	if err != nil {
		return nil, err
	}
	proxy, err := newAuthority(name+"-front-proxy-ca", now)
	if err != nil {
		return nil, err
	}
	sa, err := newSigningPair()
	if err != nil {
		return nil, err
	}
	return &Authorities{CA: ca, FrontProxy: proxy, ServiceAccount: sa}, nil
}

// KubeconfigFor returns a kubeconfig with a new client certificate for u. The control plane need
// not run. The kubeconfig refers to no file or command.
func KubeconfigFor(a *Authorities, cluster string, e Endpoint, u User, now time.Time) ([]byte, error) {
	pair, err := clientPair(a.CA, u, now)
	if err != nil {
		return nil, err
	}
	context := u.Name + "@" + cluster
	config := clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{
			cluster: {Server: e.String(), CertificateAuthorityData: a.CA.Cert},
		},
		AuthInfos: map[string]*clientcmdapi.AuthInfo{
			u.Name: {ClientCertificateData: pair.Cert, ClientKeyData: pair.Key},
		},
		Contexts:       map[string]*clientcmdapi.Context{context: {Cluster: cluster, AuthInfo: u.Name}},
		CurrentContext: context,
	}
	return clientcmd.Write(config)
}

// clientPair returns a new client certificate for u, signed by ca.
func clientPair(ca Pair, u User, now time.Time) (Pair, error) {
	return sign(ca, &x509.Certificate{
		Subject:     pkix.Name{CommonName: u.Name, Organization: u.Groups},
		NotAfter:    now.Add(leafValidity),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}, now)
}

// ProxyPair returns a new client certificate for a proxy that names its users in the headers
// X-Remote-User and X-Remote-Group.
func (a *Authorities) ProxyPair(now time.Time) (Pair, error) {
	return clientPair(a.FrontProxy, User{Name: frontProxyName}, now)
}

// ServerPair returns a new certificate for an API server on loopback and on these addresses.
func (a *Authorities) ServerPair(name string, now time.Time, addresses ...net.IP) (Pair, error) {
	hosts := []string{"localhost", "kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"}
	return a.serverPair(name, hosts, append([]net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}, addresses...), now)
}

func (a *Authorities) serverPair(name string, hosts []string, addresses []net.IP, now time.Time) (Pair, error) {
	return sign(a.CA, &x509.Certificate{
		Subject:     pkix.Name{CommonName: name},
		NotAfter:    now.Add(leafValidity),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		DNSNames:    hosts,
		IPAddresses: addresses,
	}, now)
}

func newAuthority(name string, now time.Time) (Pair, error) {
	return issue(&x509.Certificate{
		Subject:               pkix.Name{CommonName: name},
		NotAfter:              now.Add(authorityValidity),
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
		BasicConstraintsValid: true,
		IsCA:                  true,
	}, nil, now)
}

func newSigningPair() (Pair, error) {
	key, private, err := newKey()
	if err != nil {
		return Pair{}, fmt.Errorf("create the service account key: %w", err)
	}
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	if err != nil {
		return Pair{}, fmt.Errorf("encode the service account public key: %w", err)
	}
	return Pair{Cert: pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public}), Key: private}, nil
}

// sign returns a new key with a certificate from template, signed by ca.
func sign(ca Pair, template *x509.Certificate, now time.Time) (Pair, error) {
	parent, err := tls.X509KeyPair(ca.Cert, ca.Key) // its errors never contain the key
	if err != nil {
		return Pair{}, fmt.Errorf("read the CA: %w", err)
	}
	return issue(template, &parent, now)
}

// issue returns a new key with a certificate from template. Without a parent, the key signs it itself.
func issue(template *x509.Certificate, parent *tls.Certificate, now time.Time) (Pair, error) {
	key, private, err := newKey()
	if err != nil {
		return Pair{}, fmt.Errorf("create the key of %s: %w", template.Subject.CommonName, err)
	}
	if parent == nil {
		parent = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	template.NotBefore = now.Add(-clockSkew)
	der, err := x509.CreateCertificate(rand.Reader, template, parent.Leaf, key.Public(), parent.PrivateKey)
	if err != nil {
		return Pair{}, fmt.Errorf("sign the certificate of %s: %w", template.Subject.CommonName, err)
	}
	return Pair{Cert: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), Key: private}, nil
}

// newKey returns a new private key, also as PEM.
func newKey() (crypto.Signer, []byte, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return key, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), err
}
