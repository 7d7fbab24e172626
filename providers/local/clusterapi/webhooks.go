package clusterapi

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	certutil "k8s.io/client-go/util/cert"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Webhook is the address of a controller's webhooks.
type Webhook struct {
	// Port on the loopback interface.
	Port int
	// CABundle is the CA of the serving certificate, as PEM.
	CABundle []byte
}

// RegisterWebhooks registers the admission webhooks of the controller. As in every
// installation of Cluster API, they set defaults and refuse invalid objects.
func (c Controller) RegisterWebhooks(ctx context.Context, config *rest.Config, w Webhook) error {
	configurations, err := c.webhooks(w)
	if err != nil {
		return err
	}
	return InstallRules(ctx, config, configurations)
}

// webhooks returns the webhook configurations of the controller, with a URL on this machine in place of each Service.
func (c Controller) webhooks(w Webhook) ([]*unstructured.Unstructured, error) {
	configurations, err := c.read("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
	for _, configuration := range configurations {
		configuration.SetName(string(c.Name))
		for _, webhook := range nested.Maps(configuration.Object, "webhooks") {
			path := nested.String(webhook, "clientConfig", "service", "path")
			webhook["clientConfig"] = map[string]any{"url": w.url(path), "caBundle": base64.StdEncoding.EncodeToString(w.CABundle)}
		}
	}
	return configurations, err
}

func (w Webhook) url(path string) string {
	return "https://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(w.Port)) + path
}

// File names that a controller expects in its certificate directory.
const (
	certFile = "tls.crt"
	keyFile  = "tls.key"
)

// ServingCertificate creates a serving certificate for the loopback interface in dir, unless it
// exists, and returns its CA bundle.
func ServingCertificate(dir string) ([]byte, error) {
	ca, err := os.ReadFile(filepath.Join(dir, certFile)) // it has the CA, too
	if err == nil {
		return ca, nil
	}
	if !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("read the webhook certificate: %w", err)
	}
	cert, key, err := certutil.GenerateSelfSignedCertKey("127.0.0.1", []net.IP{net.IPv4(127, 0, 0, 1)}, nil)
	if err != nil {
		return nil, fmt.Errorf("create the webhook certificate: %w", err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create the webhook certificate: %w", err)
	}
	if err := process.WriteFile(filepath.Join(dir, keyFile), key); err != nil {
		return nil, err
	}
	// The certificate is written last. If it exists, the key exists, too.
	return cert, process.WriteFile(filepath.Join(dir, certFile), cert)
}
