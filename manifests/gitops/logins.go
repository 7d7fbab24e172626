package gitops

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// Login is how Flux or Argo CD will read a Git repository on the new cluster. It contains credentials.
type Login struct {
	// Reader is the first object that names the repository with these credentials.
	Reader manifests.ID
	// Secret has the credentials. It is zero if there are none.
	Secret manifests.ID
	URL    string
	Auth   git.Auth
}

// OnHostOf reports whether the repository is on the same host as another one.
func (l Login) OnHostOf(address string) bool { return source.HostOf(l.URL) == source.HostOf(address) }

// mostLogins limits the requests of one check.
const mostLogins = 16

// These keys of a Secret ask for a way to log in that only the tool has.
var (
	foreignInFlux = []string{"githubAppPrivateKey", "tls.key"}
	foreignInArgo = []string{"githubAppPrivateKey", "tlsClientCertKey", "gcpServiceAccountKey", "useAzureWorkloadIdentity", "proxy"}
)

// loginFinder finds the credentials with which the tools will read repositories.
type loginFinder struct {
	cluster clusterKinds
	argo    *argoTool
	options *Options
}

// logins returns Result.Logins, those on the host of the rendered repository first.
func (f loginFinder) logins(fetched []source.Pin) []Login {
	if f.options.Screen != nil || f.options.Offline {
		return nil
	}
	own := append([]string{f.argo.snapshot.URL}, f.options.Repository.URLs...)
	var near, far []Login
	seen := map[string]bool{}
	for _, l := range slices.Concat(f.fluxLogins(), f.argoLogins()) {
		key := l.Secret.String() + " " + l.URL
		switch {
		case seen[key], !f.worthTrying(l, fetched):
		case slices.ContainsFunc(own, l.OnHostOf):
			near = append(near, l)
		case l.Secret.Name != "":
			far = append(far, l)
		}
		seen[key] = true
	}
	all := slices.Concat(near, far)
	return all[:min(len(all), mostLogins)]
}

// worthTrying reports whether a request from this machine tells something that the rendering has not.
func (f loginFinder) worthTrying(l Login, fetched []source.Pin) bool {
	if !reachableFromOutside(source.HostOf(l.URL)) {
		return false
	}
	if f.argo.renderer.repository().Has(l.URL) { // it was read with the credentials of the plan
		return true
	}
	read := slices.ContainsFunc(fetched, func(p source.Pin) bool { return p.URL == redact.URL(l.URL) })
	mirror, _ := f.options.Sources.Mirrors.Find(source.AsURL(l.URL))
	return !read && mirror == nil
}

// reachableFromOutside is false for the name of a Service. Here it could lead to another server, which must not get
// the credentials.
func reachableFromOutside(host string) bool {
	return strings.ContainsAny(host, ".:") && !strings.Contains(host+".", ".svc.")
}

// fluxLogins omits a GitRepository whose Secret is unknown. Lint reports it, unless a controller creates the Secret.
func (f loginFinder) fluxLogins() (all []Login) {
	for _, o := range f.cluster.active(schema.GroupKind{Group: "source.toolkit.fluxcd.io", Kind: "GitRepository"}) {
		spec := nested.Map(o.Object, "spec")
		if cmp.Or(nested.String(spec, "provider"), "generic") != "generic" || spec["proxySecretRef"] != nil {
			continue
		}
		l := Login{Reader: o.ID(), URL: nested.String(spec, "url")}
		if name := nested.String(spec, "secretRef", "name"); name != "" {
			l.Secret = manifests.NewID(index.Secret, o.GetNamespace(), name)
			secret, found := f.cluster.state.Get(l.Secret)
			if !found || render.Sealed(secret.Object) || hasAny(secret.SecretData(), foreignInFlux) {
				continue
			}
			data := map[string][]byte{}
			for key, value := range secret.SecretData() {
				data[key] = []byte(value)
			}
			l.Auth = git.AuthFrom(data)
		}
		all = append(all, l)
	}
	return all
}

func (f loginFinder) argoLogins() (all []Login) {
	for _, o := range slices.Concat(f.cluster.active(index.Application), f.cluster.active(index.ApplicationSet)) {
		named := map[string]*namedRepository{}
		collectRepositories(o.Object["spec"], named, 0)
		for _, repository := range sortedmap.All(named) {
			if l, ok := f.argo.login(o, repository.url); ok {
				all = append(all, l)
			}
		}
	}
	return all
}

// login returns how Argo CD reads a repository for a definition. It reports false if Refloat cannot do the same.
func (t *argoTool) login(def manifests.Object, address string) (Login, bool) {
	project := cmp.Or(nested.String(def.Object, "spec", "project"), nested.String(def.Object, "spec", "template", "spec", "project"))
	var ofProject, global []credential
	for _, c := range t.renderer.credentials {
		switch {
		case !c.covers(address) || c.secret.Namespace != t.settings.Namespace:
		case hasAny(c.data, foreignInArgo), c.data["password"] != "" && c.data["username"] == "":
			return Login{}, false
		case c.data["project"] == "":
			global = append(global, c)
		case c.data["project"] == project:
			ofProject = append(ofProject, c)
		}
	}
	c := bestCredential(append(ofProject, global...), address)
	auth := git.AuthFrom(t.renderer.trust.gitCredentials(address, c.data))
	return Login{Reader: def.ID(), Secret: c.secret, URL: address, Auth: auth}, true
}

func hasAny(data map[string]string, keys []string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return data[key] != "" && data[key] != "false" })
}
