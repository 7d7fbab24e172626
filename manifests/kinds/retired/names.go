package retired

import (
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

const dockerHub = "docker.io"

// Normalize returns the host and path of an address in lower case. It leaves out the scheme,
// credentials, the default port, the query and a final slash or .git.
func Normalize(address string) string {
	address = strings.ToLower(strings.TrimSpace(address))
	if _, rest, ok := strings.Cut(address, "://"); ok {
		address = rest
	}
	if i := strings.IndexAny(address, "?#"); i >= 0 {
		address = address[:i]
	}
	host, rest, _ := strings.Cut(address, "/")
	host = host[strings.LastIndexByte(host, '@')+1:]
	host = strings.TrimSuffix(strings.TrimSuffix(strings.TrimSuffix(host, ":443"), ":80"), ".")
	switch host {
	case "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com":
		host = dockerHub
	}
	return strings.TrimSuffix(strings.TrimRight(host+"/"+strings.TrimLeft(rest, "/"), "/"), ".git")
}

// SplitImage returns the full name of an image's repository, and its tag. A name without a tag has
// the tag latest, unless it has a digest.
func SplitImage(name string) (repository, tag string) {
	name = strings.TrimSpace(name)
	repository, tag = text.CutTag(name)
	if tag == "" && !strings.Contains(name, "@") {
		tag = "latest"
	}
	if !hasRegistry(repository) {
		repository = dockerHub + "/" + repository
	}
	repository = Normalize(repository)
	if rest, ok := strings.CutPrefix(repository, dockerHub+"/"); ok && !strings.Contains(rest, "/") {
		repository = dockerHub + "/library/" + rest
	}
	return repository, tag
}

// hasRegistry reports whether the name of an image starts with a host.
func hasRegistry(name string) bool {
	first, _, ok := strings.Cut(name, "/")
	return ok && (strings.ContainsAny(first, ".:") || first == "localhost" || first != strings.ToLower(first))
}

// IsOCI reports whether an address is in an OCI registry. Argo CD writes those without a scheme.
func IsOCI(address string) bool {
	scheme, _, ok := strings.Cut(strings.TrimSpace(address), "://")
	return !ok || strings.EqualFold(scheme, "oci")
}
