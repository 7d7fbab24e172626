package httpclient

import (
	"context"
	"errors"
	"io"
	"net/http"
	"syscall"
	"time"

	"github.com/hashicorp/go-retryablehttp"
)

// RetryReads returns a transport that sends a GET or HEAD request up to three times, if a gateway
// fails or the connection breaks. Other methods are sent once. It does not retry after a rate limit,
// a timeout or a failure to connect, so a closed network does not delay a caller with many requests.
func RetryReads(next http.RoundTripper) http.RoundTripper {
	// The client that uses this transport decides about redirects.
	c := retrying(&http.Client{Transport: next, CheckRedirect: NoRedirect})
	c.CheckRetry = func(_ context.Context, response *http.Response, err error) (bool, error) {
		if err != nil {
			return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET), nil
		}
		code := response.StatusCode
		return code == http.StatusBadGateway || code == http.StatusServiceUnavailable || code == http.StatusGatewayTimeout, nil
	}
	c.Backoff = func(shortest, longest time.Duration, attempt int, _ *http.Response) time.Duration {
		return retryablehttp.DefaultBackoff(shortest, longest, attempt, nil) // Retry-After can name hours
	}
	return readRetrier{&retryablehttp.RoundTripper{Client: c}}
}

type readRetrier struct{ reads *retryablehttp.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (r readRetrier) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method == http.MethodGet || request.Method == http.MethodHead {
		return r.reads.RoundTrip(request)
	}
	return r.reads.Client.HTTPClient.Transport.RoundTrip(request)
}

// CloseIdleConnections is called by http.Client.
func (r readRetrier) CloseIdleConnections() { r.reads.Client.HTTPClient.CloseIdleConnections() }

// retrying returns a client that retries twice, and keeps addresses out of logs and errors.
func retrying(once *http.Client) *retryablehttp.Client {
	c := retryablehttp.NewClient()
	c.HTTPClient = once
	c.Logger = nil // it would log URLs
	c.RetryMax, c.RetryWaitMin, c.RetryWaitMax = 2, 100*time.Millisecond, 2*time.Second
	c.ErrorHandler = retryablehttp.PassthroughErrorHandler // its own errors contain the address
	return c
}

// NoRedirect is the CheckRedirect of a client that returns a redirect instead of following it.
func NoRedirect(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
