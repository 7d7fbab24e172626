package git

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// TestLocalServersAreRejected checks that the address of a repository cannot lead to a server on this
// machine, with any protocol, unless an administrator allows it.
func TestLocalServersAreRejected(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("it was asked") }))
	t.Cleanup(server.Close)
	_, port, _ := strings.Cut(strings.TrimPrefix(server.URL, "http://"), ":")
	fetchFails(t, Options{URL: server.URL + "/r.git"}, httpclient.AllowEnv)
	fetchFails(t, Options{URL: "http://localhost:" + port + "/r.git"}, httpclient.AllowEnv)
	auth := Auth{Password: "x", SSHKnownHosts: []byte("[127.0.0.1]:" + port + " ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB0XfPzLAcCy0JQmK6oZrAkDFXeIh7X0zOOUzGWr0Bl0\n")}
	fetchFails(t, Options{URL: "ssh://git@127.0.0.1:" + port + "/r.git", Auth: auth}, httpclient.AllowEnv)
}

func TestTheOriginOfACloneHasNoCredentials(t *testing.T) {
	r := newRepo(t)
	r.commit(map[string]string{"a": "b"})
	r.git("remote", "add", "origin", "https://user:secret@git.example.com/fleet.git")
	if got := fetchOK(t, Options{URL: r.dir}).Origin; got != "https://git.example.com/fleet.git" {
		t.Errorf("the origin is %q", got)
	}
}
