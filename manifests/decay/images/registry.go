package images

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	ocispec "github.com/opencontainers/image-spec/specs-go/v1"
	"oras.land/oras-go/v2/content"
	"oras.land/oras-go/v2/errdef"
	"oras.land/oras-go/v2/registry"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/errcode"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	defaultTimeout = 10 * time.Second
	// mostMetadata limits an index, a manifest and a configuration, in bytes.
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
	// look sends the requests for a question with one credential.
	look func(context.Context, *remote.Repository, question) answer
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
	a := &asker{http: httpclient.NewPlainClient(httpclient.Options{TLS: config}), timeout: r.timeout, look: r.look}
	if err != nil {
		a.silence.Store(&Result{Status: NotChecked, Reason: err.Error()})
	}
	if transport, ok := a.http.Transport.(*http.Transport); ok { //nolint:forbidigo // the transport of httpclient
		transport.MaxIdleConnsPerHost = r.perServer
		if at.mirror && r.localMirrors {
			allowLoopback(transport, at)
		}
	}
	a.http.Transport = httpclient.RetryReads(a.http.Transport)
	return a
}

// allowLoopback exempts the port of a server on loopback from the rules of package httpclient.
func allowLoopback(transport *http.Transport, at server) { //nolint:forbidigo // the transport of httpclient
	u, port, guarded := url.URL{Host: at.host}, "443", transport.DialContext
	if at.plainHTTP {
		port = "80"
	}
	own := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), port))
	transport.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		if address == own && imagemirror.IsLoopback(u.Hostname()) {
			return (&net.Dialer{}).DialContext(ctx, network, address) //nolint:forbidigo // the owner of the machine named this address
		}
		return guarded(ctx, network, address)
	}
}

// ask answers a question within the timeout. If the server answered no other question in that time
// either, or limits the requests, it gets no more of them.
func (a *asker) ask(ctx context.Context, q question) answer {
	if r := a.silence.Load(); r != nil {
		return answer{Result: *r}
	}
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
		if next := a.look(ctx, a.repository(q, credential), q); i == 0 || next.Status != NoAccess {
			r = next
		}
	}
	return r
}

func (a *asker) repository(q question, credential auth.Credential) *remote.Repository {
	tokens, _ := a.tokens.LoadOrStore(credential, auth.NewCache())
	cache, _ := tokens.(auth.Cache)
	ref := registry.Reference{Registry: q.host, Repository: q.repository}
	var client remote.Client = &auth.Client{Client: a.http, Cache: cache, Credential: auth.StaticCredential(ref.Host(), credential)}
	if q.mirror {
		client = naming{client, q.registry}
	}
	return &remote.Repository{Reference: ref, PlainHTTP: q.plainHTTP, MaxMetadataBytes: mostMetadata, Client: client}
}

// naming tells a mirror the original registry, as containerd does. A mirror for several registries
// needs it.
type naming struct {
	remote.Client
	registry string
}

// Do implements remote.Client.
func (n naming) Do(request *http.Request) (*http.Response, error) {
	request.URL.RawQuery = url.Values{"ns": {n.registry}}.Encode()
	return n.Client.Do(request)
}

// inspect looks for the image and its variant for the platform.
func inspect(ctx context.Context, repo *remote.Repository, q question) Result {
	if q.platform == (Platform{}) {
		found, err := repo.Resolve(ctx, q.version)
		return resultOf(err, q, found)
	}
	found, body, err := repo.FetchReference(ctx, q.version)
	if err != nil {
		return resultOf(err, q, found)
	}
	var manifest struct {
		Manifests []ocispec.Descriptor
		Config    *ocispec.Descriptor
	}
	if err := decode(body, found, &manifest); err != nil {
		return resultOf(err, q, ocispec.Descriptor{})
	}
	if manifest.Config != nil {
		return resultOf(single(ctx, repo, *manifest.Config, q.platform), q, found)
	}
	return resultOf(variant(ctx, repo, manifest.Manifests, q.platform), q, found)
}

// single checks the platform in the configuration of an image that has no variants.
func single(ctx context.Context, repo *remote.Repository, config ocispec.Descriptor, node Platform) error {
	if config.Digest.Validate() != nil {
		return errMalformed
	}
	body, err := repo.Blobs().Fetch(ctx, config)
	if err != nil {
		return err
	}
	var built ocispec.Platform
	if err := decode(body, config, &built); err != nil || node.runs(platformOf(built)) {
		return err
	}
	return otherPlatforms{platformOf(built)}
}

// variant checks that an index has a variant for a node. It also asks for that variant, because a
// cleanup of untagged manifests or an incomplete copy leaves the index in place.
func variant(ctx context.Context, repo *remote.Repository, variants []ocispec.Descriptor, node Platform) error {
	var others otherPlatforms
	for _, v := range variants {
		switch {
		case v.Digest.Validate() != nil:
			return errMalformed
		case v.Platform == nil || node.runs(platformOf(*v.Platform)):
			_, err := repo.Resolve(ctx, v.Digest.String())
			return err
		}
		others = append(others, platformOf(*v.Platform))
	}
	if len(others) == 0 {
		return errMalformed
	}
	return others
}

var errMalformed = errors.New("the manifest is malformed, too large, or in an old format")

// decode reads and closes a JSON document, and checks its size and digest.
func decode(body io.ReadCloser, expected ocispec.Descriptor, into any) error {
	defer func() { _ = body.Close() }()
	if expected.Size > mostMetadata {
		return errMalformed
	}
	data, err := content.ReadAll(body, expected)
	if errors.Is(err, content.ErrMismatchedDigest) || err == nil && json.Unmarshal(data, into) != nil {
		return errMalformed
	}
	return err
}

// otherPlatforms are the platforms of an image that has none for the node.
type otherPlatforms []Platform

// Error implements error.
func (all otherPlatforms) Error() string {
	var names []string
	for _, p := range all {
		// Attestations have the platform unknown/unknown. The form keeps other text of a registry out.
		if name := p.String(); p.OS != "unknown" && platformForm.MatchString(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return "the image exists only for " + text.Shorten(cmp.Or(strings.Join(slices.Compact(names), ", "), "other platforms"), 200)
}

const rateLimited = "the registry limits the requests (429)"

// resultOf converts the outcome of the requests. found is the manifest or index, if there is one.
func resultOf(err error, q question, found ocispec.Descriptor) Result {
	code := 0
	if answer, ok := errors.AsType[*errcode.ErrorResponse](err); ok {
		code = answer.StatusCode
	}
	result := func(s Status, reason string) Result {
		return Result{Status: s, Digest: found.Digest.String(), Reason: reason}
	}
	others, wrong := errors.AsType[otherPlatforms](err)
	refusal, refused := errors.AsType[httpclient.Refusal](err)
	switch {
	case err == nil:
		return result(Available, "")
	case wrong:
		return result(WrongPlatform, others.Error())
	case refused:
		return result(NotChecked, refusal.Error())
	case errors.Is(err, errMalformed):
		return result(NotChecked, errMalformed.Error())
	case errors.Is(err, errdef.ErrNotFound), code == http.StatusNotFound, code == http.StatusGone:
		return result(NotFound, q.missing(found))
	case errors.Is(err, auth.ErrBasicCredentialNotFound), code == http.StatusUnauthorized, code == http.StatusForbidden:
		return result(NoAccess, q.denied())
	case code == http.StatusTooManyRequests:
		return result(NoAnswer, rateLimited)
	case code != 0:
		return result(NoAnswer, fmt.Sprintf("the %s answers with %d %s", q.kind(), code, http.StatusText(code)))
	}
	return result(NoAnswer, httpclient.Unaddressed(err).Error())
}

func (s server) kind() string {
	if s.mirror {
		return "mirror"
	}
	return "registry"
}

func (q question) missing(found ocispec.Descriptor) string {
	if found.Digest != "" {
		return fmt.Sprintf("the %s lists the image, but lacks its content for %s", q.kind(), q.platform)
	}
	return fmt.Sprintf("the %s does not have the image", q.kind())
}

func (q question) denied() string {
	if q.credentials[0] == auth.EmptyCredential {
		return fmt.Sprintf("the %s requires credentials, or the repository does not exist", q.kind())
	}
	return fmt.Sprintf("the %s refuses the credentials of the pull Secrets, or the repository does not exist", q.kind())
}
