package chart

import "testing"

// TestRegistryCredentialsMatchThePath uses several teams on one registry host.
func TestRegistryCredentialsMatchThePath(t *testing.T) {
	const config = `{"auths": {"ghcr.io/team-a": {"username": "a"}, "ghcr.io/team-b": {"username": "b"}, "https://quay.io/v2/": {"username": "quay"},
		"quay.io/team": {"username": "team"}, "harbor.example.com/only": {"username": "only"}, "https://index.docker.io/v1/": {"username": "docker"}}}`
	for address, want := range map[string]string{
		"oci://ghcr.io/team-a/charts":        "a",
		"oci://ghcr.io/team-b":               "b",
		"oci://ghcr.io/team-abc/charts":      "",
		"oci://ghcr.io/other":                "",
		"oci://quay.io/other":                "quay",
		"oci://quay.io/team/charts":          "team",
		"oci://harbor.example.com/elsewhere": "only",
		"oci://docker.io/library":            "docker",
		"oci://example.com/ghcr.io/team-a":   "",
	} {
		for range 10 { // the order of a map is random
			auth, err := AuthFrom(address, map[string][]byte{".dockerconfigjson": []byte(config)}, nil)
			if err != nil || auth.Username != want {
				t.Fatalf("%s: %q, %v, want %q", address, auth.Username, err, want)
			}
		}
	}
}
