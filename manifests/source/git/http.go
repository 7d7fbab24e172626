package git

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/go-git/go-git/v5/plumbing/transport"
	githttp "github.com/go-git/go-git/v5/plumbing/transport/http"
	"github.com/hashicorp/go-retryablehttp"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
)

// errorBodyBytes limits how much of an error response is read for the message.
const errorBodyBytes = 4 << 10

// openHTTP connects with smart HTTP. It follows redirects only while it reads the
// references, and sends credentials only to the origin that they belong to.
func (r *remote) openHTTP(ctx context.Context, limits Limits) (*connection, error) {
	config, err := httpclient.TLSConfig("the repository", r.auth.CABundle, nil, nil)
	if err != nil {
		return nil, &reachError{why: manifests.NotTrusted, text: err.Error()}
	}
	proxy, err := r.proxy()
	if err != nil {
		return nil, err
	}
	client := httpclient.NewClient(httpclient.Options{TLS: config, Proxy: proxy})
	// The outer client decides about redirects.
	client.HTTPClient.CheckRedirect = httpclient.NoRedirect
	retry := client.CheckRetry
	client.CheckRetry = func(ctx context.Context, response *http.Response, err error) (bool, error) {
		r.retryAfter = retryAfter(response)
		if r.retryAfter > client.RetryWaitMax {
			return false, nil // the caller gets the reason, instead of waiting for a time that can be hours
		}
		return retry(ctx, response, err)
	}
	outer := &http.Client{Transport: &boundedTransport{
		next: &retryablehttp.RoundTripper{Client: client}, bytes: limits.PackBytes,
	}}
	options := &githttp.ClientOptions{RedirectPolicy: githttp.FollowInitialRedirects}
	session, err := githttp.NewClientWithOptions(outer, options).NewUploadPackSession(new(r.endpoint), r.httpAuth())
	if err != nil {
		return nil, err
	}
	// The session itself has nothing to close.
	c := &connection{uploadPack: session.UploadPack, close: client.HTTPClient.CloseIdleConnections}
	if c.references, err = session.AdvertisedReferencesContext(ctx); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

// retryAfter returns how long a server that gets too many requests wants none, up to five minutes; 0 for other
// answers.
func retryAfter(response *http.Response) time.Duration {
	if response == nil || response.StatusCode != http.StatusTooManyRequests {
		return 0
	}
	return min(max(retryablehttp.DefaultBackoff(time.Second, time.Second, 0, response), time.Second), 5*time.Minute)
}

// proxy returns the configured proxy; nil for the proxy of the environment.
func (r *remote) proxy() (*url.URL, error) {
	if r.auth.Proxy == "" {
		return nil, nil //nolint:nilnil // none is not an error
	}
	u, err := url.Parse(r.auth.Proxy)
	if err != nil || u.Host == "" || !slices.Contains([]string{"http", "https", "socks5", "socks5h"}, u.Scheme) {
		return nil, denied("the proxy address is not valid: use an http, https or socks5 URL with a host")
	}
	return u, nil
}

func (r *remote) httpAuth() transport.AuthMethod {
	switch {
	case r.auth.BearerToken != "":
		return &githttp.TokenAuth{Token: r.auth.BearerToken}
	case r.auth.Username != "" || r.auth.Password != "":
		return &githttp.BasicAuth{Username: r.auth.Username, Password: r.auth.Password}
	}
	return nil
}

// boundedTransport limits the size of each response.
type boundedTransport struct {
	next  http.RoundTripper
	bytes int64
}

func (t *boundedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := t.next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	body := io.LimitReader(res.Body, errorBodyBytes)
	if res.StatusCode >= 200 && res.StatusCode <= 299 {
		body = &boundedReader{ctx: req.Context(), r: res.Body, left: t.bytes, limit: t.bytes}
	}
	res.Body = &struct {
		io.Reader
		io.Closer
	}{body, res.Body}
	return res, nil
}

// boundedReader returns ErrLimit after limit bytes, and an error when ctx ends.
type boundedReader struct {
	ctx         context.Context
	r           io.Reader
	left, limit int64
}

func (b *boundedReader) Read(p []byte) (int, error) {
	if b.ctx.Err() != nil {
		return 0, context.Cause(b.ctx)
	}
	n, err := b.r.Read(p)
	b.left -= int64(n)
	if b.left < 0 {
		return 0, fmt.Errorf("the remote sent more than %d bytes: %w", b.limit, ErrLimit)
	}
	return n, err
}
