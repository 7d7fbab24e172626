package ui

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"path/filepath"

	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/certwatcher"
)

// ServeTLS serves a page with TLS until ctx ends. It reads tls.crt and tls.key from certDir, and
// again when they change. Without a directory, it signs its own certificate.
func ServeTLS(ctx context.Context, address, certDir string, page http.Handler) error {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	var tasks []func(context.Context) error
	if certDir == "" {
		pair, err := selfSigned()
		if err != nil {
			return fmt.Errorf("create a certificate for the web page: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	} else {
		watcher, err := certwatcher.New(filepath.Join(certDir, "tls.crt"), filepath.Join(certDir, "tls.key"))
		if err != nil {
			return fmt.Errorf("read the certificate of the web page: %w", err)
		}
		config.GetCertificate, tasks = watcher.GetCertificate, append(tasks, watcher.Start)
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return fmt.Errorf("serve the web page: %w", err)
	}
	group, ctx := errgroup.WithContext(ctx)
	for _, task := range tasks {
		group.Go(func() error { return task(ctx) })
	}
	group.Go(func() error { return Serve(ctx, tls.NewListener(listener, config), page) })
	return group.Wait()
}

func selfSigned() (tls.Certificate, error) {
	certificate, key, err := cert.GenerateSelfSignedCertKey("localhost", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(certificate, key)
}
