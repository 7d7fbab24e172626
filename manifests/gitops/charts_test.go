package gitops

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// webChart returns a chart that checks for a kind, uses a value and generates a random value.
func webChart(version string) []byte {
	return charttest.Pack(map[string]string{
		"Chart.yaml":  "apiVersion: v2\nname: web\nversion: " + version + "\n",
		"values.yaml": "said: nothing\nadmin: {password: \"\"}\n",
		"extra.yaml":  "said: extra\n",
		"templates/cm.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }}}\n" +
			"data: {version: {{ .Chart.Version | quote }}, said: {{ .Values.said | quote }}, id: {{ randAlphaNum 20 | quote }}}\n",
		"templates/broken.yaml": "{{- if .Values.broken }}{{ fail .Values.admin.password }}{{ end }}",
		"templates/m.yaml": "{{- if .Capabilities.APIVersions.Has \"monitoring.example.com/v1/Monitor\" }}\n" +
			"apiVersion: monitoring.example.com/v1\nkind: Monitor\nmetadata: {name: web}\n{{- end }}\n",
	})
}

const repositoryURL = "https://charts.example.com/stable"

// withChart returns a repository with a release of the chart.
func withChart(spec ...string) files {
	spec = append([]string{"chart: {spec: {chart: web, version: 1.x, sourceRef: {kind: HelmRepository, name: r}}}"}, spec...)
	return files{"s/all.yaml": helmRelease("web", spec...) + fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "url: "+repositoryURL)}
}

func mirrored(server *charttest.Server) Options {
	return Options{Sources: source.Options{Mirrors: source.Mirrors{{From: "https://charts.example.com", To: "http://127.0.0.1:1/none"}, {From: repositoryURL, To: server.Repository()}}}}
}

func TestChartsComeFromMirrorsAndArePinned(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	o := mirrored(server)
	first := expanded(t, withChart(), o, "s")
	if len(first.Pins) != 1 {
		t.Fatalf("charts %+v", first.Pins)
	}
	pin := first.Pins[0]
	if pin.URL != repositoryURL || pin.Chart != "web" || pin.Requested != "1.x" || pin.Version != "1.0.0" || !strings.HasPrefix(pin.Digest, "sha256:") {
		t.Errorf("pin %+v", pin)
	}
	server.Add(webChart("1.1.0"))
	moved := expanded(t, withChart(), o, "s")
	if moved.Pins[0].Version != "1.1.0" || moved.Digest == first.Digest {
		t.Errorf("without pins: %+v", moved.Pins)
	}
	o.Sources.Pins = first.Pins
	again := expanded(t, withChart(), o, "s")
	if again.Digest != first.Digest || again.Pins[0] != pin {
		t.Errorf("with pins: %+v, digest %s, want %s", again.Pins, again.Digest, first.Digest)
	}
	o.Sources.Pins[0].Digest = "sha256:" + strings.Repeat("0", 64)
	var digest *chart.DigestError
	if _, err := Expand(context.Background(), withChart().snapshot(), []string{"s"}, o); !errors.As(err, &digest) {
		t.Errorf("a replaced chart: %v", err)
	}
}

func TestRandomValuesOfChartsAreListedAndNotInTheDigest(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	a, b := expanded(t, withChart(), mirrored(server), "s"), expanded(t, withChart(), mirrored(server), "s")
	value := func(r *Result) string {
		return fmt.Sprint(object(t, r, "ConfigMap flux-system/web").Object["data"].(map[string]any)["id"])
	}
	if value(a) == value(b) {
		t.Fatal("the chart makes the same each time: the test shows nothing")
	}
	if a.Digest != b.Digest {
		t.Error("the digest covers a value that is different each time")
	}
	warned(t, a, "/data/id gets a new value each time")
	ignored := object(t, a, "ConfigMap flux-system/web").Rules.Ignore
	if len(ignored) != 1 || len(ignored[0].Pointers) != 1 || ignored[0].Pointers[0] != "/data/id" {
		t.Errorf("ignored %+v", ignored)
	}
}

// TestFrozenReleasesRenderTheSame passes the generated values to a later expansion, even if the
// chart's files no longer exist.
func TestFrozenReleasesRenderTheSame(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	o := mirrored(server)
	first := expanded(t, withChart(), o, "s")
	if len(first.Frozen) != 1 || first.Frozen[0].Release != "web" {
		t.Fatalf("frozen %d", len(first.Frozen))
	}
	kept, err := json.Marshal(first.Frozen)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(kept, &o.Frozen); err != nil {
		t.Fatal(err)
	}
	again := expanded(t, withChart(), o, "s")
	if diff := cmp.Diff(first.Objects, again.Objects); diff != "" || first.Digest != again.Digest {
		t.Errorf("another time (-first +again):\n%s", diff)
	}
	if !slices.Equal(first.Warnings, again.Warnings) {
		t.Errorf("warnings %q, then %q", first.Warnings, again.Warnings)
	}
	if len(again.Frozen) != 1 {
		t.Error("it is not kept a second time")
	}
}

func TestChartsSeeKindsThatOtherUnitsInstall(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := withChart().with(files{"s/z.yaml": kustomization("zzz", "crds"), "crds/crd.yaml": crd("monitoring.example.com", "Monitor")})
	r := expanded(t, repo, mirrored(server), "s")
	if o := object(t, r, "Monitor.monitoring.example.com flux-system/web"); o.Origin.Unit != "HelmRelease flux-system/web" {
		t.Errorf("of %s", o.Origin.Unit)
	}
	if len(r.Units) != 3 {
		t.Errorf("units %v", plan(r))
	}
}

func TestValuesFilesReplaceTheChartsOwn(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := withChart()
	repo["s/all.yaml"] = strings.Replace(repo["s/all.yaml"], "version: 1.x,", "version: 1.x, valuesFiles: [extra.yaml],", 1)
	o := object(t, expanded(t, repo, mirrored(server), "s"), "ConfigMap flux-system/web")
	if data := o.Object["data"].(map[string]any); data["said"] != "extra" {
		t.Errorf("data %v", data)
	}
}

func TestSecretValuesAreNotQuoted(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := withChart("valuesFrom: [{kind: Secret, name: values}]", "values: {broken: true}")
	o := mirrored(server)
	o.BootstrapSecrets = []BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "values", Data: map[string][]byte{"values.yaml": []byte("admin: {password: " + canary + "}\n")}}}
	refused(t, repo, o, "s", "HelmRelease flux-system/web", "templates/broken.yaml")
}

// The drill of refloat try follows a lint that has accepted the chart, so its placeholders must not stop it.
func TestAChartThatNeedsEncryptedValuesIsSkipped(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	for _, key := range []string{"values.yaml", "settings"} {
		repo := withChart("valuesFrom: [{kind: Secret, name: values, valuesKey: "+key+"}]", "values: {broken: true}")
		repo["s/secret.yaml"] = "apiVersion: v1\nkind: Secret\nmetadata: {name: values, namespace: flux-system}\n" +
			"stringData: {" + key + ": '" + sopsText + "'}\nsops: {mac: '" + sopsText + "'}\n"
		for _, mode := range []Mode{Lint, Sandbox} {
			o := mirrored(server)
			o.Mode, o.Assume = mode, true
			r := expanded(t, repo, o, "s")
			if skipped := strings.Join(manifests.Lines(r.Skipped), "\n"); !strings.Contains(skipped, "the chart fails without them") {
				t.Errorf("key %s, mode %d: skipped %q", key, mode, skipped)
			}
		}
	}
}

func TestCredentialsInTheRepositoryAreNotSentToMirrors(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	repo := withChart()
	repo["s/all.yaml"] = strings.Replace(repo["s/all.yaml"], "url: "+repositoryURL, "url: "+repositoryURL+"\n  secretRef: {name: own}", 1)
	o := mirrored(server)
	o.BootstrapSecrets = []BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "own", Data: map[string][]byte{"username": []byte("u"), "password": []byte(canary)}}}
	expanded(t, repo, o, "s")
	for _, r := range server.Requests() {
		if r.Authorization != "" {
			t.Errorf("%s was asked with credentials", r.Path)
		}
	}
	server.RequireBasic("m", "mirror-canary")
	refused(t, repo, o, "s", "credentials")
	o.Sources.Mirrors[1].Credentials = map[string][]byte{"username": []byte("m"), "password": []byte("mirror-canary")}
	expanded(t, repo, o, "s")
}

func TestOCICharts(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	o := Options{Sources: source.Options{Mirrors: source.Mirrors{{From: "oci://registry.example.com/team", To: server.OCI()}}}}
	manifest := server.ManifestDigest("web", "1.0.0")
	server.Add(webChart("1.2.0"))
	for ref, want := range map[string]string{`{semver: ">= 1.0.0"}`: "1.2.0", "{tag: 1.0.0}": "1.0.0", `{digest: "` + manifest + `"}`: "1.0.0"} {
		repo := files{"s/all.yaml": helmRelease("web", "chartRef: {kind: OCIRepository, name: o}") +
			fluxObject("source.toolkit.fluxcd.io/v1", "OCIRepository", "o", "url: oci://registry.example.com/team/web", "ref: "+ref)}
		r := expanded(t, repo, o, "s")
		if len(r.Pins) != 1 || r.Pins[0].Version != want || r.Pins[0].URL != "oci://registry.example.com/team/web" {
			t.Errorf("%s: %+v, want %s", ref, r.Pins, want)
		}
		if !strings.HasPrefix(r.Pins[0].Revision, "sha256:") {
			t.Errorf("%s: no digest of the manifest is pinned", ref)
		}
	}
}

// A chart that needs a signature check is left to Flux, because Refloat does not check it.
func TestChartsThatHaveToBeSignedAreLeftToFlux(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	o := Options{Sources: source.Options{Mirrors: source.Mirrors{{From: "oci://registry.example.com/team", To: server.OCI()}}}}
	repository := fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "type: oci", "url: oci://registry.example.com/team")
	for name, c := range map[string]struct{ text, want string }{
		"release": {helmRelease("web", "chart: {spec: {chart: web, version: 1.0.0, sourceRef: {kind: HelmRepository, name: r}, verify: {provider: cosign}}}") + repository,
			"spec.chart.spec.verify requires a signature of chart web, which only Flux can check"},
		"chart": {helmRelease("web", "chartRef: {kind: HelmChart, name: c}") + repository +
			fluxObject("source.toolkit.fluxcd.io/v1", "HelmChart", "c", "chart: web", "version: 1.0.0", "sourceRef: {kind: HelmRepository, name: r}", "verify: {provider: notation}"),
			"spec.chartRef.verify requires a signature"},
		"artifact": {helmRelease("web", "chartRef: {kind: OCIRepository, name: o}") +
			fluxObject("source.toolkit.fluxcd.io/v1", "OCIRepository", "o", "url: oci://registry.example.com/team/web", "ref: {tag: 1.0.0}", "verify: {provider: cosign}"),
			"spec.chartRef names OCIRepository.source.toolkit.fluxcd.io flux-system/o, whose spec.verify requires a signature"},
	} {
		t.Run(name, func(t *testing.T) {
			repo := files{"s/all.yaml": c.text}
			refused(t, repo, o, "s", c.want, "the manifests do not install Flux")
			r := expanded(t, repo.with(files{"s/flux.yaml": installFlux()}), o, "s")
			if len(r.Skipped) != 1 || !strings.Contains(r.Skipped[0].Error(), c.want) || !r.Skipped[0].Unchecked() {
				t.Errorf("skipped %+v", r.Skipped)
			}
		})
	}
	signed := fluxObject("source.toolkit.fluxcd.io/v1", "HelmChart", "c", "chart: chart", "sourceRef: {kind: GitRepository, name: flux-system}", "verify: {provider: cosign}")
	expanded(t, files{"s/all.yaml": helmRelease("web", "chartRef: {kind: HelmChart, name: c}") + signed, "chart/Chart.yaml": "apiVersion: v2\nname: chart\nversion: 1.0.0\n",
		"chart/templates/c.yaml": cm("c")}, o, "s")
}

func TestTheLayerOfAnOCIChartIsChosen(t *testing.T) {
	server := charttest.New(t)
	server.Put(charttest.Artifact{Name: "team/web", Tag: "1.0.0", Layers: []charttest.Layer{
		{MediaType: "application/vnd.cncf.helm.chart.content.v1.tar+gzip", Data: webChart("1.0.0")}, {MediaType: "application/example", Data: webChart("1.5.0")}}})
	for selector, want := range map[string]string{
		"timeout: 1m": "1.0.0", "layerSelector: {mediaType: application/example, operation: copy}": "1.5.0",
		"layerSelector: {mediaType: application/vnd.cncf.helm.chart.content.v1.tar+gzip, operation: copy}": "1.0.0",
	} {
		repo := files{"s/all.yaml": helmRelease("web", "chartRef: {kind: OCIRepository, name: o}") +
			fluxObject("source.toolkit.fluxcd.io/v1", "OCIRepository", "o", "url: oci://registry.example.com/team/web", "ref: {tag: 1.0.0}", selector)}
		if r := expanded(t, repo, registryOptions(server), "s"); len(r.Pins) != 1 || r.Pins[0].Version != want {
			t.Errorf("%s gives %+v, want %s", selector, r.Pins, want)
		}
	}
	none := files{"s/all.yaml": helmRelease("web", "chartRef: {kind: OCIRepository, name: o}") +
		fluxObject("source.toolkit.fluxcd.io/v1", "OCIRepository", "o", "url: oci://registry.example.com/team/web", "ref: {tag: 1.0.0}", "layerSelector: {mediaType: a/b}")}
	refused(t, none, registryOptions(server), "s", "has no layer of type a/b")
}

func TestAStatePathMayBeAChart(t *testing.T) {
	repo := files{
		"deploy/web/Chart.yaml":        "apiVersion: v2\nname: something\nversion: 1.0.0\n",
		"deploy/web/templates/cm.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: {{ .Release.Name }}}\n",
		"plain/cm.yaml":                cm("plain"),
	}
	r := expanded(t, repo, Options{}, "plain", "./deploy/web/")
	same(t, "objects", listing(r), "ConfigMap default/web < deploy/web", "ConfigMap x/plain < plain")
	placed := expanded(t, repo, Options{PathNamespaces: map[string]string{"./deploy/web/": "shop"}}, "plain", "./deploy/web/")
	same(t, "objects of a path with a namespace", listing(placed), "Namespace shop < deploy/web", "ConfigMap shop/web < deploy/web", "ConfigMap x/plain < plain")
	if r.Digest == "" || len(r.Units) != 2 {
		t.Errorf("digest %q, units %v", r.Digest, plan(r))
	}
	repo["deploy/web/templates/cm.yaml"] = "{{ fail \"no\" }}"
	refused(t, repo, Options{}, "deploy/web", "deploy/web", "templates/cm.yaml")
}

// helm-controller 1.6.3 finds such a Secret at the installation, and does not render a recorded release again.
func TestLookupFindsTheManifests(t *testing.T) {
	const given = "apiVersion: v1\nkind: Secret\nmetadata: {name: given, namespace: shop}\nstringData: {password: from-git}\n"
	const lookup = `{{ $s := lookup "v1" "Secret" "shop" "given" }}`
	copies := func(value string) string {
		return lookup + "apiVersion: v1\nkind: Secret\nmetadata: {name: copy}\ndata: {password: {{ " + value + " }} }\n"
	}
	const orRandom = `($s.data).password | default (randAlphaNum 16 | b64enc)`
	generated := strings.Replace(given, "from-git", "{{ randAlpha 9 }}", 1)
	later := helmRelease("z", "chart: {spec: {chart: giver, sourceRef: {kind: HelmRepository, name: r}}}")
	for name, test := range map[string]struct {
		template, more string
		found, frozen  bool
	}{
		"it is in Git":               {template: copies(orRandom), more: given, found: true},
		"the chart fails without it": {template: copies(`required "no Secret" ($s.data).password`), more: given, found: true},
		"another chart has it":       {template: copies(orRandom), more: later, found: true},
		"it is missing":              {template: copies(orRandom), frozen: true},
		"it is the chart's own":      {template: copies(orRandom) + "---\n" + generated, frozen: true},
	} {
		t.Run(name, func(t *testing.T) {
			server := charttest.New(t)
			for chart, template := range map[string]string{"web": test.template, "giver": given} {
				server.Add(charttest.Pack(map[string]string{
					"Chart.yaml": "apiVersion: v2\nname: " + chart + "\nversion: 1.0.0\n", "templates/all.yaml": template,
				}))
			}
			repo := withChart()
			repo["s/more.yaml"] = test.more
			r := expanded(t, repo, mirrored(server), "s")
			at := slices.IndexFunc(r.Objects, func(o manifests.Object) bool { return o.GetName() == "copy" })
			if at < 0 {
				t.Fatal("the chart is not rendered")
			}
			if found := nested.String(r.Objects[at].Object, "data", "password") == "ZnJvbS1naXQ="; found != test.found {
				t.Errorf("the copy is %v", r.Objects[at].Object["data"])
			}
			if frozen := len(r.Frozen) > 0; frozen != test.frozen {
				t.Errorf("%d releases are frozen", len(r.Frozen))
			}
		})
	}
}

func TestLookupKeepsSecretsOutOfErrors(t *testing.T) {
	server := charttest.New(t)
	server.Add(charttest.Pack(map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
		"templates/all.yaml": `{{ with (lookup "v1" "Secret" "shop" "given").data }}` +
			`{{ fail (print "weak: " .password " " (b64dec .password)) }}{{ end }}`,
	}))
	repo := withChart()
	repo["s/more.yaml"] = "apiVersion: v1\nkind: Secret\nmetadata: {name: given, namespace: shop}\nstringData: {password: from-git}\n"
	_, err := Expand(t.Context(), repo.snapshot(), []string{"s"}, mirrored(server))
	if err == nil || !strings.Contains(err.Error(), "weak: *** ***") {
		t.Errorf("the error is %v", err)
	}
}

func TestChartPathsWithTheSameName(t *testing.T) {
	repo := files{}
	for _, name := range []string{"a", "b"} {
		repo[name+"/chart/Chart.yaml"] = "apiVersion: v2\nname: " + name + "\nversion: 1.0.0\n"
		repo[name+"/chart/templates/cm.yaml"] = cm(name)
	}
	r := expanded(t, repo, Options{}, "a/chart", "b/chart")
	if len(r.Handovers) > 0 || !strings.Contains(strings.Join(manifests.Lines(r.Warnings), "\n"), "a/chart and b/chart get no Helm release") {
		t.Errorf("%d releases, and the warnings %q", len(r.Handovers), r.Warnings)
	}
	apart := Options{PathNamespaces: map[string]string{"b/chart": "b"}}
	if r := expanded(t, repo, apart, "a/chart", "b/chart"); len(r.Handovers) != 2 {
		t.Errorf("%d releases in two namespaces", len(r.Handovers))
	}
}

// TestChartsAreNotSharedWithoutCredentials uses two repositories with the same address, one of them with
// credentials.
func TestChartsAreNotSharedWithoutCredentials(t *testing.T) {
	server := charttest.New(t)
	server.Add(webChart("1.0.0"))
	server.RequireBasic("reader", canary)
	repo := files{"s/all.yaml": helmRelease("web", "chart: {spec: {chart: web, version: 1.x, sourceRef: {kind: HelmRepository, name: r}}}") +
		fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "r", "url: "+server.Repository(), "secretRef: {name: reader}") +
		helmRelease("zzz", "chart: {spec: {chart: web, version: 1.x, sourceRef: {kind: HelmRepository, name: open}}}") +
		fluxObject("source.toolkit.fluxcd.io/v1", "HelmRepository", "open", "url: "+server.Repository())}
	o := Options{BootstrapSecrets: []BootstrapSecret{{Kind: "Secret", Namespace: "flux-system", Name: "reader", Data: map[string][]byte{"username": []byte("reader"), "password": []byte(canary)}}}}
	refused(t, repo, o, "s", "zzz", "401")
}
