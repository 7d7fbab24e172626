package source

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

const canary = "canary-5up3r"

func newResolver() *Resolver {
	return NewResolver(Options{}, Policy{Allow: func(string, bool, ...string) error { return nil }})
}

func serveRepository(t *testing.T) (*gittest.Server, *gittest.Repo, GitRequest) {
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{"a.yaml": "a"})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"lib.git": repo})
	return server, repo, GitRequest{URL: server.URL("lib.git"), Credentials: map[string][]byte{"ca.crt": server.CA()}}
}

func TestAnAnswerIsOnlyForItsCredentials(t *testing.T) {
	server, _, request := serveRepository(t)
	server.RequireBasic("ab", "c")
	r := newResolver()
	login := func(username, password string) error {
		request.Credentials["username"], request.Credentials["password"] = []byte(username), []byte(password)
		_, err := r.Git(t.Context(), request)
		return err
	}
	if err := login("ab", "c"); err != nil {
		t.Fatal(err)
	}
	before := len(server.Requests())
	if err := login("ab", "c"); err != nil || len(server.Requests()) != before {
		t.Errorf("the second request was sent again: %v", err)
	}
	if login("a", "bc") == nil || login("", "") == nil {
		t.Error("the repository was served to other credentials")
	}
}

func TestACanceledRequestIsMadeAgain(t *testing.T) {
	_, _, request := serveRepository(t)
	r := newResolver()
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := r.Git(canceled, request); err == nil {
		t.Fatal("a canceled request was answered")
	}
	if _, err := r.Git(t.Context(), request); err != nil {
		t.Error(err)
	}
}

func TestRepeatNoticesAChange(t *testing.T) {
	_, repo, request := serveRepository(t)
	first := newResolver()
	if _, err := first.Git(t.Context(), request); err != nil {
		t.Fatal(err)
	}
	if !newResolver().Repeat(t.Context(), first.Requests) {
		t.Error("an unchanged repository gave another answer")
	}
	repo.Commit(map[string]string{"a.yaml": "b"})
	if newResolver().Repeat(t.Context(), first.Requests) {
		t.Error("a new commit was not noticed")
	}
}

func TestSourcesAreCounted(t *testing.T) {
	_, _, request := serveRepository(t)
	registry := charttest.New(t)
	r := newResolver()
	r.repositories, r.artifacts = mostRepositories-1, mostArtifacts-1
	for i, want := range []string{"<nil>", "more than 32 other repositories or revisions in one plan"} {
		request.Submodules = i > 0
		if _, err := r.Git(t.Context(), request); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("repository %d: %v", i, err)
		}
	}
	for i, want := range []string{"has no artifact", "more than 64 artifacts in one plan"} {
		_, err := r.Layer(t.Context(), OCIReference{URL: registry.OCI(), Insecure: true, Tag: fmt.Sprint(i)})
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("artifact %d: %v", i, err)
		}
	}
}

func TestMirrorsOfRepositories(t *testing.T) {
	r := NewResolver(Options{Mirrors: Mirrors{
		{From: "https://git.example.com", To: "https://m.example.com/all"}, {From: "https://git.example.com/team/", To: "https://m.example.com/team/"},
		{From: "https://git.example.com/team/charts", To: "oci://m.example.com/charts"}, {From: "ssh://git.example.com", To: "https://m.example.com/ssh"},
	}}, Policy{})
	for address, want := range map[string]string{
		"https://git.example.com/a.git":          "https://m.example.com/all/a.git",
		"https://u:p@git.example.com/team/a.git": "https://m.example.com/team/a.git",
		"https://git.example.com/team/charts/a":  "https://m.example.com/team/charts/a",
		"https://git.example.com/teams/a":        "https://m.example.com/all/teams/a",
		"https://git.example.com.evil.example/a": "",
		"git@git.example.com:/a/b.git":           "https://m.example.com/ssh/a/b.git",
		"ssh://git@git.example.com/a/b.git":      "https://m.example.com/ssh/a/b.git",
		"ssh://git@git.example.com:2222/a/b.git": "",
	} {
		if _, got := r.mirrorOf(address); got != want {
			t.Errorf("%s: %q, want %q", address, got, want)
		}
	}
}

func TestSecretsForRepositories(t *testing.T) {
	if got, err := proxyOf(map[string][]byte{"address": []byte("https://p.example.com:8080\n"), "username": []byte("u"), "password": []byte("p@")}); err != nil || got != "https://u:p%40@p.example.com:8080" {
		t.Errorf("proxy %q, %v", got, err)
	}
	for _, address := range []string{"", "p.example.com", "/p"} {
		if _, err := proxyOf(map[string][]byte{"address": []byte(address)}); err == nil {
			t.Errorf("%q is taken for a proxy", address)
		}
	}
	if _, err := verification(&GitVerification{Mode: git.VerifyCommit, Keys: map[string][]byte{}}); err == nil {
		t.Error("signatures are asked for without a key")
	}
}

func TestMirrorsAreChecked(t *testing.T) {
	for _, m := range [][2]string{
		{"quay.io", "oci://m.example.com"}, {"oci://quay.io", "https://m.example.com"}, {"https://a.example.com", "http://m.example.com"},
		{"https://u:" + canary + "@a.example.com", "https://m.example.com"}, {"https://a.example.com", "https://u:" + canary + "@m.example.com"}, {"https://a.example.com", "file:///charts"},
		{"ssh://a.example.com", "oci://m.example.com"}, {"ssh://git@a.example.com", "https://m.example.com"}, {"https://a.example.com", "ssh://m.example.com"},
	} {
		if err := (Mirror{From: m[0], To: m[1]}).Check(); err == nil || strings.Contains(err.Error(), canary) {
			t.Errorf("%v: %v", m, err)
		}
	}
	if err := (Mirror{From: "ssh://a.example.com", To: "https://m.example.com/git"}).Check(); err != nil {
		t.Error(err)
	}
	for address, want := range map[string]string{
		"oci://quay.io/a/b": "oci://m.example.com/quay/a/b", "oci://quay.io": "oci://m.example.com/quay", "oci://quay.iox/a": "oci://quay.iox/a",
	} {
		got, err := Mirrors{{From: "oci://quay.io/", To: "oci://m.example.com/quay/"}}.Redirect(chart.Ref{Repository: address})
		if err != nil || got.Repository != want {
			t.Errorf("%s: %s, %v, want %s", address, got.Repository, err, want)
		}
	}
}
