package manifests

import (
	"encoding/base64"
	"encoding/json"
	"strings"
)

// RegistryLogin is the entry for one address in a .dockerconfigjson.
type RegistryLogin struct{ Username, Password, Auth string }

// RegistryLogins returns the entries of a .dockerconfigjson by address, and whether the file is valid. The field auth
// overrides username and password, as in the kubelet and in Docker.
func RegistryLogins(config []byte) (map[string]RegistryLogin, bool) {
	var parsed struct{ Auths map[string]RegistryLogin }
	valid := json.Unmarshal(config, &parsed) == nil // the error could quote a password
	for address, login := range parsed.Auths {
		pair, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(login.Auth, "= \n"))
		if err == nil && len(pair) > 0 {
			login.Username, login.Password, _ = strings.Cut(string(pair), ":")
			parsed.Auths[address] = login
		}
	}
	return parsed.Auths, valid
}
