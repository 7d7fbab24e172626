package images

import "testing"

func TestNodesMayHaveAccessToTheRegistryOfTheirCloud(t *testing.T) {
	for registry, want := range map[string]Status{
		"123456789012.dkr.ecr.eu-west-1.amazonaws.com": NotChecked, "shop.azurecr.io": NotChecked, "europe-docker.pkg.dev": NotChecked,
		"eu.gcr.io": NotChecked, "ghcr.io": NoAccess, "docker.io": NoAccess,
	} {
		if got := weighed(Result{Status: NoAccess}, question{registry: registry}, ""); got.Status != want {
			t.Errorf("%s: %s, want %s", registry, got.Status, want)
		}
	}
}

func TestDockerHubHasItsOwnAddressInSecrets(t *testing.T) {
	k := values{}.keyring(Use{}, nil)
	k.add(map[string][]byte{configKey: []byte(`{"auths":{"https://index.docker.io/v1/":{"username":"a","password":"b"}}}`)})
	if hub, other := k.lookup("docker.io/library/nginx"), k.lookup("ghcr.io/a/b"); len(hub) != 1 || len(other) != 0 {
		t.Errorf("%d credentials for Docker Hub and %d for another registry, want 1 and 0", len(hub), len(other))
	}
}
