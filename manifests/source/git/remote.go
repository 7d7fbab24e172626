package git

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"net/url"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing/transport"

	"github.com/refloat-dev/refloat/internal/text"
)

// remote is a parsed repository address. Its credentials are stored separately.
type remote struct {
	endpoint transport.Endpoint // without user and password, except for the user of ssh
	auth     Auth
	display  string       // for messages, without credentials
	identity string       // names the repository in the cache
	secrets  text.Secrets // must never be printed
	// clearText is true if credentials would be sent unencrypted.
	clearText bool
	// retryAfter is set if the server answered that it gets too many requests.
	retryAfter time.Duration
}

// scpLike matches user@host:path, without a slash before the colon.
var scpLike = regexp.MustCompile(`^([^@/:\s]+)@(\[[0-9A-Fa-f:]+\]|[^/:@\s]+):(.+)$`)

func parseRemote(raw string, auth Auth) (*remote, error) {
	if raw == "" {
		return nil, fmt.Errorf("the repository URL is missing")
	}
	r := &remote{auth: auth}
	r.secrets.Add(auth.Password, auth.BearerToken)
	r.hideProxy(auth.Proxy)
	if strings.Contains(raw, "://") {
		return r, r.parseURL(raw)
	}
	if m := scpLike.FindStringSubmatch(raw); m != nil {
		r.endpoint = transport.Endpoint{Protocol: "ssh", User: m[1], Host: strings.Trim(m[2], "[]"), Path: m[3]}
		r.display = raw
		r.identity = "ssh://" + m[1] + "@" + m[2] + "/" + strings.TrimPrefix(m[3], "/")
		return r, r.check()
	}
	return r, r.setPath(raw)
}

// slashInPassword matches https://user:12/34@host/path, which parses as a host, a port and a path.
var slashInPassword = regexp.MustCompile(`^[^/]+//[^/@:]+:\d*/[^@?]*@[^/]+/`)

func (r *remote) parseURL(raw string) error {
	u, err := url.Parse(raw)
	if err != nil || slashInPassword.MatchString(raw) {
		// The error of the parser contains the text, which may include a password.
		scheme, _, _ := strings.Cut(raw, "://")
		return fmt.Errorf("the repository's %s URL cannot be parsed: check it for spaces and unescaped characters", printable(scheme))
	}
	scheme := strings.ToLower(u.Scheme)
	if u.User != nil {
		password, has := u.User.Password()
		r.secrets.Add(password)
		if scheme != "ssh" && !has {
			r.secrets.Add(u.User.Username()) // tokens are often passed as the user
		}
		if r.auth.Username == "" && r.auth.Password == "" && r.auth.BearerToken == "" {
			r.auth.Username, r.auth.Password = u.User.Username(), password
		}
	}
	switch scheme {
	case "file":
		if u.Host != "" && u.Host != "localhost" {
			return fmt.Errorf("repository file URL has host %q: only local files can be read", u.Host)
		}
		return r.setPath(u.Path)
	case "https", "http", "ssh":
	default:
		return fmt.Errorf("repository URL scheme %q is not supported: use https, ssh or file", printable(scheme))
	}

	port, _ := strconv.Atoi(u.Port())
	r.endpoint = transport.Endpoint{Protocol: scheme, Host: u.Hostname(), Port: port, Path: u.Path}
	clean := url.URL{Scheme: scheme, Host: strings.ToLower(u.Host), Path: u.Path}
	if scheme == "ssh" {
		r.endpoint.User = cmp.Or(u.User.Username(), r.auth.Username, "git")
		clean.User = url.User(r.endpoint.User)
	} else if strings.Contains(u.Hostname(), ":") {
		r.endpoint.Host = "[" + u.Hostname() + "]"
	}
	if scheme != "ssh" && u.RawQuery != "" {
		r.endpoint.Path += "?" + u.RawQuery
		r.secrets.Add(u.RawQuery) // some servers accept tokens in the query
	}
	if r.auth.Password != "" {
		// This is the form in basic authentication, which a server may repeat.
		r.secrets.Add(base64.StdEncoding.EncodeToString([]byte(r.auth.Username + ":" + r.auth.Password)))
	}
	r.display, r.identity = clean.String(), clean.String()
	r.clearText = scheme == "http" && (r.auth.Password != "" || r.auth.BearerToken != "" || r.auth.Username != "")
	return r.check()
}

func (r *remote) setPath(path string) error {
	if path == "" {
		return fmt.Errorf("repository file URL has no path")
	}
	abs, err := filepath.Abs(path)
	if err != nil {
		return fmt.Errorf("repository path %q: %w", path, err)
	}
	r.endpoint = transport.Endpoint{Protocol: "file", Path: abs}
	r.display, r.identity = abs, "file://"+abs
	return nil
}

func (r *remote) check() error {
	switch path := strings.TrimPrefix(r.endpoint.Path, "/"); {
	case r.endpoint.Host == "":
		return fmt.Errorf("repository %s: the URL has no host", r.display)
	case path == "":
		return fmt.Errorf("repository %s: the URL has no path", r.display)
	case strings.HasPrefix(path, "-"), strings.ContainsAny(path, "\x00\n\r"):
		return fmt.Errorf("repository %s: the path is not allowed", printable(r.display))
	}
	return nil
}

func (r *remote) local() bool { return r.endpoint.Protocol == "file" }

// hideProxy removes the user and password of a proxy from messages.
func (r *remote) hideProxy(proxy string) {
	u, err := url.Parse(proxy)
	if err != nil {
		r.secrets.Add(proxy)
		return
	}
	if u.User != nil {
		password, _ := u.User.Password()
		r.secrets.Add(u.User.Username(), password, u.User.String())
	}
}
