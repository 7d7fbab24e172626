package gitops

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// Mirror replaces the addresses of charts, artifacts and other Git repositories. Refloat reads
// addresses that begin with From below To instead. If several mirrors match, the longest From wins.
type Mirror struct {
	// From and To are addresses or prefixes of addresses. For Git repositories, From may be an ssh
	// address without the user.
	From, To string
	// Credentials are the data of a Secret for To, in the format of Flux; nil for none. Credentials
	// from the repository are never sent to a mirror.
	Credentials map[string][]byte
}

// Check validates a mirror. Errors contain no credentials.
func (m Mirror) Check() error {
	from, ok := chartAddress(strings.Replace(m.From, "ssh://", "https://", 1))
	if !ok {
		return errors.New("a mirror must replace an https, http, oci or ssh address without credentials")
	}
	to, ok := chartAddress(m.To)
	switch {
	case !ok || to.RawQuery != "":
		return fmt.Errorf("the mirror of %s must be an https, http or oci address without credentials", m.From)
	case to.Scheme == "http" && !imagemirror.IsLoopback(to.Hostname()):
		return fmt.Errorf("the mirror of %s must use https; http is only allowed for localhost", m.From)
	case from.Scheme == "oci" && to.Scheme != "oci":
		return fmt.Errorf("the mirror of %s must be an oci address too", m.From)
	case strings.HasPrefix(m.From, "ssh://") && to.Scheme == "oci":
		return fmt.Errorf("the mirror of %s is for Git repositories, so it cannot be an oci address", m.From)
	}
	return nil
}

// chartAddress parses the address of a chart repository. It rejects addresses with credentials.
func chartAddress(text string) (*url.URL, bool) {
	u, err := url.Parse(text)
	return u, err == nil && u.Host != "" && u.User == nil && slices.Contains([]string{"https", "http", "oci"}, u.Scheme)
}

// redirected replaces the repository by its mirror, if there is one.
func redirected(ref helm.Ref, mirrors []Mirror) (helm.Ref, error) {
	best, address := bestMirror(mirrors, ref.Repository)
	if best == nil {
		return ref, nil
	}
	if err := best.Check(); err != nil {
		return ref, err
	}
	ref.Original = withoutCredentials(ref.Repository)
	ref.Repository = address
	to, err := url.Parse(ref.Repository)
	if err != nil {
		return ref, fmt.Errorf("the mirror of %s does not give a valid URL for %s", best.From, withoutCredentials(ref.Repository))
	}
	ref.PlainHTTP = to.Scheme == "oci" && imagemirror.IsLoopback(to.Hostname())
	ref.PassCredentials = false
	ref.Auth, err = authOf(ref.Repository, best.Credentials, nil)
	return ref, err
}

// Mirrored returns the address and the credentials of the mirror for an address. It reports false if
// there is no valid mirror.
func Mirrored(address string, mirrors []Mirror) (helm.Ref, bool) {
	ref, err := redirected(helm.Ref{Repository: address}, mirrors)
	return ref, err == nil && ref.Original != ""
}

// bestMirror returns the mirror with the longest matching prefix and the address in it; nil if none matches.
func bestMirror(mirrors []Mirror, address string) (best *Mirror, mirrored string) {
	for i, m := range mirrors {
		rest, ok := below(address, m.From)
		if ok && (best == nil || len(m.From) > len(best.From)) {
			best, mirrored = &mirrors[i], strings.TrimRight(m.To, "/")+rest
		}
	}
	return best, mirrored
}

// below returns the rest of an address after the prefix from. The prefix must end at a path
// segment.
func below(address, from string) (string, bool) {
	rest, ok := strings.CutPrefix(withoutCredentials(address), strings.TrimRight(from, "/"))
	return rest, ok && (rest == "" || rest[0] == '/')
}

// withoutCredentials returns an address that is safe to show.
func withoutCredentials(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "an invalid URL"
	}
	u.User, u.RawQuery, u.Fragment = nil, "", ""
	return strings.TrimRight(u.String(), "/")
}

// authOf reads Secrets as Flux does: username and password, the configuration of a registry, and
// certificates.
func authOf(address string, credentials, certificates map[string][]byte) (helm.Auth, error) {
	auth := helm.Auth{
		Username: string(credentials["username"]), Password: string(credentials["password"]), BearerToken: string(credentials["bearerToken"]),
	}
	for _, data := range []map[string][]byte{credentials, certificates} {
		for _, names := range []struct {
			into *[]byte
			keys []string
		}{
			{&auth.CABundle, []string{"caFile", "ca.crt"}},
			{&auth.ClientCert, []string{"certFile", "tls.crt"}},
			{&auth.ClientKey, []string{"keyFile", "tls.key"}},
		} {
			for _, key := range names.keys {
				if value := data[key]; len(value) > 0 {
					*names.into = value
				}
			}
		}
	}
	if config := credentials[".dockerconfigjson"]; len(config) > 0 {
		return registryAuth(address, config, auth)
	}
	return auth, nil
}

// registryAuth finds the entry for an address. Errors contain nothing from the Secret.
func registryAuth(address string, config []byte, auth helm.Auth) (helm.Auth, error) {
	logins, valid := manifests.RegistryLogins(config)
	if !valid {
		return auth, errors.New("its Secret has an invalid .dockerconfigjson")
	}
	u, err := url.Parse(address)
	if err != nil {
		return auth, errors.New("its address is not a valid URL")
	}
	if entry, ok := entryFor(u, logins); ok {
		auth.Username, auth.Password = entry.Username, entry.Password
	}
	return auth, nil
}

// entryFor returns the entry with the longest matching path. An entry for another path of the same
// host counts only if it is the only entry for the host. Otherwise it may belong to another user.
func entryFor(u *url.URL, entries map[string]manifests.RegistryLogin) (best manifests.RegistryLogin, found bool) {
	longest, others := -1, 0
	var other manifests.RegistryLogin
	for name, entry := range sortedmap.All(entries) {
		host, path, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(name, "https://"), "http://"), "/")
		if host != u.Host && (u.Host != "docker.io" || host != "index.docker.io") {
			continue
		}
		path = strings.Trim(path, "/")
		if path == "v1" || path == "v2" { // the API version, as docker login writes it
			path = ""
		}
		switch within := strings.Trim(u.Path, "/"); {
		case path != "" && within != path && !strings.HasPrefix(within, path+"/"):
			other, others = entry, others+1
		case len(path) > longest:
			best, longest = entry, len(path)
		}
	}
	if longest < 0 && others == 1 {
		return other, true
	}
	return best, longest >= 0
}
