package chart

import (
	"errors"
	"net/url"
	"strings"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
)

// AuthFrom reads Secrets as Flux does: username and password, the configuration of a registry, and
// certificates.
func AuthFrom(address string, credentials, certificates map[string][]byte) (Auth, error) {
	auth := Auth{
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
func registryAuth(address string, config []byte, auth Auth) (Auth, error) {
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
