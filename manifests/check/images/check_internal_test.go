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

func TestDockerHubGetsNoRequestThatCountsAsAPull(t *testing.T) {
	for image, want := range map[string]string{"nginx": "HEAD", "index.docker.io/a/b": "HEAD", "registry-1.docker.io/a/b": "HEAD", "ghcr.io/a/b": "GET"} {
		if got := (Query{}).locate(Use{Image: image}, keyring{}).origin.method(); got != want {
			t.Errorf("%s: %s, want %s", image, got, want)
		}
	}
}

func TestADaemonSetForOtherNodesIsDispensable(t *testing.T) {
	linux, windows := Platform{OS: "linux", Architecture: "amd64"}, Platform{OS: "windows", Architecture: "amd64"}
	for _, c := range []struct {
		kind, os string
		nodes    []Platform
		want     bool
	}{
		{"DaemonSet", "windows", []Platform{linux}, true}, {"DaemonSet", "windows", nil, true}, {"DaemonSet", "windows", []Platform{linux, windows}, false},
		{"DaemonSet", "linux", nil, false}, {"Deployment", "windows", []Platform{linux}, false},
	} {
		w := wanted{pod: map[string]any{"os": map[string]any{"name": c.os}}}
		w.Object.Kind = c.kind
		if w.place(c.nodes); (w.Dispensable != "") != c.want {
			t.Errorf("%+v: %q", c, w.Dispensable)
		}
	}
}
