package gitops

import (
	"fmt"
	"io/fs"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/source"
)

// secretType is the label of the Secrets that Argo CD reads.
const secretType = "argocd.argoproj.io/secret-type"

// own reports whether the address belongs to the repository that is being rendered.
func (r *argoRenderer) own(url string) bool {
	return r.tool.adopted[source.CanonicalURL(url)] != "" || r.repository().Has(url)
}

// repository returns the known addresses of the repository that is being rendered.
func (r *argoRenderer) repository() source.Repository {
	return r.options.Repository.With(r.tool.snapshot.URL)
}

// adopt guesses the address of a local directory that has none. If the definitions name only one
// repository, and the directory contains all paths that they name in it, then that address means
// the directory. The decision is permanent.
func (t *argoTool) adopt(s *state) {
	if len(t.adopted) > 0 || t.renderer.repository().OnServer() {
		return
	}
	named := map[string]*namedRepository{}
	for _, o := range slices.Concat(s.List(index.Application), s.List(index.ApplicationSet)) {
		collectRepositories(o.Object["spec"], named, 0)
	}
	if len(named) != 1 {
		return
	}
	for canonical, n := range named {
		if !t.renderer.repository().Has(n.url) && !t.renderer.atHand(n.url) && t.holdsAll(n.paths) {
			t.adopted[canonical] = n.url
		}
	}
}

// atHand reports whether a repository is on this machine or has a mirror. It can then be read, so
// there is no need to guess.
func (r *argoRenderer) atHand(address string) bool {
	if u, err := url.Parse(address); err == nil && (u.Scheme == "file" || imagemirror.IsLoopback(u.Hostname())) || filepath.IsAbs(address) {
		return true
	}
	mirror, _ := r.options.Sources.Mirrors.Find(address)
	return mirror != nil
}

// namedRepository is a repository that definitions name: its address and the paths in it.
type namedRepository struct {
	url   string
	paths []string
}

// collectRepositories finds the repositories and paths in a definition, at any depth. It ignores
// charts, because they are not in Git.
func collectRepositories(value any, named map[string]*namedRepository, depth int) {
	const deepest = 20
	if depth > deepest {
		return
	}
	switch v := value.(type) {
	case []any:
		for _, element := range v {
			collectRepositories(element, named, depth+1)
		}
	case map[string]any:
		url := nested.String(v, "repoURL")
		if url != "" && nested.String(v, "chart") == "" && !strings.Contains(url, "{{") && !strings.HasPrefix(url, "oci://") {
			key := source.CanonicalURL(url)
			if named[key] == nil {
				named[key] = &namedRepository{url: url}
			}
			named[key].paths = append(named[key].paths, nested.String(v, "path"))
		}
		for _, element := range v {
			collectRepositories(element, named, depth+1)
		}
	}
}

func (t *argoTool) holdsAll(paths []string) bool {
	for _, p := range paths {
		if strings.Contains(p, "{{") {
			continue
		}
		p = cleaned(p)
		if !fs.ValidPath(p) {
			return false
		}
		if _, err := fs.Stat(t.snapshot.FS, p); err != nil {
			return false
		}
	}
	return true
}

// sameRevision reports whether the revision can mean the rendered commit.
func (r *argoRenderer) sameRevision(revision string) bool {
	here := r.tool.snapshot
	ref := here.Reference()
	branch, isBranch := strings.CutPrefix(ref, "refs/heads/")
	tag, isTag := strings.CutPrefix(ref, "refs/tags/")
	const shortest = 7
	switch {
	case revision == "", revision == "HEAD", !isBranch && !isTag && here.Commit == "":
		return true
	case len(revision) >= shortest && strings.HasPrefix(here.Commit, revision):
		return true
	case isBranch:
		return revision == branch || revision == ref
	case isTag:
		return revision == tag || revision == ref
	}
	return false
}

// credential is the content of a Secret of Argo CD for a repository.
type credential struct {
	secret manifests.ID
	url    string
	prefix bool
	data   map[string]string
}

// credentialsOf reads the Secrets for single repositories and for all repositories with a common
// prefix.
func credentialsOf(objects []manifests.Object) []credential {
	var all []credential
	for _, o := range objects {
		kind := o.GetLabels()[secretType]
		if o.GetKind() != "Secret" || kind != "repository" && kind != "repo-creds" {
			continue
		}
		data := o.SecretData()
		if data["url"] != "" {
			all = append(all, credential{secret: o.ID(), url: data["url"], prefix: kind == "repo-creds", data: data})
		}
	}
	return all
}

func (r *argoRenderer) credentialFor(address string) map[string]string {
	return bestCredential(r.credentials, address).data
}

// covers reports whether a Secret is for an address. As in Argo CD, a prefix may end anywhere after the host.
func (c credential) covers(address string) bool {
	if c.prefix {
		return source.SameServer(c.url, address) && strings.HasPrefix(address, c.url)
	}
	return source.SameServer(c.url, address) && source.CanonicalURL(c.url) == source.CanonicalURL(address)
}

// bestCredential returns the credentials of the repository itself, else those with the longest matching prefix.
func bestCredential(all []credential, address string) (best credential) {
	for _, c := range all {
		switch {
		case !c.covers(address):
		case !c.prefix && (c.data["username"] != "" || c.data["sshPrivateKey"] != ""):
			return c
		case c.prefix && len(c.url) > len(best.url):
			best = c
		}
	}
	return best
}

// These ConfigMaps contain the host keys and CAs that Argo CD trusts.
const (
	knownHostsName = "argocd-ssh-known-hosts-cm"
	tlsCertsName   = "argocd-tls-certs-cm"
)

// trust contains the ssh host keys that Argo CD accepts, and the CAs by server.
type trust struct {
	knownHosts  string
	authorities map[string]string
}

func trustOf(objects []manifests.Object) trust {
	var t trust
	for _, o := range objects {
		data, _, _ := unstructured.NestedStringMap(o.Object, "data")
		switch {
		case o.GetKind() != "ConfigMap":
		case o.GetName() == knownHostsName:
			t.knownHosts = data["ssh_known_hosts"]
		case o.GetName() == tlsCertsName:
			t.authorities = data
		}
	}
	return t
}

// gitCredentials returns credentials in the format of package flux.
func (t trust) gitCredentials(address string, data map[string]string) map[string][]byte {
	out := map[string][]byte{}
	if u, err := url.Parse(source.AsURL(address)); err == nil && u.Scheme == "ssh" && t.knownHosts != "" {
		out["known_hosts"] = []byte(t.knownHosts)
	} else if err == nil && t.authorities[u.Hostname()] != "" {
		out["caFile"] = []byte(t.authorities[u.Hostname()])
	}
	fluxKeys := map[string]string{"username": "username", "password": "password", "bearerToken": "bearerToken", "sshPrivateKey": "identity"}
	for argoKey, fluxKey := range fluxKeys {
		if data[argoKey] != "" {
			out[fluxKey] = []byte(data[argoKey])
		}
	}
	if len(out) == 0 {
		return nil
	}
	return out
}

// revisionWarning warns that Refloat renders another commit than the definition names.
func (r *argoRenderer) revisionWarning(revision string) string {
	at := r.tool.snapshot.Ref
	if c := r.tool.snapshot.Commit; c != "" {
		at = fmt.Sprintf("commit %.12s", c)
	}
	return fmt.Sprintf("%s names revision %q of this repository, but is rendered from %s like everything else",
		r.unit, shortened(revision), at)
}

func shortened(s string) string {
	const most = 60
	return text.Shorten(s, most)
}
