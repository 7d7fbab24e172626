package clusterapi

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	certutil "k8s.io/client-go/util/cert"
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
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("register the webhooks of Cluster API: %w", err)
	}
	all, err := c.read()
	if err != nil {
		return err
	}
	api := client.AdmissionregistrationV1()
	for _, m := range all.mutating {
		m.Name = string(c.Name)
		for i := range m.Webhooks {
			w.rewrite(&m.Webhooks[i].ClientConfig)
		}
		if err := createOrReplace(ctx, api.MutatingWebhookConfigurations(), m, &m.ObjectMeta); err != nil {
			return fmt.Errorf("register the mutating webhooks of Cluster API: %w", err)
		}
	}
	for _, v := range all.validating {
		v.Name = string(c.Name)
		for i := range v.Webhooks {
			w.rewrite(&v.Webhooks[i].ClientConfig)
		}
		if err := createOrReplace(ctx, api.ValidatingWebhookConfigurations(), v, &v.ObjectMeta); err != nil {
			return fmt.Errorf("register the validating webhooks of Cluster API: %w", err)
		}
	}
	return nil
}

// rewrite replaces the Service of a webhook by a URL on this machine.
func (w Webhook) rewrite(c *admissionv1.WebhookClientConfig) {
	path := ""
	if c.Service != nil && c.Service.Path != nil {
		path = *c.Service.Path
	}
	*c = admissionv1.WebhookClientConfig{URL: new(w.url(path)), CABundle: w.CABundle}
}

func (w Webhook) url(path string) string {
	return "https://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(w.Port)) + path
}

// writer is the common interface of the clients for both kinds of webhook configurations.
type writer[T any] interface {
	Create(context.Context, T, metav1.CreateOptions) (T, error)
	Get(context.Context, string, metav1.GetOptions) (T, error)
	Update(context.Context, T, metav1.UpdateOptions) (T, error)
}

func createOrReplace[T metav1.Object](ctx context.Context, client writer[T], wanted T, meta *metav1.ObjectMeta) error {
	_, err := client.Create(ctx, wanted, metav1.CreateOptions{})
	if !apierrors.IsAlreadyExists(err) {
		return err
	}
	live, err := client.Get(ctx, meta.Name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	meta.ResourceVersion = live.GetResourceVersion()
	_, err = client.Update(ctx, wanted, metav1.UpdateOptions{})
	return err
}

// File names that a controller expects in its certificate directory.
const (
	certFile = "tls.crt"
	keyFile  = "tls.key"
	caFile   = "ca.crt"
)

// ServingCertificate creates a serving certificate for the loopback interface in dir, unless it
// exists, and returns its CA bundle.
func ServingCertificate(dir string) ([]byte, error) {
	ca, err := os.ReadFile(filepath.Join(dir, caFile))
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
	// The CA bundle is written last. If it exists, the other files exist, too.
	for _, f := range []struct {
		name    string
		content []byte
	}{{keyFile, key}, {certFile, cert}, {caFile, cert}} {
		if err := os.WriteFile(filepath.Join(dir, f.name), f.content, 0o600); err != nil {
			return nil, fmt.Errorf("write the webhook certificate: %w", err)
		}
	}
	return cert, nil
}
