package gitops

import (
	"testing"

	"github.com/refloat-dev/refloat/manifests/source"
)

func TestCredentialsBelongToAServer(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"https://git.example.com/a", "https://GIT.example.com:443/b", true},
		{"git@git.example.com:a/b.git", "ssh://git.example.com/c", true},
		{"ghcr.io/acme", "oci://ghcr.io/acme/app", true},
		{"https://git.example.com", "https://git.example.com.evil.example/a", false},
		{"https://git.example.com", "https://git.example.com@evil.example/a", false},
		{"https://git.example.com/a", "http://git.example.com/a", false},
		{"https://git.example.com/a", "https://git.example.com:8443/a", false},
		{"https://git.example.com/a", "ssh://git.example.com/a", false},
		{"https://git.example.com/a", "https://git.example.com/%zz", false},
		{"", "", false},
	} {
		if got := source.SameServer(c.a, c.b); got != c.same {
			t.Errorf("%s and %s: %v", c.a, c.b, got)
		}
	}
	r := &argoRenderer{credentials: []credential{
		{url: "https://git.example.com", prefix: true, data: map[string]string{"password": "all"}},
		{url: "https://git.example.com/team", prefix: true, data: map[string]string{"password": "team"}},
		{url: "https://git.example.com/team/own.git", data: map[string]string{"username": "u", "password": "own"}},
	}}
	for address, want := range map[string]string{
		"https://git.example.com/team/own": "own", "https://git.example.com/team/a": "team", "https://git.example.com/b": "all",
		"https://git.example.com.evil.example/b": "", "http://git.example.com/team/own": "",
	} {
		if got := r.credentialFor(address)["password"]; got != want {
			t.Errorf("%s gets the password of %q, want %q", address, got, want)
		}
	}
}
