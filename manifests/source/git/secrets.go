package git

import (
	"bytes"
	"net/url"
	"strings"

	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// The functions below read Secrets with the same keys as Flux, so that the same Secret works for
// both.

// AuthFrom reads the credentials for a repository: username and password, bearerToken, identity and
// known_hosts, and ca.crt (or caFile, as in older versions of Flux).
func AuthFrom(data map[string][]byte) Auth {
	ca := data["ca.crt"]
	if len(ca) == 0 {
		ca = data["caFile"]
	}
	return Auth{
		Username: string(data["username"]), Password: string(data["password"]), BearerToken: string(data["bearerToken"]),
		SSHIdentity: data["identity"], SSHKnownHosts: data["known_hosts"], CABundle: ca,
	}
}

// ProxyFrom returns the URL of a proxy from the address, username and password in a Secret. It
// returns false if address is not a URL.
func ProxyFrom(data map[string][]byte) (string, bool) {
	u, err := url.Parse(strings.TrimSpace(string(data["address"])))
	if err != nil || u.Scheme == "" || u.Host == "" {
		return "", false
	}
	if name := string(data["username"]); name != "" {
		u.User = url.UserPassword(name, string(data["password"]))
	}
	return u.String(), true
}

// VerifyFrom sorts the entries of a Secret into OpenPGP keys and SSH signers. The default mode
// requires a signed commit.
func VerifyFrom(mode VerifyMode, data map[string][]byte) *Verify {
	v := &Verify{Mode: mode}
	if mode == "" {
		v.Mode = VerifyCommit
	}
	for _, content := range sortedmap.All(data) {
		if bytes.Contains(content, []byte("BEGIN PGP PUBLIC KEY BLOCK")) {
			v.OpenPGPKeys = append(v.OpenPGPKeys, content)
		} else {
			v.SSHAllowedSigners = append(v.SSHAllowedSigners, content)
		}
	}
	return v
}
