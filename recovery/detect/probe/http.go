package probe

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// HTTP probes one address until its context ends. It does not follow redirects, because another
// host's answer shows nothing about the cluster.
type HTTP struct {
	URL string
	// Status is the expected status code; 0 for any from 200 to 299.
	Status int
	// Secret returns the token and the CA. It is called for each request, so that they can be
	// rotated.
	Secret   func(context.Context) (token string, ca []byte, err error)
	Interval time.Duration
	Clock    clock.WithTicker
	Report   func(detect.Reading)

	// served is true when the address once answered as expected.
	served bool
}

// maxBody is how much of a response is read, in bytes, so that the connection can be reused.
const maxBody = 64 << 10

// Run probes until the context ends.
func (h *HTTP) Run(ctx context.Context) {
	for {
		asked := h.Clock.Now()
		kind, message := h.ask(ctx)
		if ctx.Err() != nil {
			return
		}
		h.Report(detect.Reading{At: h.Clock.Now(), Kind: kind, Message: message})
		if !sleep(ctx, h.Clock, max(h.Interval-h.Clock.Since(asked), soonest)) {
			return
		}
	}
}

func (h *HTTP) ask(ctx context.Context) (detect.Kind, string) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	token, ca, err := h.Secret(ctx)
	if err != nil {
		return detect.Unknown, line(err.Error())
	}
	transport, err := transportFor(ca)
	if err != nil {
		return detect.Unknown, err.Error()
	}
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, h.URL, nil)
	if err != nil {
		return detect.Unknown, "its URL is invalid"
	}
	request.Header.Set("User-Agent", "refloat")
	if token != "" && request.URL.Scheme != "https" {
		return detect.Unknown, "its Secret has a token, which is only sent over https"
	}
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := client.Do(request)
	if err != nil {
		return unserved(err)
	}
	defer response.Body.Close()
	if _, err := io.CopyN(io.Discard, response.Body, maxBody); err != nil && !errors.Is(err, io.EOF) {
		return unanswered(err)
	}
	return h.judge(response.StatusCode)
}

// unserved classifies a request without a response. An unknown name does not count against the
// cluster: DNS is elsewhere, and the name may be misspelled. Neither does an address that Refloat
// may not connect to.
func unserved(err error) (detect.Kind, string) {
	if refused, ok := errors.AsType[httpclient.Refusal](err); ok {
		return detect.Unknown, line(refused.Error())
	}
	var name *net.DNSError
	if errors.As(err, &name) && name.IsNotFound {
		return detect.Unknown, "its DNS name does not exist; check the URL in spec.unhealthy.signals"
	}
	return unanswered(err)
}

// judge classifies a status code. An unexpected one counts as dead, because the service does not
// work. A code below 500 from an address that never answered as expected counts as unknown, because
// the policy may be wrong.
func (h *HTTP) judge(code int) (detect.Kind, string) {
	if h.Status != 0 && code == h.Status || h.Status == 0 && code/100 == 2 {
		h.served = true
		return detect.Alive, ""
	}
	if !h.served && code < http.StatusInternalServerError {
		return detect.Unknown, fmt.Sprintf("it answers %d and has never answered as expected; check url and status of the signal", code)
	}
	return detect.Dead, fmt.Sprintf("it answers %d", code)
}

func transportFor(ca []byte) (*http.Transport, error) { //nolint:forbidigo // it connects through httpclient
	base, ok := http.DefaultTransport.(*http.Transport) //nolint:forbidigo // it connects through httpclient
	if !ok {
		return nil, errors.New("unexpected HTTP transport")
	}
	transport := base.Clone()
	transport.Proxy = nil
	transport.DialContext = (&httpclient.Dialer{}).DialContext
	if len(ca) == 0 {
		return transport, nil
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(ca) {
		return nil, errors.New("ca.crt in its Secret has no certificate")
	}
	transport.TLSClientConfig = &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	return transport, nil
}
