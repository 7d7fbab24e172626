// Package imagemirror parses the mirrors of image registries. The nodes of the sandbox and the
// check of images share them.
package imagemirror

import (
	"errors"
	"net"
	"net/url"
	"regexp"
	"strings"
)

// Mirror replaces a registry for image pulls. There is no fallback to the registry.
type Mirror struct {
	// From is the host of a registry, such as docker.io, or AnyRegistry.
	From string `json:"from"`
	// To is an HTTP or HTTPS URL. Its path is put before the names of the repositories.
	To string `json:"to"`
}

// AnyRegistry stands for all registries without a mirror of their own.
const AnyRegistry = "*"

var (
	hostForm = regexp.MustCompile(`^[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:\d{1,5})?$`)
	pathForm = regexp.MustCompile(`^[a-z0-9._/-]*$`)
)

// Parse parses REGISTRY=URL. A URL without a scheme uses HTTP on loopback and HTTPS elsewhere.
func Parse(value string) (Mirror, error) {
	from, to, _ := strings.Cut(value, "=")
	scheme, rest, explicit := strings.Cut(to, "://")
	if !explicit {
		scheme, rest = "https", to
	}
	host, path, _ := strings.Cut(rest, "/")
	validFrom := from == AnyRegistry || hostForm.MatchString(from)
	if !validFrom || !hostForm.MatchString(host) || !pathForm.MatchString(path) || scheme != "http" && scheme != "https" {
		return Mirror{}, errors.New("use REGISTRY=URL without credentials, such as docker.io=https://mirror.example.com")
	}
	u := url.URL{Scheme: scheme, Host: host, Path: strings.Trim(path, "/")}
	if !explicit && IsLoopback(u.Hostname()) {
		u.Scheme = "http"
	}
	return Mirror{From: from, To: u.String()}, nil
}

// IsLoopback reports whether a host without a port is this machine.
func IsLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }
