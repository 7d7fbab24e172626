package hub

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/capi"
)

// maxAnswers limits the bytes that one attempt reads from a hub, in all answers together.
const maxAnswers = 64 << 20

var errTooLarge = errors.New("the answers are larger than 64 MiB")

// inClusterNames are the names that a pod has for the API server of its own cluster.
var inClusterNames = []string{"kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"}

// session is a request with the clients for its hub.
type session struct {
	Request
	kind    kind
	kube    kubernetes.Interface
	dynamic dynamic.Interface
	close   func()
	// found is the registration on the hub; nil until it was read.
	found metav1.Object
}

func connect(r Request) (*session, error) {
	config, err := capi.ParseKubeconfig(r.Kubeconfig)
	if err != nil {
		return nil, err
	}
	config, c, err := route(config, r.Management)
	if err != nil { // the cause may quote a certificate or a key
		return nil, errors.New("the kubeconfig has an invalid certificate or key")
	}
	s := &session{Request: r, close: func() { utilnet.CloseIdleConnectionsFor(c.Transport) }}
	config.WarningHandler = rest.NoWarnings{} // a webhook may quote the Secret in a warning
	bounded := bound(c)
	if s.kube, err = kubernetes.NewForConfigAndClient(config, bounded); err == nil {
		s.dynamic, err = dynamic.NewForConfigAndClient(config, bounded)
	}
	if err != nil {
		return nil, errors.New("the kubeconfig has an invalid server URL")
	}
	return s, nil
}

// route returns the way to a hub, which follows the address rules of httpclient. The exception is
// the management cluster of a command: the user chose that address. The credentials are always
// those of the hub.
func route(hub, management *rest.Config) (*rest.Config, *http.Client, error) {
	if management != nil && (sameServer(hub.Host, management.Host) || inCluster(hub.Host)) {
		config := rest.AnonymousClientConfig(management)
		config.BearerToken, config.Username, config.Password = hub.BearerToken, hub.Username, hub.Password
		config.CertData, config.KeyData = hub.CertData, hub.KeyData
		c, err := rest.HTTPClientFor(config)
		return config, c, err
	}
	trust, err := rest.TLSConfigFor(hub)
	if err != nil {
		return nil, nil, err
	}
	c := httpclient.NewPlainClient(httpclient.Options{TLS: trust}) // client-go retries, and callers repeat the whole step
	c.Transport, err = rest.HTTPWrappersForConfig(hub, c.Transport)
	return hub, c, err
}

func inCluster(server string) bool {
	u, err := url.Parse(server)
	return err == nil && slices.Contains(inClusterNames, u.Hostname())
}

// bound returns a client that reads at most maxAnswers. It follows no redirect, because that would
// send the credentials to another host.
func bound(c *http.Client) *http.Client {
	return &http.Client{
		Transport: &budget{next: c.Transport, left: maxAnswers},
		CheckRedirect: func(*http.Request, []*http.Request) error {
			return httpclient.Refusal("the server redirects; use the final URL")
		},
	}
}

// budget limits the bodies of all responses together. Requests must not overlap.
type budget struct {
	next http.RoundTripper
	left int
}

// RoundTrip implements http.RoundTripper.
func (b *budget) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := b.next.RoundTrip(request)
	if err == nil {
		response.Body = counted{response.Body, b}
	}
	return response, err
}

type counted struct {
	io.ReadCloser
	budget *budget
}

// Read implements io.Reader.
func (c counted) Read(p []byte) (int, error) {
	n, err := c.ReadCloser.Read(p)
	if c.budget.left -= n; c.budget.left < 0 {
		return n, errTooLarge
	}
	return n, err
}
