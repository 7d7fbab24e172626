package install

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/deploy"
)

func TestAddedArgs(t *testing.T) {
	shipped := []string{"management", "controller", "--cache-dir=/cache"}
	for live, want := range map[string]string{
		"management controller --cache-dir=/cache":                                 ":",
		"management controller --cache-dir /old --require-approval":                ":--require-approval",
		"management controller --namespace=fleet --max-active-runs 3":              "fleet:--max-active-runs=3",
		"management controller -n fleet -v":                                        "fleet:--verbose",
		"management controller --max-active-runs-per-provider AWSCluster=5 -n=eu":  "eu:--max-active-runs-per-provider=AWSCluster=5",
		"management controller --cache-dir-size=1 --namespace-of-others --leader=": ":--cache-dir-size=1 --namespace-of-others --leader=",
	} {
		namespace, added := addedArgs(strings.Fields(live), shipped)
		if got := namespace + ":" + strings.Join(added, " "); got != want {
			t.Errorf("%s: %q, want %q", live, got, want)
		}
	}
}

func TestDefaultImage(t *testing.T) {
	installed := func(version, image string) *Installation {
		return &Installation{Version: version, Options: deploy.Options{Image: image}}
	}
	for _, c := range []struct {
		current        *Installation
		released, want string
	}{
		{nil, "", ""},
		{nil, "r/refloat", "r/refloat:v2"},
		{installed("v2", "m/refloat@sha256:a"), "", "m/refloat@sha256:a"},
		{installed("v1", "m/refloat:v1"), "", ""},
		{installed("v1", "m:5000/refloat:v1@sha256:a"), "r/refloat", "m:5000/refloat:v2"},
		{installed("", "m:5000/refloat"), "r/refloat", "m:5000/refloat:v2"},
	} {
		if got := defaultImage(c.current, c.released, "v2"); got != c.want {
			t.Errorf("%+v, release %q: %q, want %q", c.current, c.released, got, c.want)
		}
	}
}

func TestOlder(t *testing.T) {
	for versions, want := range map[string]bool{
		"v1.9.0 v1.10.0": true, "v1.10.0 v1.9.0": false, "v1.0.0 v1.0.0": false,
		"v1.0.0-5-g13a308c v1.0.0": false, "13a308c v1.0.0": false, "v1.0.0 ": false,
	} {
		if a, b, _ := strings.Cut(versions, " "); older(a, b) != want {
			t.Errorf("older(%q, %q) is not %v", a, b, want)
		}
	}
}

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{kind: Deployment, "+text+"}"), u); err != nil {
		t.Fatal(err)
	}
	return u
}

func TestRolledOut(t *testing.T) {
	for status, want := range map[string]bool{
		"observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2": true,
		"observedGeneration: 1, replicas: 2, updatedReplicas: 2, availableReplicas: 2": false,
		"observedGeneration: 2, replicas: 3, updatedReplicas: 2, availableReplicas: 2": false,
		"observedGeneration: 2, replicas: 2, updatedReplicas: 1, availableReplicas: 2": false,
		"observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 1": false,
	} {
		if rolledOut(object(t, "metadata: {generation: 2}, spec: {replicas: 2}, status: {"+status+"}")) != want {
			t.Errorf("%s: want %v", status, want)
		}
	}
}

func TestManagedBy(t *testing.T) {
	for metadata, want := range map[string]string{
		"labels: {app.kubernetes.io/name: refloat}":                                             "",
		"annotations: {meta.helm.sh/release-name: r}":                                           "Helm",
		"annotations: {meta.helm.sh/release-name: r}, labels: {helm.toolkit.fluxcd.io/name: r}": "Flux",
		"annotations: {argocd.argoproj.io/tracking-id: r}":                                      "Argo CD",
	} {
		if got := managedBy(object(t, "metadata: {"+metadata+"}")); got != want {
			t.Errorf("%s: %q, want %q", metadata, got, want)
		}
	}
}

func TestDowngrade(t *testing.T) {
	live := object(t, "metadata: {annotations: {refloat.dev/version: v1.1.0}}")
	definition := &unstructured.Unstructured{Object: map[string]any{"kind": kindDefinition}}
	for _, allowed := range []bool{false, true} {
		err := complete(definition, live, Request{Installation: Installation{Version: "v1.0.0"}, AllowDowngrade: allowed})
		if (err == nil) != allowed {
			t.Errorf("allowed: %v; error: %v", allowed, err)
		}
	}
}
