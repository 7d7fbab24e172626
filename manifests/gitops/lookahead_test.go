package gitops

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// serveTemplates serves a chart for each template, and returns the options to reach them.
func serveTemplates(t *testing.T, templates map[string]string) (*charttest.Server, Options) {
	server := charttest.New(t)
	for name, text := range templates {
		server.Add(charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nversion: 1.0.0\nname: " + name, "templates/a.yaml": text}))
	}
	return server, mirrored(server)
}

// installers return a repository in which a tool installs charts.
var installers = map[string]func(charts ...string) files{
	"Flux": func(charts ...string) files {
		text := fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "url: "+repositoryURL)
		for _, name := range charts {
			text += helmRelease(name, "chart: {spec: {chart: "+name+", sourceRef: {kind: HelmRepository, name: r}}}")
		}
		return files{"s/all.yaml": text}
	},
	"Argo CD": func(charts ...string) files {
		text := ""
		for _, name := range charts {
			text += argoObject("Application", name, "", "destination: {name: in-cluster, namespace: x}",
				fmt.Sprintf("source: {repoURL: %q, chart: %s, targetRevision: 1.0.0}", repositoryURL, name))
		}
		return files{"s/all.yaml": text}
	},
}

func TestChartsAreDownloadedTogetherAndOnce(t *testing.T) {
	for tool, installing := range installers {
		t.Run(tool, func(t *testing.T) {
			server, o := serveTemplates(t, map[string]string{"a": cm("a"), "b": cm("b"), "c": cm("c")})
			target, _ := url.Parse(server.URL())
			var downloads atomic.Int64
			all := make(chan struct{})
			barrier := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if strings.HasSuffix(r.URL.Path, ".tgz") {
					if downloads.Add(1) == 3 {
						close(all)
					}
					select {
					case <-all:
					case <-time.After(time.Minute):
						t.Errorf("%s is downloaded alone", r.URL.Path)
					}
				}
				httputil.NewSingleHostReverseProxy(target).ServeHTTP(w, r)
			}))
			defer barrier.Close()
			o.Sources.Mirrors = source.Mirrors{{From: repositoryURL, To: barrier.URL + "/charts"}}
			r := expanded(t, installing("a", "b", "c"), o, "s")
			if len(r.Pins) != 3 || downloads.Load() != 3 {
				t.Errorf("%d downloads gave %+v", downloads.Load(), r.Pins)
			}
		})
	}
}

func TestChartsAndTheKindsOfLaterCharts(t *testing.T) {
	const has = `.Capabilities.APIVersions.Has "example.com/v1"`
	for tool, installing := range installers {
		for name, c := range map[string]struct{ first, second, want string }{
			"asks for it":      {cm("always") + "{{ if " + has + " }}" + cm("a") + "{{ end }}", crd("example.com", "Widget"), "ConfigMap x/a"},
			"fails without it": {"{{ if not (" + has + `) }}{{ fail "no CRD" }}{{ end }}` + cm("a"), crd("example.com", "Widget"), "ConfigMap x/a"},
			"finds it although it would bring it": {
				"{{ if " + has + " }}" + cm("a") + "{{ else }}" + crd("example.com", "Widget") + "{{ end }}", crd("example.com", "Widget"),
				"ConfigMap x/a",
			},
			"brings it if it is missing": {
				cm("a") + "{{ if not (" + has + ") }}" + crd("example.com", "Widget") + "{{ end }}", cm("b"),
				"CustomResourceDefinition.apiextensions.k8s.io widgets.example.com",
			},
		} {
			t.Run(tool+" "+name, func(t *testing.T) {
				_, o := serveTemplates(t, map[string]string{"a": c.first, "b": c.second})
				object(t, expanded(t, installing("a", "b"), o, "s"), c.want)
			})
		}
	}
}

// TestChartThatWasOnlyDownloadedInAdvance has a release that a Kustomization replaces before its turn.
func TestChartThatWasOnlyDownloadedInAdvance(t *testing.T) {
	_, o := serveTemplates(t, map[string]string{"a": cm("a"), "old": cm("old"), "new": cm("new")})
	release := func(chart string) string {
		text := helmRelease("z", "chart: {spec: {chart: "+chart+", sourceRef: {kind: HelmRepository, name: r, namespace: flux-system}}}")
		return strings.Replace(text, "namespace: flux-system", "namespace: x", 1)
	}
	repository := installers["Flux"]("a").with(files{
		"s/z.yaml": release("old") + kustomization("k", "k") + gitRepository("flux-system", fleet),
		"k/z.yaml": release("new"),
	})
	o.Inputs = inputs.New(nil)
	expanded(t, repository, o, "s")
	if recorded, err := inputs.Collect(t.Context(), 1<<20, o.Inputs); err != nil || len(recorded.Files) != 2 {
		t.Errorf("a recovery point would have other files than the two charts: %v", err)
	}
	o.Inputs = nil
	r := expanded(t, repository, o, "s")
	if len(r.Pins) != 2 || r.Pins[1].Chart != "new" {
		t.Errorf("the pins are %+v", r.Pins)
	}
}

func TestOutputIsStoredOnlyWithoutSecrets(t *testing.T) {
	secret := []BootstrapSecret{{Kind: "Secret", Namespace: "x", Name: "key", Data: map[string][]byte{"a": []byte("b")}}}
	for name, c := range map[string]struct {
		asked, stored bool
		secrets       []BootstrapSecret
	}{"for a command": {true, true, nil}, "with a Secret": {true, false, secret}, "for a run": {false, false, nil}} {
		_, o := serveTemplates(t, map[string]string{"a": cm("a")})
		o.Sources.ChartCacheDir, o.CacheOutput, o.BootstrapSecrets = t.TempDir(), c.asked, c.secrets
		expanded(t, installers["Flux"]("a"), o, "s")
		files, _ := filepath.Glob(filepath.Join(o.Sources.ChartCacheDir, "*"))
		if stored := len(files) > 1; stored != c.stored { // one is the archive
			t.Errorf("%s: the cache has %v", name, files)
		}
	}
}

func TestInterruptedLintKeepsWhatIsRendered(t *testing.T) {
	for tool, installing := range installers {
		t.Run(tool, func(t *testing.T) {
			_, o := serveTemplates(t, map[string]string{"a": cm("a"), "b": cm("b"), "c": cm("c")})
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			var shown []string
			o.Mode = Lint
			o.Progress = func(unit string) {
				if shown = append(shown, unit); strings.HasSuffix(unit, "/b") {
					interrupt()
				}
			}
			r, err := Expand(ctx, installing("a", "b", "c").snapshot(), []string{"s"}, o)
			if err != nil {
				t.Fatal(err)
			}
			if len(shown) != 2 || !strings.HasSuffix(shown[0], "/a") {
				t.Errorf("progress showed %q, want a and b", shown)
			}
			if !slices.ContainsFunc(r.Objects, func(o manifests.Object) bool { return o.GetKind() == "ConfigMap" && o.GetName() == "a" }) {
				t.Error("the object of chart a is missing")
			}
			if !slices.ContainsFunc(r.Skipped, func(p manifests.Problem) bool {
				return p.Object.Name == "c" && strings.Contains(p.Message, string(manifests.Interrupted))
			}) {
				t.Errorf("skipped %v, want c because of the interrupt", r.Skipped)
			}
		})
	}
}
