package retired

import (
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
)

func TestTheBuiltinTableIsWellFormed(t *testing.T) {
	table, err := parse(embedded)
	if err != nil {
		t.Fatal(err)
	}
	if table.Checked().IsZero() {
		t.Error("the table has no date")
	}
	seen := map[string]bool{}
	for _, r := range table.rows {
		id := string(r.Kind) + " " + r.key + " " + strings.Join(r.Only, ",")
		if seen[id] {
			t.Errorf("%s is in the table twice", id)
		}
		seen[id] = true
		if problem := problemOf(r); problem != "" {
			t.Errorf("%s: %s", id, problem)
		}
		if len(r.Sources) == 0 && r.Status != Served || len(slices.Compact(slices.Sorted(slices.Values(r.Sources)))) != len(r.Sources) {
			t.Errorf("%s needs sources, each once", id)
		}
		for _, source := range r.Sources {
			if u, err := url.Parse(source); err != nil || u.Scheme != "https" || u.Host == "" {
				t.Errorf("%s: the source %q is not an https URL", id, source)
			}
		}
		if r.Status != Announced && r.Date().After(table.Checked()) {
			t.Errorf("%s is dated after the table; use the status announced, or renew the table's date", id)
		}
		if strings.HasSuffix(r.Reason, ".") || strings.HasSuffix(r.Replacement, ".") {
			t.Errorf("%s: the reason and the replacement are parts of sentences and have no period", id)
		}
	}
}

func problemOf(r Row) string {
	for _, pattern := range r.Only {
		if _, err := path.Match(pattern, ""); err != nil || pattern == "" {
			return "invalid name in the column only"
		}
	}
	host, rest, _ := strings.Cut(r.key, "/")
	switch {
	case !slices.Contains([]Kind{Image, HelmRepo, OCIChart, API}, r.Kind):
		return "unknown kind"
	case !slices.Contains([]Status{Gone, Partial, Announced, Frozen, Moved, Login, Served}, r.Status):
		return "unknown status"
	case r.Date().IsZero() && (r.Since != "" || r.Status == Announced):
		return "write the column since as YYYY-MM-DD, YYYY-MM or YYYY"
	case r.Reason == "":
		return "the column reason is required"
	case !hasRegistry(host + "/"):
		return "the pattern must start with a host, such as docker.io/library/nginx"
	case strings.ContainsAny(strings.TrimSuffix(r.Pattern, "*"), "*@ "):
		return "the pattern cannot contain spaces or @, and * only at its end"
	case r.Kind == HelmRepo && IsOCI(r.Pattern):
		return "the pattern must start with https://; use the kind oci-chart for a registry"
	case r.Kind != HelmRepo && strings.Contains(rest, ":"):
		return "put the tag in the column only"
	}
	return ""
}

func describe(r Row, ok bool) string {
	if !ok {
		return ""
	}
	return r.Pattern + " " + string(r.Status)
}

func TestImage(t *testing.T) {
	const digest = "@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
	for want, names := range map[string][]string{
		"docker.io/bitnami/ gone": {
			"bitnami/redis:7", "docker.io/bitnami/redis:7", "index.docker.io/bitnami/redis:7", "registry-1.docker.io/bitnami/redis:7",
			"Docker.IO:443/bitnami/redis:7", "bitnami/minideb-extras:1",
		},
		"docker.io/bitnami/ partial":       {"bitnami/kubectl", "bitnami/kubectl:latest", "bitnami/redis" + digest, "bitnami/redis:7" + digest},
		"docker.io/bitnamilegacy/ frozen":  {"bitnamilegacy/redis:7.2.4-debian-12-r9"},
		"docker.io/bitnamilegacy/ partial": {"bitnamilegacy/redis:6.2.6-debian-10-r0"},
		"gcr.io/k8s-staging-* partial":     {"gcr.io/k8s-staging-sig-storage/nfsplugin:v4"},
		"": {
			"", ":", "@", "minio", "minio:1", "docker.io/minio", "nginx:1", "quay.io/minio/minio:1", "miniocommunity/mc:1", "kubernetesui/dashboard:v2",
			"bitnami/sealed-secrets-controller:0.38.4", "bitnami/sealed-secrets-controller", "bitnami/minideb:bookworm",
			"registry.example.com/docker.io/bitnami/redis:7", "localhost/bitnami/redis:7", "registry:5000/bitnami/redis:7",
			"mirror.gcr.io/bitnami/redis:7", "k8s.gcr.io.example.com/pause:3", "gcr.io/kubebuilder-tools/x:1", "ghcr.io/onedr0p/exportarr:v2",
			"gcr.io/google-samples/gb-frontend:v5", "godaddy/kubernetes-external-secrets-ui:1", "docker.io/bitnamicharts/redis:1",
		},
	} {
		for _, name := range names {
			if got := describe(Builtin().Image(name)); got != want {
				t.Errorf("%q: got %q, want %q", name, got, want)
			}
		}
	}
}

func TestURL(t *testing.T) {
	for _, c := range []struct{ address, name, want string }{
		{"https://kubernetes.github.io/dashboard/", "", "https://kubernetes.github.io/dashboard gone"},
		{"HTTP://user:secret@Kubernetes.GitHub.io:80/dashboard/index.yaml?x", "", "https://kubernetes.github.io/dashboard gone"},
		{"https://kubernetes.github.io/dashboard-next", "", ""},
		{"https://kubernetes-retired.github.io/dashboard", "", ""},
		{"https://helm.min.io.example.com", "", ""},
		{"https://helm.min.io@example.com", "", ""},
		{"https://proxy.example.com/helm.min.io", "", ""},
		{"https://grafana.github.io/helm-charts", "loki", "https://grafana.github.io/helm-charts frozen"},
		{"https://grafana.github.io/helm-charts", "pyroscope", ""},
		{"oci://registry-1.docker.io/bitnamicharts", "redis", "docker.io/bitnamicharts/ frozen"},
		{"registry-1.docker.io/bitnamicharts/redis:20.0.0", "", "docker.io/bitnamicharts/ frozen"},
		{"registry-1.docker.io", "bitnamicharts/redis", "docker.io/bitnamicharts/ frozen"},
		{"oci://gcr.io/istio-release/charts", "base", "gcr.io/istio-release/ announced"},
	} {
		if got := describe(Builtin().URL(c.address, c.name)); got != c.want {
			t.Errorf("%s %s: got %q, want %q", c.address, c.name, got, c.want)
		}
	}
}
