package gitops

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/source"
)

var (
	fullCommit = regexp.MustCompile(`^[0-9a-f]{40}([0-9a-f]{24})?$`)
	// remoteAddress matches addresses of other machines. Refloat never reads a repository that the
	// manifests name from the local disk.
	remoteAddress = regexp.MustCompile(`^(?i)(https?|ssh)://.`)
	scpAddress    = regexp.MustCompile(`^[^@/:\s]+@[^/:@\s]+:.`)
)

// requestedOf describes the requested revision in words.
func requestedOf(q flux.GitRequest) string {
	text := "HEAD"
	switch {
	case q.Commit != "":
		text = "commit " + q.Commit
	case q.Name != "":
		text = "name " + q.Name
	case q.SemVer != "":
		text = "semver " + q.SemVer
	case q.Tag != "":
		text = "tag " + q.Tag
	case q.Branch != "":
		text = "branch " + q.Branch
	case q.Revision != "":
		text = "revision " + q.Revision
	}
	if q.Tags.Prefix != "" {
		text += " after " + q.Tags.Prefix
	}
	if q.Submodules {
		text += " with submodules"
	}
	return text
}

// alternatives returns the references that a request may mean, in order.
func alternatives(q flux.GitRequest) []source.Options {
	switch word := q.Revision; {
	case q.Commit != "" && q.Verify != nil && q.Verify.Mode != source.VerifyCommit:
		// The signature of a tag covers the commit only if the tag is read.
		return []source.Options{{Commit: q.Commit, Tag: q.Tag, SemVer: unless(q.Tag, q.SemVer)}}
	case q.Commit != "":
		return []source.Options{{Commit: q.Commit}}
	case q.Name != "":
		return []source.Options{named(q.Name)}
	case q.SemVer != "":
		return []source.Options{{SemVer: q.SemVer}}
	case q.Tag != "":
		return []source.Options{{Tag: q.Tag}}
	case q.Branch != "":
		return []source.Options{{Branch: q.Branch}}
	case word == "" || word == "HEAD":
		return []source.Options{{}}
	case fullCommit.MatchString(word):
		return []source.Options{{Commit: word}}
	case strings.HasPrefix(word, "refs/"):
		return []source.Options{named(word)}
	case onlyRange(word):
		return []source.Options{{SemVer: word}}
	case isRange(word):
		return []source.Options{{SemVer: word}, {Branch: word}, {Tag: word}}
	default:
		return []source.Options{{Branch: word}, {Tag: word}}
	}
}

func unless(given, text string) string {
	if given != "" {
		return ""
	}
	return text
}

// named parses a full reference name. The name of a tag may end in ^{}, which means its commit.
func named(name string) source.Options {
	name = strings.TrimSuffix(name, "^{}")
	if tag, ok := strings.CutPrefix(name, "refs/tags/"); ok {
		return source.Options{Tag: tag}
	}
	return source.Options{Name: name}
}

// access returns the address and the credentials for a repository.
func (r *remotes) access(q flux.GitRequest) (source.Options, error) {
	o := source.Options{
		URL: q.URL, CacheDir: r.options.CacheDir, Submodules: q.Submodules,
		Limits: r.options.Limits, Now: r.options.Now, Inputs: r.fetcher.Inputs, Memory: r.options.Own.Memory, Since: r.options.Own.Since,
	}
	var err error
	if o.Verify, err = verification(q.Verify); err != nil {
		return o, err
	}
	if own := r.options.Own; r.isOwn(q.URL) {
		// The plan sets how this repository is read and who must sign it. The manifests set this
		// only for the tool on the cluster.
		o.URL, o.Auth, o.Mirrors = own.URL, own.Auth, own.Mirrors
		if own.Verify != nil {
			o.Verify = own.Verify
		}
		return o, nil
	}
	if !remoteAddress.MatchString(q.URL) && !scpAddress.MatchString(q.URL) {
		return o, errors.New("its address must use https, http or ssh")
	}
	if mirror, to := r.mirrorOf(q.URL); mirror != nil {
		if err := mirror.Check(); err != nil {
			return o, err
		}
		o.URL, o.Auth = to, source.AuthFrom(mirror.Credentials)
		return o, nil
	}
	o.Auth = source.AuthFrom(q.Credentials)
	if q.Proxy != nil && !strings.HasPrefix(strings.ToLower(q.URL), "http") {
		return o, errors.New("its proxySecretRef needs an https or http address")
	}
	o.Auth.Proxy, err = proxyOf(q.Proxy)
	return o, err
}

// isOwn reports whether the address belongs to the repository that is rendered.
func (r *remotes) isOwn(address string) bool {
	own := r.options.Own
	if own.URL == "" {
		return false
	}
	urls := []string{own.URL}
	for _, m := range own.Mirrors {
		urls = append(urls, m.URL)
	}
	return flux.Repository{URLs: urls}.Has(address)
}

// mirrorOf returns the mirror for an address and the address in the mirror. It ignores mirrors in
// OCI registries, because they contain no Git repositories.
func (r *remotes) mirrorOf(address string) (*Mirror, string) {
	forGit := slices.DeleteFunc(slices.Clone(r.mirrors), func(m Mirror) bool { return strings.HasPrefix(m.To, "oci:") })
	return bestMirror(forGit, asURL(address))
}

// asURL converts user@host:path to a URL, and adds oci:// to registries, which Argo CD writes
// without it.
func asURL(address string) string {
	if !scpAddress.MatchString(address) {
		if !strings.Contains(address, "://") {
			return "oci://" + address
		}
		return address
	}
	_, rest, _ := strings.Cut(address, "@")
	host, p, _ := strings.Cut(rest, ":")
	return "ssh://" + host + "/" + strings.TrimPrefix(p, "/")
}

// sameServer reports whether two addresses have the same protocol, host and port. Only then may
// they share credentials.
func sameServer(a, b string) bool {
	x, errX := url.Parse(asURL(a))
	y, errY := url.Parse(asURL(b))
	if errX != nil || errY != nil || x.Host == "" {
		return false
	}
	port := func(u *url.URL) string {
		return cmp.Or(u.Port(), map[string]string{"https": "443", "http": "80", "ssh": "22"}[u.Scheme])
	}
	return x.Scheme == y.Scheme && strings.EqualFold(x.Hostname(), y.Hostname()) && port(x) == port(y)
}

// proxyOf returns the proxy address from a Secret.
func proxyOf(data map[string][]byte) (string, error) {
	if data == nil {
		return "", nil
	}
	address, ok := source.ProxyFrom(data)
	if !ok {
		return "", errors.New("the Secret of its proxySecretRef has no valid URL in the key address")
	}
	return address, nil
}

// verification converts the signature check of a definition.
func verification(v *flux.GitVerification) (*source.Verify, error) {
	switch {
	case v == nil:
		return nil, nil
	case len(v.Keys) == 0:
		return nil, errors.New("it requires a signature, but the Secret for it has no key")
	}
	return source.VerifyFrom(v.Mode, v.Keys), nil
}

// fingerprint identifies the credentials of a request without storing them.
func fingerprint(q flux.GitRequest) string {
	verify := cmp.Or(q.Verify, &flux.GitVerification{})
	return sealOf(string(verify.Mode), q.Credentials, q.Proxy, verify.Keys)
}

// sealOf returns a digest of a label and the data of Secrets. Package fmt prints maps in the order of their keys.
func sealOf(label string, all ...map[string][]byte) string {
	return text.Digest(fmt.Sprintf("%q %q", label, all))
}
