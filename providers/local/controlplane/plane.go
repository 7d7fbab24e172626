package controlplane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// Plane is a control plane that was started or adopted. Its processes keep running without it.
type Plane struct {
	options     Options
	endpoint    Endpoint
	authorities *Authorities
	admin       *rest.Config
	prober      *http.Client // for /readyz
	specs       specs
}

// Endpoint returns the address of the API server.
func (p *Plane) Endpoint() Endpoint { return p.endpoint }

// Authorities returns the CA keys.
func (p *Plane) Authorities() Authorities { return *p.authorities }

// AdminConfig returns a new client configuration with all rights. It has no client-side rate limit
// and refers to no file.
func (p *Plane) AdminConfig() *rest.Config { return rest.CopyConfig(p.admin) }

// Kubeconfig returns a kubeconfig with a new client certificate for u.
func (p *Plane) Kubeconfig(u User) ([]byte, error) {
	return KubeconfigFor(p.authorities, p.options.Name, p.endpoint, u, time.Now())
}

// KeepKubeconfig writes a kubeconfig for u to a file, unless the existing one still works.
func (p *Plane) KeepKubeconfig(path string, u User) error {
	if old, err := os.ReadFile(path); err == nil && time.Now().Before(RenewalOf(old, p.authorities, p.endpoint)) {
		return nil
	}
	data, err := p.Kubeconfig(u)
	if err != nil {
		return err
	}
	return process.WriteFile(path, data)
}

// Healthy returns nil if every component runs and the API server is ready. Otherwise, it returns
// all problems.
func (p *Plane) Healthy(ctx context.Context) error {
	var failed []error
	for _, name := range componentsOf(p.options.Role) {
		if _, err := process.Find(p.options.Dir, name); err != nil {
			failed = append(failed, err)
		}
	}
	defer p.prober.CloseIdleConnections()
	// The API server is checked in any case, because it can be the reason why a component is
	// missing.
	if err := errors.Join(append(failed, p.ready(ctx, ""))...); err != nil {
		return fmt.Errorf("control plane %s: %w", p.options.Name, err)
	}
	return nil
}

// notReadyError is the answer of a server that runs but is not ready.
type notReadyError struct{ status, body string }

func (e *notReadyError) Error() string {
	return fmt.Sprintf("the server is not ready: %s: %s", e.status, e.body)
}

// probeTimeout is the time limit of one request to /readyz.
const probeTimeout = 5 * time.Second

// ready checks /readyz. The query can exclude checks.
func (p *Plane) ready(ctx context.Context, query string) error {
	return Ready(ctx, p.prober, p.endpoint.String()+"/readyz"+query)
}

// Ready returns nil if a server answers a request for its health with 200.
func Ready(ctx context.Context, client *http.Client, url string) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, 4<<10))
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return &notReadyError{response.Status, string(body)}
	}
	return nil
}

// AdminConfig returns a client configuration with all rights for the control plane with these CA keys.
func AdminConfig(a *Authorities, e Endpoint, now time.Time) (*rest.Config, error) {
	pair, err := clientPair(a.CA, Admin, now)
	if err != nil {
		return nil, err
	}
	return &rest.Config{
		Host:   e.String(),
		CAData: a.CA.Cert, CertData: pair.Cert, KeyData: pair.Key,
		QPS: -1,
	}, nil
}

// AwaitAPIServer repeats a request until it succeeds or ctx ends. Then it returns the last error of the request.
func AwaitAPIServer(ctx context.Context, request func(context.Context) error) error {
	const interval = 100 * time.Millisecond
	var last error
	err := wait.PollUntilContextCancel(ctx, interval, true, func(ctx context.Context) (bool, error) {
		last = request(ctx)
		return last == nil, nil
	})
	if err != nil {
		return fmt.Errorf("wait for the API server: %w", cmp.Or(last, err))
	}
	return nil
}
