//go:build cases

package try_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

// chart is an entry of testdata/charts.yaml.
type chart struct {
	Project   string          `json:"project"`
	Namespace string          `json:"namespace"`
	Needs     []string        `json:"needs"`
	Values    json.RawMessage `json:"values"`
}

// corpus serves the archives of the charts.
type corpus struct {
	*charttest.Server
	charts map[string]chart
	// cache replaces the user's cache directory, so that no chart stays there.
	cache string
}

func serveCorpus(t *testing.T) corpus {
	t.Helper()
	c := corpus{Server: charttest.New(t), cache: t.TempDir()}
	if err := yaml.UnmarshalStrict(read(t, "testdata/charts.yaml"), &c.charts); err != nil {
		t.Fatal(err)
	}
	for name, chart := range c.charts {
		archives, _ := filepath.Glob(filepath.Join(casetest.Published(t, "charts"), name+"-[v0-9]*.tgz"))
		if len(archives) == 0 {
			t.Fatalf("CASES has no archive of the chart %s: package it from %s", name, chart.Project)
		}
		c.Add(read(t, archives[0]))
	}
	return c
}

// TestRealChartsHaveNoError installs each chart alone, and then all together, with Flux and with Argo CD.
func TestRealChartsHaveNoError(t *testing.T) {
	c := serveCorpus(t)
	names := slices.Sorted(maps.Keys(c.charts))
	for tool, install := range map[string]func([]string) string{"flux": c.withFlux, "argocd": c.withArgoCD} {
		lint := func(t *testing.T, names []string) {
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, "charts.yaml"), []byte(install(names)), 0o600); err != nil {
				t.Fatal(err)
			}
			c.mustTry(t, dir, "--lint-only")
		}
		for _, name := range names {
			t.Run(tool+"/"+name, func(t *testing.T) { lint(t, append(slices.Clone(c.charts[name].Needs), name)) })
		}
		t.Run(tool+"/together", func(t *testing.T) { lint(t, names) })
	}
}

// TestRealChartsOfFluxExample drills both clusters of Flux's example with the charts that it names.
func TestRealChartsOfFluxExample(t *testing.T) {
	c := serveCorpus(t)
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(casetest.Published(t, "flux-example"))); err != nil {
		t.Fatal(err)
	}
	c.linkPrograms(t)
	said := c.mustTry(t, dir,
		"--mirror", "https://stefanprodan.github.io/podinfo="+c.Repository(),
		"--mirror", "oci://quay.io/jetstack/charts="+c.OCI(),
		"--mirror", "oci://docker.io/envoyproxy="+c.OCI())
	if n := bytes.Count(said, []byte("✔ Drill")); n != 2 || !bytes.Contains(said, []byte("Would come up: yes\n")) {
		t.Errorf("%d clusters were drilled:\n%s", n, said)
	}
}

// TestRealChartsOfArgoCDExamples drills Argo CD's example applications from their root chart. The chart's own values
// cannot give a yes: they also list examples that need plugins or Argo Rollouts, and some that are broken on purpose.
func TestRealChartsOfArgoCDExamples(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(casetest.Published(t, "argocd-examples"))); err != nil {
		t.Fatal(err)
	}
	values := []byte("applications:\n  - {name: helm-guestbook, destination: {namespace: helm}, tool: {helm: {releaseName: guestbook}}}\n")
	for _, name := range []string{
		"guestbook", "helm-hooks", "jsonnet-guestbook", "jsonnet-guestbook-tla",
		"kustomize-guestbook", "pre-post-sync", "sock-shop", "sync-waves",
	} {
		values = fmt.Appendf(values, "  - {name: %[1]s, destination: {namespace: %[1]s}}\n", name)
	}
	if err := os.WriteFile(filepath.Join(dir, "chosen.yaml"), values, 0o600); err != nil {
		t.Fatal(err)
	}
	c := corpus{cache: t.TempDir()}
	c.linkPrograms(t)
	said := c.mustTry(t, dir, "--values", "chosen.yaml")
	if !bytes.Contains(said, []byte("Would come up: yes")) {
		t.Errorf("the examples would not come up:\n%s", said)
	}
}

// linkPrograms lets a drill use the control plane that make has put into the user's cache.
func (c corpus) linkPrograms(t *testing.T) {
	t.Helper()
	users, err := os.UserCacheDir()
	err = errors.Join(err,
		os.Mkdir(filepath.Join(c.cache, "refloat"), 0o700),
		os.Symlink(filepath.Join(users, "refloat", "assets"), filepath.Join(c.cache, "refloat", "assets")))
	if err != nil {
		t.Fatal(err)
	}
}

const helmRepository = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: default}
spec: {interval: 1h, url: %q}
`

const helmRelease = `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: %[1]s, namespace: default}
spec:
  interval: 1h
  releaseName: %[1]s
  targetNamespace: %[2]s
  install: {createNamespace: true}
  chart: {spec: {chart: %[1]s, version: ">=0.0.0-0", sourceRef: {kind: HelmRepository, name: charts}}}
  values: %[3]s
  dependsOn:
`

func (c corpus) withFlux(names []string) string {
	text := fmt.Appendf(nil, helmRepository, c.Repository())
	for _, name := range names {
		text = fmt.Appendf(text, helmRelease, name, c.namespaceOf(name), c.valuesOf(name))
		for _, needed := range c.charts[name].Needs {
			text = fmt.Appendf(text, "    - name: %s\n", needed)
		}
	}
	return string(text)
}

const application = `---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: %[2]s}
  source: {repoURL: %[4]q, chart: %[1]s, targetRevision: ">=0.0.0-0", helm: {valuesObject: %[3]s}}
  syncPolicy: {automated: {}, syncOptions: [CreateNamespace=true, ServerSideApply=true]}
`

func (c corpus) withArgoCD(names []string) string {
	var text []byte
	for _, name := range names {
		text = fmt.Appendf(text, application, name, c.namespaceOf(name), c.valuesOf(name), c.Repository())
	}
	return string(text)
}

func (c corpus) namespaceOf(name string) string {
	return cmp.Or(c.charts[name].Namespace, name)
}

func (c corpus) valuesOf(name string) string {
	if values := c.charts[name].Values; values != nil {
		return string(values)
	}
	return "{}"
}

// mustTry runs refloat try and demands exit code 0, which also says that each chart was rendered.
func (c corpus) mustTry(t *testing.T, args ...string) []byte {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "../bin/refloat", slices.Concat([]string{"try", "--report-dir", t.TempDir()}, args)...)
	cmd.Env = append(os.Environ(), "REFLOAT_OFFLINE=", "XDG_CACHE_HOME="+c.cache, httpclient.AllowEnv+"=127.0.0.1/32")
	said, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("%s: %v\n%s", cmd, err, said)
	}
	return said
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return content
}
