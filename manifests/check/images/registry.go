package images

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	defaultTimeout = 10 * time.Second
	// mostMetadata limits an index and a manifest, in bytes.
	mostMetadata = 4 << 20
)

// answer is the outcome of a question.
type answer struct {
	Result
	// variants are the platforms that an index lists; nil if they are unknown.
	variants []Platform
	// retryAfter is the header of that name in a response with status 429.
	retryAfter string
	// at is when Registries got the answer.
	at time.Time
}

// asker asks one server.
type asker struct {
	http    *http.Client
	timeout time.Duration
	// tokens has an auth.Cache for each credential, so that none gets the access of another.
	tokens sync.Map
	// answers counts the questions that the server answered.
	answers atomic.Int64
	// silence is the result of all further questions, once the server has stopped answering.
	silence atomic.Pointer[Result]
}

// newAsker returns an asker for a server. Close the idle connections of its client after use.
func (r *Registries) newAsker(at server) *asker {
	config, err := httpclient.TLSConfig("the mirror", []byte(at.ca), []byte(at.certificate), []byte(at.key))
	a := &asker{http: httpclient.NewPlainClient(httpclient.Options{TLS: config}), timeout: r.timeout}
	if err != nil {
		a.silence.Store(&Result{Status: NotChecked, Reason: err.Error()})
	}
	if transport, ok := a.http.Transport.(*http.Transport); ok { //nolint:forbidigo // the transport of httpclient
		transport.MaxIdleConnsPerHost = perServer
	}
	a.http.Transport = httpclient.RetryReads(a.http.Transport)
	return a
}

// ask answers a question within the timeout. If the server answered no other question in that time
// either, or limits the requests, it gets no more of them.
func (a *asker) ask(ctx context.Context, q question) answer {
	ctx, cancel := context.WithTimeout(ctx, a.timeout)
	defer cancel()
	before := a.answers.Load()
	r := a.withEachCredential(ctx, q)
	switch {
	case r.Status != NoAnswer:
		a.answers.Add(1)
	case r.Reason == rateLimited || ctx.Err() != nil && a.answers.Load() == before:
		a.silence.Store(&Result{Status: NoAnswer, Reason: r.Reason})
	}
	return r
}

// withEachCredential tries the credentials in turn, as the kubelet does; without any, it asks
// anonymously.
func (a *asker) withEachCredential(ctx context.Context, q question) (r answer) {
	for i, credential := range q.credentials {
		if i > 0 && (credential == auth.EmptyCredential || r.Status != NoAccess && r.Status != NotFound) {
			break
		}
		// "Not found" says more than the refusal of another credential.
		if next := askManifest(ctx, a.client(q, credential), q); i == 0 || next.Status != NoAccess {
			r = next
		}
	}
	return r
}

// client returns the client that answers the challenges of the server with a credential.
func (a *asker) client(q question, credential auth.Credential) remote.Client {
	tokens, _ := a.tokens.LoadOrStore(credential, auth.NewCache())
	cache, _ := tokens.(auth.Cache)
	return &auth.Client{Client: a.http, Cache: cache, Credential: auth.StaticCredential(q.reference().Host(), credential)}
}

func (q question) reference() registry.Reference {
	return registry.Reference{Registry: q.host, Repository: q.repository}
}

var errMalformed = errors.New("the manifest is malformed, too large, or in an old format")

// onlyFor returns the reason for an image that has these platforms, but none for the nodes.
func onlyFor(all []Platform) string {
	var names []string
	for _, p := range all {
		// Attestations have the platform unknown/unknown. variantsIn keeps other text of a registry out.
		if p.OS != "unknown" {
			names = append(names, p.String())
		}
	}
	return "the image exists only for " + text.Shorten(cmp.Or(strings.Join(text.Distinct(names), ", "), "other platforms"), 200)
}

const rateLimited = "the registry limits the requests (429)"

// resultOf converts the error of a request.
func resultOf(err error, q question) Result {
	code := 0
	if answer, ok := errors.AsType[*errcode.ErrorResponse](err); ok {
		code = answer.StatusCode
	}
	refusal, refused := errors.AsType[httpclient.Refusal](err)
	switch {
	case refused:
		return Result{Status: NotChecked, Reason: refusal.Error()}
	case errors.Is(err, errMalformed):
		return Result{Status: NotChecked, Reason: errMalformed.Error()}
	case code == http.StatusNotFound, code == http.StatusGone:
		return Result{Status: NotFound, Reason: fmt.Sprintf("the %s does not have the image", q.kind())}
	case errors.Is(err, auth.ErrBasicCredentialNotFound), code == http.StatusUnauthorized, code == http.StatusForbidden:
		return Result{Status: NoAccess, Reason: q.denied()}
	case code == http.StatusTooManyRequests:
		return Result{Status: NoAnswer, Reason: rateLimited}
	case code != 0:
		return Result{Status: NoAnswer, Reason: fmt.Sprintf("the %s answers with %d %s", q.kind(), code, http.StatusText(code))}
	}
	return Result{Status: NoAnswer, Reason: httpclient.Unaddressed(err).Error()}
}

func (s server) kind() string {
	if s.mirror {
		return "mirror"
	}
	return "registry"
}

func (q question) denied() string {
	if q.credentials[0] == auth.EmptyCredential {
		return fmt.Sprintf("the %s requires credentials, or the repository does not exist", q.kind())
	}
	return fmt.Sprintf("the %s refuses the credentials of the pull Secrets, or the repository does not exist", q.kind())
}
