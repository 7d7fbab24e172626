package chart

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/hashicorp/go-retryablehttp"
	"oras.land/oras-go/v2/registry/remote"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/manifests"
)

const mostRedirects = 10

// session is the download of one archive or layer.
type session struct {
	*address
	// client retries requests and trusts the configured certificates. It adds no credentials itself.
	client *http.Client
	limits Limits
	cache  Cache
	// repo is set for a registry.
	repo *remote.Repository
}

// download returns an archive, and the digest of its manifest if it is from a registry.
func (f *Fetcher) download(ctx context.Context, r *address, limits Limits) (data []byte, manifest string, err error) {
	auth := r.ref.Auth
	config, err := httpclient.TLSConfig("the chart repository", auth.CABundle, auth.ClientCert, auth.ClientKey)
	if err != nil {
		return nil, "", &InvalidError{Message: err.Error()}
	}
	retrying := httpclient.NewClient(httpclient.Options{TLS: config})
	defer retrying.HTTPClient.CloseIdleConnections()
	// The outer client decides about redirects.
	retrying.HTTPClient.CheckRedirect = httpclient.NoRedirect
	client := &http.Client{Transport: &retryablehttp.RoundTripper{Client: retrying}, CheckRedirect: checkRedirect}
	s := &session{address: r, client: client, limits: limits, cache: NewCache(f.CacheDir)}
	if r.url.Scheme == "oci" {
		return s.fetchOCI(ctx)
	}
	idx, err := f.index(ctx, s)
	if err != nil {
		return nil, "", err
	}
	data, err = s.fetchHTTP(ctx, idx)
	return data, "", err
}

// checkRedirect removes credentials when a redirect leads to another origin, and rejects redirects
// from https to http.
func checkRedirect(req *http.Request, via []*http.Request) error {
	last := via[len(via)-1].URL
	switch {
	case len(via) > mostRedirects:
		return errors.New("too many redirects")
	case last.Scheme == "https" && req.URL.Scheme != "https":
		return errors.New("it redirects from https to an unencrypted address")
	case !sameOrigin(via[0].URL, req.URL):
		req.Header.Del("Authorization")
		req.Header.Del("Cookie")
	}
	return nil
}

func sameOrigin(a, b *url.URL) bool {
	return strings.EqualFold(a.Scheme, b.Scheme) && strings.EqualFold(httpclient.HostPort(a), httpclient.HostPort(b))
}

// get reads one address. It returns errNotModified if the file still has the ETag of d.
func (r *session) get(ctx context.Context, d *download) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, d.url.String(), nil)
	if err != nil {
		return nil, &InvalidError{Message: r.clean(fmt.Sprintf("chart repository %s: the URL of the %s is not valid", r.display, d.what))}
	}
	req.Header.Set("User-Agent", "refloat")
	if d.etag != "" {
		req.Header.Set("If-None-Match", d.etag)
	}
	if d.authorized {
		switch a := r.ref.Auth; {
		case a.BearerToken != "":
			req.Header.Set("Authorization", "Bearer "+a.BearerToken)
		case a.Username != "" || a.Password != "":
			req.SetBasicAuth(a.Username, a.Password)
		}
	}
	res, err := r.client.Do(req)
	if err != nil {
		return nil, r.failed(ctx, err)
	}
	defer res.Body.Close()
	if res.StatusCode == http.StatusNotModified && d.etag != "" {
		return nil, errNotModified
	}
	if err := r.status(res.StatusCode, d.authorized); err != nil {
		return nil, err
	}
	d.etag = res.Header.Get("ETag")
	data, err := io.ReadAll(io.LimitReader(res.Body, d.limit+1))
	if err != nil {
		return nil, r.failed(ctx, err)
	}
	if int64(len(data)) > d.limit {
		return nil, fmt.Errorf("chart repository %s: the %s is larger than %d bytes: %w", r.display, d.what, d.limit, ErrLimit)
	}
	return data, nil
}

// errNotThere is returned by get for status 404. The caller adds what was requested.
var errNotThere = errors.New("not there")

func (r *address) status(code int, given bool) error {
	status := strings.TrimSpace(fmt.Sprintf("%d %s", code, http.StatusText(code)))
	switch {
	case code >= 200 && code <= 299:
		return nil
	case code == http.StatusUnauthorized, code == http.StatusForbidden:
		if a := r.ref.Auth; given && (a.Username != "" || a.Password != "" || a.BearerToken != "") {
			return r.unreachable(manifests.Denied, status+": check the credentials")
		}
		return r.unreachable(manifests.Denied, status+": credentials are required: "+
			"add their Secret to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")
	case code == http.StatusNotFound, code == http.StatusGone:
		return errNotThere
	}
	return r.unreachable(manifests.NoAnswer, "it answered "+status)
}

// failed explains why there was no response, without the requested address.
func (r *address) failed(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		if cause := context.Cause(ctx); !errors.Is(cause, errFetchTime) {
			return fmt.Errorf("%s %s: %w", r.what, r.display, cause)
		}
		return r.unreachable(manifests.NoAnswer, "it did not answer in time")
	}
	var urlErr *url.Error
	for errors.As(err, &urlErr) {
		err = urlErr.Err
	}
	return r.unreachable(manifests.NoAnswer, r.clean(err.Error()))
}

func (r *address) unreachable(why manifests.Why, reason string) error {
	return &manifests.UnreachableError{Server: r.what.String(), URL: r.display, Reason: reason, Why: why}
}
