package chart

import (
	"net/url"
	"strings"

	ocidigest "github.com/opencontainers/go-digest"

	"github.com/refloat-dev/refloat/internal/text"
)

// Ref identifies a chart and its repository.
type Ref struct {
	// Repository is the address of a chart repository: https://, http:// or oci://.
	Repository string
	// Original is the address that Repository mirrors; "" if it is not a mirror. A copied index
	// contains addresses below Original, which are requested from Repository.
	Original string
	// Name is the name of the chart. It may be empty for OCI if Repository is the chart itself.
	Name string
	// Version is an exact version or a range, as in Helm and Flux. "" is the highest version that
	// is not a prerelease. For OCI it may also be a tag that is not a version.
	Version string
	// Digest is the expected digest of the archive, sha256:…; "" accepts any.
	Digest string
	// Manifest is the digest of an OCI manifest, sha256:…. It overrides Version.
	Manifest string
	// MediaType is the media type of the layer with the archive, in a registry; "" for that of
	// charts.
	MediaType string
	// PlainHTTP connects to an OCI registry without TLS.
	PlainHTTP bool
	// Auth is sent only to the address of the repository.
	Auth Auth
	// PassCredentials sends Auth also to the address of the archive if the index names another one.
	// Redirects never pass it on.
	PassCredentials bool
	// Provider is the provider of access tokens; "" and generic mean none. Refloat cannot get such a token.
	Provider string
	// InputName describes the request in Fetcher.Inputs. It is the same with a mirror or a pin.
	InputName string
}

// Auth contains the credentials for a repository. The zero value is anonymous.
type Auth struct {
	Username, Password string
	BearerToken        string
	// CABundle contains PEM certificates that are trusted in addition to those of the system.
	CABundle []byte
	// ClientCert and ClientKey, in PEM, are sent to servers that request a certificate.
	ClientCert, ClientKey []byte
}

// Pinned identifies a chart by its content. A run records it to get the same bytes again.
type Pinned struct {
	Version string
	// Digest is the digest of the archive, sha256:….
	Digest string
	// Manifest is the digest of the OCI manifest; empty for HTTP repositories.
	Manifest string
}

// address is a checked Ref: its address without credentials, and the secrets that must not be
// printed.
type address struct {
	what    noun
	ref     Ref
	url     *url.URL
	display string
	secrets text.Secrets
	// artifact is the request for a layer, if what is artifacts.
	artifact LayerRef
	// keep is that of getChanged for the archive; nil if it has not come from an index.
	keep func()
}

func newAddress(ref Ref) (*address, error) {
	u, err := url.Parse(ref.Repository)
	if err != nil {
		return nil, Invalidf("the chart repository of %q has an invalid URL", printable(ref.Name))
	}
	r := &address{ref: ref, url: u}
	if u.User != nil {
		password, _ := u.User.Password()
		if ref.Auth.Username == "" && ref.Auth.Password == "" && ref.Auth.BearerToken == "" {
			r.ref.Auth.Username, r.ref.Auth.Password = u.User.Username(), password
		}
		r.secrets.Add(password)
		u.User = nil
	}
	r.secrets.Add(r.ref.Auth.Password, r.ref.Auth.BearerToken)
	for _, values := range u.Query() {
		r.secrets.Add(values...) // some repositories expect a token there
	}
	shown := *u
	shown.RawQuery, shown.Fragment = "", ""
	r.display = printable(shown.String())
	return r, r.check()
}

func (r *address) check() error {
	switch r.url.Scheme {
	case "https", "http":
		if r.ref.Name == "" {
			return Invalidf("chart repository %s: the chart name is missing", r.display)
		}
	case "oci":
	default:
		return Invalidf("chart repository %s: only https, http and oci addresses are supported", r.display)
	}
	if r.url.Host == "" {
		return Invalidf("chart repository %s: the address has no host", r.display)
	}
	for _, d := range []string{r.ref.Digest, r.ref.Manifest} {
		if d == "" {
			continue
		}
		if parsed, err := ocidigest.Parse(d); err != nil || parsed.Algorithm() != ocidigest.SHA256 {
			return Invalidf("chart %s of %s: %q is not a digest of the form sha256:…", printable(r.ref.Name), r.display, printable(d))
		}
	}
	return nil
}

// ociPath returns host/path of the chart in its registry.
func (r *address) ociPath() string {
	p := r.url.Host + strings.TrimRight(r.url.Path, "/")
	if r.ref.Name != "" {
		p += "/" + strings.Trim(r.ref.Name, "/")
	}
	return p
}

// ociName returns the path of the chart in its registry.
func (r *address) ociName() string { return strings.TrimPrefix(r.ociPath(), r.url.Host+"/") }

// digestOf returns the digest of an archive.
func digestOf(data []byte) string {
	return ocidigest.FromBytes(data).String()
}
