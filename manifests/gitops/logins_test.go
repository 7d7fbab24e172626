package gitops

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/source"
)

func loginsOf(r *Result) (all []string) {
	for _, l := range r.Logins {
		credential := l.Auth.Password + string(l.Auth.SSHIdentity) + string(l.Auth.SSHKnownHosts)
		all = append(all, strings.TrimSpace(fmt.Sprintln(l.Reader.Name, l.URL, l.Secret.Name, credential)))
	}
	return all
}

func secretOf(namespace, name, labels, data string) string {
	const format = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: %s, namespace: %s, labels: {%s}}\nstringData: {%s}\n"
	return fmt.Sprintf(format, name, namespace, labels, data)
}

func TestLoginsOfFlux(t *testing.T) {
	const (
		own   = "ssh://git@git.example.com/fleet"
		inGit = "secretRef: {name: token}"
	)
	sources := secretOf("flux-system", "token", "", "username: a, password: in-git") +
		gitRepository("a-other", "https://other.example.com/lib", inGit) +
		gitRepository("flux-system", own, "secretRef: {name: key}") +
		gitRepository("same-again", own, "secretRef: {name: key}") +
		gitRepository("no-secret", "https://git.example.com/lib") +
		gitRepository("public", "https://other.example.com/public") +
		gitRepository("service", "http://gitea.git.svc.cluster.local:3000/lib", inGit) +
		gitRepository("short-name", "http://gitea:3000/lib", inGit) +
		gitRepository("directory", "file:///srv/lib", inGit) +
		gitRepository("mirrored", "https://mirrored.example.com/lib", inGit) +
		gitRepository("suspended", "https://git.example.com/a", inGit, "suspend: true") +
		gitRepository("workload-identity", "https://git.example.com/b", inGit, "provider: azure") +
		gitRepository("proxied", "https://git.example.com/c", inGit, "proxySecretRef: {name: token}") +
		gitRepository("made-later", "https://git.example.com/d", "secretRef: {name: external}")
	key := map[string][]byte{"identity": []byte("given")}
	o := Options{
		Repository:       source.Repository{URLs: []string{"https://git.example.com/fleet"}},
		BootstrapSecrets: []BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "key", Data: key}},
		Sources:          source.Options{Mirrors: source.Mirrors{{From: "https://mirrored.example.com", To: "https://mirror.example.com"}}},
	}
	same(t, "logins", loginsOf(expanded(t, files{"state/all.yaml": sources + installFlux()}, o, "state")),
		"flux-system "+own+" key given", "no-secret https://git.example.com/lib", "a-other https://other.example.com/lib token in-git")
	same(t, "without Flux", loginsOf(expanded(t, files{"state/all.yaml": sources}, o, "state")))
	o.Screen = &Screen{}
	same(t, "before a review", loginsOf(expanded(t, files{"state/all.yaml": sources + installFlux()}, o, "state")))
}

func TestLoginsOfArgoCD(t *testing.T) {
	const url = "https://git.example.com/team/fleet.git"
	secret := func(name, kind, data string) string { return secretOf("argocd", name, secretType+": "+kind, data) }
	prefix := secret("team", "repo-creds", "url: 'https://git.example.com/team', username: a, password: of-prefix")
	exact := func(more string) string { return secret("fleet", "repository", "url: '"+url+"', "+more) }
	for name, test := range map[string]struct{ secrets, want string }{
		"no Secret":           {"", "shop " + url},
		"repo-creds":          {prefix, "shop " + url + " team of-prefix"},
		"repository":          {prefix + exact("username: a, password: own"), "shop " + url + " fleet own"},
		"without credentials": {prefix + exact("type: git"), "shop " + url + " team of-prefix"},
		"of another project":  {prefix + exact("username: a, password: own, project: other"), "shop " + url + " team of-prefix"},
		"GitHub App":          {prefix + exact("githubAppPrivateKey: key"), ""},
	} {
		app := argoObject("Application", "shop", "", toShop, "source: {repoURL: '"+url+"', path: shop}")
		repo := files{"state/all.yaml": installArgo() + app + test.secrets, "shop/cm.yaml": plainCM("shop")}
		r := expanded(t, repo, Options{Repository: source.Repository{URLs: []string{url}}}, "state")
		if got := strings.Join(loginsOf(r), "; "); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}
