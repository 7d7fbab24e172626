package crds

import (
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// TestCredentialsIn checks that a password is found in every form of URL, and that the user name of
// an ssh URL is allowed.
func TestCredentialsIn(t *testing.T) {
	for url, holds := range map[string]bool{
		"https://bot:hunter2@git.example.com/fleet.git": true, "https://token@git.example.com/fleet.git": true,
		"ssh://git:hunter2@git.example.com/fleet.git": true, "bot:hunter2@git.example.com:fleet.git": true,
		"oci://bot:hunter2@registry.example.com/charts": true,
		"ssh://git@git.example.com/fleet.git":           false, "git@git.example.com:team/fleet.git": false,
		"https://git.example.com/fleet.git": false, "oci://registry.example.com:5000/charts": false, "/srv/git/fleet": false,
	} {
		err := checkValues("spec", map[string]any{"mirrors": []any{map[string]any{"url": url}}}, apiextensionsv1.JSONSchemaProps{})
		if (err != nil) != holds || holds && !strings.HasPrefix(err.Error(), "spec.mirrors[0].url ") {
			t.Errorf("%s: %v", url, err)
		}
	}
}
