package inmemory

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// addresses of one cluster, as host:port.
type addresses struct {
	// public is in the kubeconfig.
	public string
	// memory is the in-memory API server, and real that of the control plane.
	memory, real string
}

// proxy serves the public address of a cluster.
type proxy struct {
	server   *http.Server
	listener net.Listener
	// memory leads to the in-memory API server. The others lead to the real one, for clients with
	// and without a certificate.
	memory, withCertificate, withToken http.Handler
}

// quiet discards errors of connections, which are normal while a cluster starts or ends.
var quiet = log.New(io.Discard, "", 0)

func serve(ctx context.Context, at addresses, keys *controlplane.Authorities, now time.Time) (*proxy, error) {
	host, _, _ := net.SplitHostPort(at.public) // Listen reports an invalid address
	serving, err := certificate(keys.ServerPair("kube-apiserver", now, net.ParseIP(host)))
	if err != nil {
		return nil, err
	}
	identity, err := certificate(keys.ProxyPair(now))
	if err != nil {
		return nil, err
	}
	ca := x509.NewCertPool()
	ca.AppendCertsFromPEM(keys.CA.Cert)
	p := &proxy{
		memory:          forward(at.memory, &tls.Config{RootCAs: ca, ServerName: host}),
		withCertificate: forward(at.real, &tls.Config{RootCAs: ca, Certificates: identity}),
		withToken:       forward(at.real, &tls.Config{RootCAs: ca}),
	}
	p.server = &http.Server{
		Handler: p, ReadHeaderTimeout: time.Minute, ErrorLog: quiet,
		TLSConfig: &tls.Config{Certificates: serving, ClientCAs: ca, ClientAuth: tls.VerifyClientCertIfGiven},
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", at.public)
	if err != nil {
		return nil, fmt.Errorf("%w; each in-memory cluster needs its own port", err)
	}
	p.listener = listener
	go func() { _ = p.server.ServeTLS(listener, "", "") }() // it ends with close
	return p, nil
}

// close ends all connections and frees the port.
func (p *proxy) close() error {
	err := p.server.Close()
	_ = p.listener.Close() // the server may not have it yet
	return err
}

func certificate(pair controlplane.Pair, err error) ([]tls.Certificate, error) {
	if err != nil {
		return nil, err
	}
	parsed, err := tls.X509KeyPair(pair.Cert, pair.Key)
	return []tls.Certificate{parsed}, err
}

// forward uses HTTP/1.1, because KubeadmControlPlane upgrades a connection to reach etcd.
func forward(address string, config *tls.Config) http.Handler {
	return &httputil.ReverseProxy{
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(&url.URL{Scheme: "https", Host: address}) },
		Transport:     &http.Transport{TLSClientConfig: config, MaxIdleConnsPerHost: 64, IdleConnTimeout: time.Minute},
		FlushInterval: -1, ErrorLog: quiet,
	}
}

// ServeHTTP sends a request to one of the two API servers.
func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case len(r.TLS.PeerCertificates) == 0:
		p.withToken.ServeHTTP(w, r)
	case aboutMachines(r.UserAgent(), r.URL.Path):
		p.memory.ServeHTTP(w, r)
	default:
		user := r.TLS.PeerCertificates[0].Subject
		r = r.Clone(r.Context())
		r.Header["X-Remote-User"], r.Header["X-Remote-Group"] = []string{user.CommonName}, user.Organization
		p.withCertificate.ServeHTTP(w, r)
	}
}

// aboutMachines reports whether a controller of Cluster API asks for the nodes, static pods or etcd
// members that the development provider simulates. Other requests of the core controller, such as
// those for a ClusterResourceSet, are for the real API server.
func aboutMachines(agent, path string) bool {
	if strings.Contains(agent, "cluster-api-kubeadm-") {
		return true
	}
	return strings.Contains(agent, "cluster-api-") &&
		(path == "/" || text.HasAnyPrefix(path, "/api/v1/nodes", "/api/v1/pods"))
}
