//go:build real

package outside

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// startBalancer serves a control plane at the address in a kubeconfig. It also stands in for the kubelet, through
// which KubeadmControlPlane reaches etcd and the certificate of the API server.
func startBalancer(ctx context.Context, kubeconfig []byte, plane *controlplane.Plane, keys map[string]controlplane.Pair, dir string) (*http.Server, error) {
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		return nil, err
	}
	front, errFront := url.Parse(config.Host)
	back, errBack := url.Parse(plane.Endpoint().String())
	admin, errAdmin := rest.TransportFor(plane.AdminConfig())
	anonymous, errAnonymous := rest.TransportFor(rest.AnonymousClientConfig(plane.AdminConfig()))
	if err := errors.Join(errFront, errBack, errAdmin, errAnonymous); err != nil {
		return nil, err
	}
	serving, errServing := serverConfig(keys["ca"], front.Hostname())
	etcd, errEtcd := serverConfig(keys["etcd"], "localhost")
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort(addressOf(front.Hostname()), front.Port()))
	if err := errors.Join(errServing, errEtcd, err); err != nil {
		return nil, err
	}
	quiet, routes := log.New(io.Discard, "", 0), http.NewServeMux()
	routes.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		proxy := httputil.NewSingleHostReverseProxy(back)
		if proxy.ErrorLog, proxy.Transport = quiet, anonymous; len(r.TLS.PeerCertificates) > 0 { // only administrators have one
			proxy.Transport = admin
		}
		proxy.ServeHTTP(w, r)
	})
	routes.HandleFunc("/api/v1/namespaces/kube-system/pods/{pod}/portforward", forward(func(from net.Conn, port string) {
		if port == "2379" {
			relay(ctx, tls.Server(from, etcd), "unix", filepath.Join(dir, "etcd:1"))
		} else {
			relay(ctx, from, "tcp", back.Host)
		}
	}))
	server := &http.Server{Handler: routes, TLSConfig: serving, ErrorLog: quiet, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.ServeTLS(listener, "", "") }() // until Close
	return server, nil
}

// serverConfig has a new certificate of a CA, and accepts the clients of that CA.
func serverConfig(ca controlplane.Pair, host string) (*tls.Config, error) {
	parent, err := tls.X509KeyPair(ca.Cert, ca.Key)
	if err != nil {
		return nil, err
	}
	clients := x509.NewCertPool()
	clients.AddCert(parent.Leaf)
	template := &x509.Certificate{DNSNames: []string{host}, NotBefore: parent.Leaf.NotBefore, NotAfter: parent.Leaf.NotAfter}
	leaf, err := x509.CreateCertificate(rand.Reader, template, parent.Leaf, parent.PrivateKey.(crypto.Signer).Public(), parent.PrivateKey)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{leaf}, PrivateKey: parent.PrivateKey}},
		ClientCAs:    clients, ClientAuth: tls.VerifyClientCertIfGiven, NextProtos: []string{"h2", "http/1.1"},
	}, err
}

// forward answers the requests of kubectl port-forward and similar clients.
func forward(connect func(from net.Conn, port string)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if _, err := httpstream.Handshake(r, w, []string{"portforward.k8s.io"}); err != nil {
			return // the client then tries without WebSocket
		}
		conn := spdy.NewResponseUpgrader().UpgradeResponse(w, r, func(s httpstream.Stream, replied <-chan struct{}) error {
			if s.Headers().Get(corev1.StreamType) == corev1.StreamTypeData {
				go func() { <-replied; connect(s.(net.Conn), s.Headers().Get(corev1.PortHeader)) }()
			}
			return nil
		})
		if conn != nil {
			<-conn.CloseChan()
		}
	}
}

func relay(ctx context.Context, from net.Conn, network, address string) {
	defer from.Close()
	to, err := (&net.Dialer{}).DialContext(ctx, network, address)
	if err != nil {
		return
	}
	go func() { _, _ = io.Copy(to, from); _ = to.Close() }()
	_, _ = io.Copy(from, to)
}
