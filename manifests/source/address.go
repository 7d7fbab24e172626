package source

import (
	"cmp"
	"net/url"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/redact"
)

var (
	// FullCommit matches the whole hash of a commit.
	FullCommit = regexp.MustCompile(`^[0-9a-f]{40}([0-9a-f]{24})?$`)
	// remoteAddress matches addresses of other machines. Refloat never reads a repository that the
	// manifests name from the local disk.
	remoteAddress = regexp.MustCompile(`^(?i)(https?|ssh)://.`)
	scpAddress    = regexp.MustCompile(`^[^@/:\s]+@[^/:@\s]+:.`)
)

// Repository describes the rendered snapshot.
type Repository struct {
	// URLs are the addresses by which a GitRepository may refer to it, including mirrors.
	URLs []string
}

// With returns the repository with one more address, unless that is empty.
func (r Repository) With(url string) Repository {
	if url != "" {
		r.URLs = append([]string{url}, r.URLs...)
	}
	return r
}

// OnServer reports whether an address of the repository on a server is known.
func (r Repository) OnServer() bool {
	return slices.ContainsFunc(r.URLs, func(address string) bool {
		return strings.Contains(address, ":") && !strings.HasPrefix(address, "file://") && !filepath.IsAbs(address)
	})
}

// Has reports whether an address is one of those of the repository, in any spelling.
func (r Repository) Has(address string) bool {
	return slices.ContainsFunc(r.URLs, func(url string) bool { return url != "" && CanonicalURL(url) == CanonicalURL(address) })
}

// CanonicalURL returns the same text for all URLs of a repository. It ignores the scheme, the user,
// the default port, .git and the case of the host.
func CanonicalURL(s string) string {
	s = strings.TrimSpace(s)
	if !strings.Contains(s, "://") {
		if host, rest, ok := strings.Cut(s, ":"); ok && !strings.Contains(host, "/") {
			s = "ssh://" + host + "/" + rest // scp syntax
		} else {
			s = "file://" + s
		}
	}
	u, err := url.Parse(s)
	if err != nil {
		return s
	}
	p := strings.TrimSuffix(strings.TrimSuffix(path.Clean("/"+u.Path), "/"), ".git")
	port := u.Port()
	if port == defaultPorts[u.Scheme] {
		port = ""
	}
	return strings.ToLower(u.Hostname()) + ":" + port + p
}

var defaultPorts = map[string]string{"https": "443", "http": "80", "ssh": "22"}

// AsURL converts user@host:path to a URL, and adds oci:// to registries, which Argo CD writes
// without it.
func AsURL(address string) string {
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

// SameServer reports whether two addresses have the same protocol, host and port. Only then may
// they share credentials.
func SameServer(a, b string) bool {
	x, errX := url.Parse(AsURL(a))
	y, errY := url.Parse(AsURL(b))
	if errX != nil || errY != nil || x.Host == "" {
		return false
	}
	port := func(u *url.URL) string {
		return cmp.Or(u.Port(), defaultPorts[u.Scheme])
	}
	return x.Scheme == y.Scheme && strings.EqualFold(x.Hostname(), y.Hostname()) && port(x) == port(y)
}

// HostOf returns the host of a repository on another machine; empty for any other address.
func HostOf(address string) string {
	u, err := url.Parse(AsURL(address))
	if err != nil || !remoteAddress.MatchString(u.String()) {
		return ""
	}
	return strings.TrimSuffix(strings.ToLower(u.Hostname()), ".")
}

// Address returns the address of a chart repository or a registry as messages and pins have it.
func Address(address string) string { return strings.TrimRight(redact.URL(address), "/") }
