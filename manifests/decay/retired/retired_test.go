package retired

import (
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestTheBuiltinTableIsWellFormed(t *testing.T) {
	table, err := Parse(embedded)
	if err != nil {
		t.Fatal(err)
	}
	if table.Checked().IsZero() {
		t.Error("the table has no date")
	}
	seen := map[string]bool{}
	for _, r := range table.Rows() {
		id := string(r.Kind) + " " + r.key + " " + strings.Join(r.Only, ",")
		if seen[id] {
			t.Errorf("%s is in the table twice", id)
		}
		seen[id] = true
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
			"Docker.IO:443/bitnami/redis:7", "bitnami/redis" + digest, "bitnami/redis:7" + digest, "bitnami/minideb-extras:1",
		},
		"docker.io/bitnami/ partial":       {"bitnami/kubectl", "bitnami/kubectl:latest", "bitnami/kubectl:latest" + digest},
		"docker.io/bitnamilegacy/ frozen":  {"bitnamilegacy/redis:7.2.4-debian-12-r9"},
		"docker.io/bitnamilegacy/ partial": {"bitnamilegacy/redis:6.2.6-debian-10-r0"},
		"gcr.io/k8s-staging-* gone":        {"gcr.io/k8s-staging-sig-storage/nfsplugin:v4"},
		"gcr.io/k8s-staging-* partial":     {"gcr.io/k8s-staging-sig-storage/nfsplugin:canary"},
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
		{"https://packages.cloud.google.com/apt", "kubernetes-xenial", "https://packages.cloud.google.com/apt gone"},
		{"https://packages.cloud.google.com/apt", "cloud-sdk", ""},
		{"oci://registry-1.docker.io/bitnamicharts", "redis", "docker.io/bitnamicharts/ frozen"},
		{"registry-1.docker.io/bitnamicharts/redis:20.0.0", "", "docker.io/bitnamicharts/ frozen"},
		{"registry-1.docker.io", "bitnamicharts/redis", "docker.io/bitnamicharts/ frozen"},
		{"oci://gcr.io/istio-release/charts", "base", "gcr.io/istio-release/ announced"},
		{"https://raw.githubusercontent.com/a/b/main/c.yaml", "", ""},
	} {
		if got := describe(Builtin().URL(c.address, c.name)); got != c.want {
			t.Errorf("%s %s: got %q, want %q", c.address, c.name, got, c.want)
		}
	}
}

func TestAUsersFileAddsAndReplacesRows(t *testing.T) {
	file := filepath.Join(t.TempDir(), "rows.tsv")
	rows := "image\told.example.com/\t-\tgone\t2026-01\twe closed it\tnew.example.com/\t-\r\nimage\tdocker.io/bitnami\t-\tserved\t-\twe pay for it\t-\t-\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	table, err := Load(file)
	if err != nil {
		t.Fatal(err)
	}
	later := table.Checked().AddDate(0, 6, 1)
	r, _ := table.Image("old.example.com/web:1")
	if got, want := r.Summary()+". "+r.Advice(), "old.example.com/ has been gone since 2026-01: we closed it. Use new.example.com/."; got != want || r.Stale(later) {
		t.Errorf("got %q (stale: %v), want %q", got, r.Stale(later), want)
	}
	for _, name := range []string{"bitnami/redis:7", "bitnami/redis"} {
		if r, ok := table.Image(name); ok {
			t.Errorf("the exception does not apply to %s: %s", name, r.Summary())
		}
	}
	if r, _ := table.Image("minio/mc:1"); !r.Stale(later) || r.Stale(later.Add(-48*time.Hour)) {
		t.Error("a built-in row must become stale after six months")
	}
}

func TestParseRejectsBadRows(t *testing.T) {
	for row, want := range map[string]string{
		"image a.io/ - gone":                  "expected 8 columns",
		"picture a.io/ - gone - why - -":      "unknown kind",
		"image a.io/ - lost - why - -":        "unknown status",
		"image a.io/ - gone May why - -":      "column since",
		"image a.io/ - announced - why - -":   "column since",
		"image a.io/ - gone - - - -":          "reason is required",
		"image a.io/ [ gone - why - -":        "column only",
		"image bitnami/ - gone - why - -":     "start with a host",
		"image - - gone - why - -":            "start with a host",
		"image a.io/*/b - gone - why - -":     "only at its end",
		"image a.io/b:1 - gone - why - -":     "put the tag",
		"helm-repo oci://a.io - gone - x - -": "oci-chart",
	} {
		_, err := Parse("# comment\n" + strings.ReplaceAll(row, " ", "\t"))
		if err == nil || !strings.HasPrefix(err.Error(), "line 2: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", row, err, want)
		}
	}
}
