package images

import (
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"

	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// keyring contains the credentials of a pod, by the addresses that its pull Secrets name.
type keyring struct {
	entries map[string][]auth.Credential
	// unread is a pull Secret of the pod whose content is unknown; empty if there is none.
	unread string
}

// keyring reads the pull Secrets of a use. A pod gets those of its ServiceAccount only if it names
// none itself.
func (v values) keyring(u Use, bootstrap map[manifests.ID]map[string][]byte) keyring {
	id := func(kind, name string) manifests.ID {
		return manifests.ID{Kind: kind, Namespace: u.Object.Namespace, Name: name}
	}
	named := nested.Maps(u.pod, "imagePullSecrets")
	if account, ok := v.objects[id("ServiceAccount", workload.ServiceAccount(u.pod))]; ok && len(named) == 0 {
		named = nested.Maps(account.Object, "imagePullSecrets")
	}
	k := keyring{entries: map[string][]auth.Credential{}}
	for _, ref := range named {
		secret := id("Secret", nested.String(ref, "name"))
		data := bootstrap[secret]
		if o, ok := v.objects[secret]; ok && !manifests.HasSOPSData(o.Object) {
			data = dataOf(o)
		}
		if data == nil && secret.Name != "" {
			k.unread = secret.String()
		}
		k.add(data)
	}
	return k
}

const (
	configKey = ".dockerconfigjson"
	legacyKey = ".dockercfg"
)

func dataOf(secret manifests.Object) map[string][]byte {
	data := secret.SecretData()
	return map[string][]byte{configKey: []byte(data[configKey]), legacyKey: []byte(data[legacyKey])}
}

// add adds the credentials of a Secret. Invalid ones give no access on a node either.
func (k keyring) add(data map[string][]byte) {
	logins, valid := manifests.RegistryLogins(data[configKey])
	if !valid { // the older format has only the entries
		logins, _ = manifests.RegistryLogins(fmt.Appendf(nil, `{"auths": %s}`, data[legacyKey]))
	}
	for address, entry := range sortedmap.All(logins) {
		if key := keyOf(address); key != "" && entry.Username != "" && entry.Password != "" {
			k.entries[key] = append(k.entries[key], auth.Credential{Username: entry.Username, Password: entry.Password})
		}
	}
}

// keyOf returns the host and path of an address in a pull Secret, without the version of the API.
func keyOf(address string) string {
	u, err := url.Parse("https://" + strings.TrimPrefix(strings.TrimPrefix(address, "https://"), "http://"))
	if err != nil {
		return ""
	}
	if text.HasAnyPrefix(u.Path, "/v1/", "/v2/") {
		u.Path = u.Path[len("/v1"):]
	}
	if u.Path == "/" {
		return u.Host
	}
	return u.Host + u.Path
}

// mostCredentials limits the credentials that are tried for one image.
const mostCredentials = 8

// lookup returns the credentials that the kubelet tries for a repository, the most specific first.
func (k keyring) lookup(repository string) (all []auth.Credential) {
	for _, key := range slices.Backward(slices.Sorted(maps.Keys(k.entries))) {
		if covers(key, repository) {
			all = append(all, k.entries[key]...)
		}
	}
	if len(all) == 0 && strings.HasPrefix(repository, dockerHub+"/") {
		all = k.entries["index.docker.io"]
	}
	return all[:min(len(all), mostCredentials)]
}

// covers reports whether the address of a credential applies to a repository. A star stands for
// one part of the host's name, and never for the port.
func covers(key, repository string) bool {
	pattern, prefix, _ := strings.Cut(key, "/")
	host, name, _ := strings.Cut(repository, "/")
	parts := strings.NewReplacer(".", "/", ":", "/:")
	matches, _ := path.Match(parts.Replace(pattern), parts.Replace(host)) // an invalid pattern matches nothing
	return (matches || pattern == host) && strings.HasPrefix(name, prefix)
}
