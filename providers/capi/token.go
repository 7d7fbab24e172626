package capi

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"

	"k8s.io/client-go/rest"
)

// token is the bearer token of a kubeconfig Secret. That of an EKS cluster is valid for 15 minutes,
// and the provider replaces it in the Secret.
type token struct {
	// first is the Authorization header that clients send, and current the one that replaces it.
	first   string
	current atomic.Pointer[string]
	// read returns the header for the token that is in the Secret now, or "".
	read func(context.Context) string
}

// renewToken makes an access read the Secret again when the API server refuses its token, and repeat
// the request.
func (w *Workloads) renewToken(config *rest.Config, inc Incarnation) {
	if config.BearerToken == "" {
		return
	}
	host := config.Host
	t := &token{first: "Bearer " + config.BearerToken, read: func(ctx context.Context) string {
		now, err := w.kubeconfig(ctx, inc)
		if err != nil || now.Host != host || now.BearerToken == "" {
			return "" // the caller gets the refusal of the API server
		}
		return "Bearer " + now.BearerToken
	}}
	t.current.Store(&t.first)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return &renewing{t, next} })
}

type renewing struct {
	*token
	next http.RoundTripper
}

// mostRenewals limits the repetitions of one request. The provider can replace a token again between
// the read of the Secret and the repetition.
const mostRenewals = 3

// RoundTrip repeats a refused request while the Secret has another token. An API server does not carry
// out a request that it answers with 401.
func (r *renewing) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Header.Get("Authorization") != r.first {
		return r.next.RoundTrip(request)
	}
	used, body := *r.current.Load(), request.Body
	for renewals := 0; ; renewals++ {
		answer, err := r.send(request, used, body)
		if err != nil || answer.StatusCode != http.StatusUnauthorized || renewals == mostRenewals {
			return answer, err
		}
		renewed := r.read(request.Context())
		if renewed == "" || renewed == used {
			return answer, nil
		}
		r.current.Store(&renewed)
		if request.Body != nil && request.GetBody == nil {
			return answer, nil
		}
		_ = answer.Body.Close() // it is not needed
		if used = renewed; request.Body != nil {
			if body, err = request.GetBody(); err != nil {
				return nil, err
			}
		}
	}
}

func (r *renewing) send(request *http.Request, authorization string, body io.ReadCloser) (*http.Response, error) {
	request = request.Clone(request.Context())
	request.Header.Set("Authorization", authorization)
	request.Body = body
	return r.next.RoundTrip(request)
}

// WrappedRoundTripper lets client-go close idle connections.
func (r *renewing) WrappedRoundTripper() http.RoundTripper { return r.next }
