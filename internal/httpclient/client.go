package httpclient

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/hashicorp/go-retryablehttp"
)

// maxRedirects limits the redirects of one request.
const maxRedirects = 5

// Refusal is an error that a retry does not fix.
type Refusal string

// Error implements error.
func (r Refusal) Error() string { return string(r) }

// StatusOf returns the status of a response with the standard text. The text of the server may
// repeat secrets from the request.
func StatusOf(response *http.Response) string {
	return fmt.Sprintf("%d %s", response.StatusCode, http.StatusText(response.StatusCode))
}

// Unaddressed returns an error without the address, which may contain a token, and without text
// from the server.
func Unaddressed(err error) error {
	var dns *net.DNSError
	var op *net.OpError
	var refused Refusal
	switch {
	case errors.As(err, &refused):
		return refused
	case errors.Is(err, context.DeadlineExceeded):
		return errors.New("the server did not answer in time")
	case errors.As(err, &dns):
		return fmt.Errorf("cannot resolve the name of the server: %s", dns.Err)
	case errors.As(err, &op) && op.Op != "remote error":
		return fmt.Errorf("the connection to the server failed: %w", op)
	}
	var network net.Error
	if of, ok := errors.AsType[*url.Error](err); ok && errors.As(of.Err, &network) && network.Timeout() {
		return errors.New("the server did not answer in time")
	}
	return errors.New("invalid response from the server (TLS, HTTP or a redirect)")
}

// Options configure a client.
type Options struct {
	// TLS contains the trusted CAs and the client certificates; nil for the CAs of the system.
	TLS *tls.Config
	// Proxy is used for all requests; nil for the proxy of the environment.
	Proxy *url.URL
}

// TLSConfig trusts the CAs of the system and those in ca, and presents a client certificate if there
// is one. The arguments are PEM texts. server names their owner in errors, such as "the mirror".
func TLSConfig(server string, ca, certificate, key []byte) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if len(ca) > 0 {
		if config.RootCAs, _ = x509.SystemCertPool(); config.RootCAs == nil {
			config.RootCAs = x509.NewCertPool()
		}
		if !config.RootCAs.AppendCertsFromPEM(ca) {
			return nil, fmt.Errorf("the CA bundle of %s contains no PEM certificate", server)
		}
	}
	if len(certificate) > 0 {
		pair, err := tls.X509KeyPair(certificate, key)
		if err != nil {
			return nil, fmt.Errorf("the client certificate and key of %s are not a valid PEM pair", server)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

// NewClient returns a client for one source that Git or users name. It connects like Dialer,
// retries after temporary errors and logs nothing. Close its idle connections after use.
func NewClient(o Options) *retryablehttp.Client {
	c := retrying(NewPlainClient(o))
	c.HTTPClient.Transport = idleTransport{newTransport(o)}
	c.CheckRetry = func(ctx context.Context, response *http.Response, err error) (bool, error) {
		if _, ok := errors.AsType[Refusal](err); ok || errors.Is(err, errSilent) {
			return false, err
		}
		return retryablehttp.DefaultRetryPolicy(ctx, response, err)
	}
	return c
}

// NewPlainClient is like NewClient, but does not retry. It is for libraries that have their own
// retries, and for RetryReads.
func NewPlainClient(o Options) *http.Client {
	return &http.Client{
		Transport: newTransport(o),
		CheckRedirect: func(_ *http.Request, via []*http.Request) error {
			if len(via) > maxRedirects {
				return Refusal(fmt.Sprintf("more than %d redirects", maxRedirects))
			}
			return nil
		},
	}
}

func newTransport(o Options) *http.Transport {
	d := &Dialer{}
	proxy := d.Proxy
	if o.Proxy != nil {
		d.inside = true // private networks are reached through the proxy
		proxy = func(request *http.Request) (*url.URL, error) { return o.Proxy, d.checkLiteral(request.URL) }
	}
	config := o.TLS
	if config == nil {
		config = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	return &http.Transport{
		Proxy:                 proxy,
		DialContext:           d.DialContext,
		TLSClientConfig:       config,
		TLSHandshakeTimeout:   ConnectTimeout,
		ResponseHeaderTimeout: time.Minute,
		ForceAttemptHTTP2:     true,
		MaxIdleConnsPerHost:   2,
	}
}
