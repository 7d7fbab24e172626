package engine

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// night has a plan whose workloads depend on each kind of input.
type night struct {
	*testing.T
	engine   *engine
	own, lib *gittest.Repo
	charts   *charttest.Server
	request  RenderRequest
}

const nightState = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: lib, namespace: default}
spec: {interval: 1m, url: %q, secretRef: {name: lib}, ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: lib, namespace: default}
spec: {prune: true, interval: 1h, sourceRef: {kind: GitRepository, name: lib}, postBuild: {substituteFrom: [{kind: Secret, name: values}]}}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: artifact, namespace: default}
spec: {interval: 1m, url: %q, insecure: true}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: artifact, namespace: default}
spec: {prune: true, interval: 1h, sourceRef: {kind: OCIRepository, name: artifact}}
`

func newNight(t *testing.T) *night {
	n := &night{T: t, engine: New(Options{CacheDir: t.TempDir(), AllowRemoteBases: true}).(*engine), own: gittest.NewRepo(t), lib: gittest.NewRepo(t), charts: charttest.New(t)}
	server := gittest.NewServer(t, map[string]*gittest.Repo{"own.git": n.own, "lib.git": n.lib})
	n.chart("1.0.0", "kubernetes: {{ .Capabilities.KubeVersion }}")
	n.artifact("artifact")
	n.lib.Commit(map[string]string{"a.yaml": configMap("lib") + "data:\n  value: ${value}\n"})
	n.own.Commit(map[string]string{
		"cluster/a.yaml":           "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: a}\nspec: {topology: {version: '${VERSION}'}}\n",
		"state/kustomization.yaml": fmt.Sprintf("resources: [all.yaml]\nhelmCharts: [{name: web, releaseName: a, version: 1.x, repo: %q}]\n", n.charts.Repository()),
		"state/all.yaml":           fmt.Sprintf(nightState, server.URL("lib.git"), "oci://"+n.charts.Host()+"/artifact"),
		"other/a.yaml":             configMap("other"),
	})
	n.request = RenderRequest{
		Source: v1beta1.GitSource{URL: server.URL("own.git")}, Access: Access{Auth: git.Auth{CABundle: server.CA()}}, Record: true,
		ClusterPath: "cluster", ClusterName: "a", Namespace: "default", StatePaths: []string{"state"}, Variables: map[string]string{"VERSION": "v1.36.3"},
		BootstrapSecrets: []gitops.BootstrapSecret{
			{Kind: "Secret", Namespace: "default", Name: "values", Data: map[string][]byte{"value": []byte("a")}},
			{Kind: "Secret", Namespace: "default", Name: "lib", Data: map[string][]byte{"ca.crt": server.CA()}},
		},
	}
	return n
}

func (n *night) chart(version, data string) {
	n.charts.Add(charttest.Pack(map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: web\nversion: " + version + "\n", "templates/a.yaml": configMap("web") + "data:\n  " + data + "\n",
	}))
}

func (n *night) artifact(name string) {
	data := charttest.PackFiles(map[string]string{"a.yaml": configMap(name)})
	n.charts.Put(charttest.Artifact{Name: "artifact", Tag: "latest", Layers: []charttest.Layer{{MediaType: charttest.FluxLayer, Data: data}}})
}

func (n *night) render() *Rendered {
	n.Helper()
	r, err := n.engine.Render(n.Context(), n.request)
	if err != nil {
		n.Fatal(err)
	}
	return r
}

func reused(evening, morning *Rendered) bool {
	return evening.expanded.Serial == morning.expanded.Serial
}

// TestRunReusesTheEvaluation also checks that the run can store a complete point, and that a replay renders it.
func TestRunReusesTheEvaluation(t *testing.T) {
	n := newNight(t)
	n.request.Confirm, n.request.Record = true, false
	first := n.render()
	n.request.Commit, n.request.Ref, n.request.Pins = first.Commit, first.Origin.Ref, first.Pins
	evening := n.render()
	if reused(first, evening) {
		t.Error("the evaluation compared a rendering with itself")
	}
	pinned := n.request
	n.request.Commit, n.request.Ref, n.request.Pins, n.request.Confirm, n.request.Record = "", "", nil, false, true
	morning := n.render()
	if !reused(evening, morning) || len(morning.Pins) != 3 {
		t.Fatalf("reused: %t, with %v", reused(evening, morning), morning.Pins)
	}
	if diff := cmp.Diff([]any{first.State, first.Units, first.Warnings, first.Digest}, []any{morning.State, morning.Units, morning.Warnings, morning.Digest}); diff != "" {
		t.Error(diff)
	}
	content, err := morning.Inputs(t.Context(), 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	n.request, n.request.Confirm, n.request.Replay = pinned, false, content
	if replay := n.render(); reused(morning, replay) || replay.Digest != first.Digest {
		t.Errorf("the replay was reused: %t, and has the digest %s", reused(morning, replay), replay.Digest)
	}
	maps.DeleteFunc(content.Objects, func(_ string, object []byte) bool { return strings.Contains(string(object), "helmCharts") })
	if _, err := n.engine.Render(t.Context(), n.request); err == nil {
		t.Error("a point that lacks a file was rendered")
	}
}

func TestNoRenderingIsStale(t *testing.T) {
	for name, change := range map[string]func(*night){
		"commit":             func(n *night) { n.own.Commit(map[string]string{"state/all.yaml": configMap("new")}) },
		"path":               func(n *night) { n.request.StatePaths = []string{"other"} },
		"bootstrap Secret":   func(n *night) { n.request.BootstrapSecrets[0].Data["value"] = []byte("b") },
		"Kubernetes version": func(n *night) { n.request.Variables["VERSION"] = "v1.35.0" },
		"chart":              func(n *night) { n.chart("1.1.0", "new: version") },
		"artifact":           func(n *night) { n.artifact("new") },
		"other repository":   func(n *night) { n.lib.Commit(map[string]string{"a.yaml": configMap("new")}) },
	} {
		t.Run(name, func(t *testing.T) {
			n := newNight(t)
			evening := n.render()
			change(n)
			morning := n.render()
			if morning.Digest == evening.Digest {
				t.Error("the change was missed")
			}
			if !reused(morning, n.render()) {
				t.Error("the new rendering was not kept")
			}
		})
	}
}

func TestKeptRenderingHidesNoSource(t *testing.T) {
	n := newNight(t)
	evening := n.render()
	n.chart("1.1.0", "new: version")
	n.render()
	n.request.Pins = source.Charts(evening.Pins)
	if n.render().Digest != evening.Digest {
		t.Error("the pin of the chart was ignored")
	}
	n.request.Pins = nil
	n.charts.Answer(http.StatusForbidden)
	if _, err := n.engine.Render(t.Context(), n.request); err == nil {
		t.Error("the server refuses the chart, and that is no error")
	}
}

func TestRenderingsThatAreNotKept(t *testing.T) {
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, configMap("remote")) }))
	defer files.Close()
	for name, prepare := range map[string]func(*night){
		"generated password": func(n *night) { n.chart("1.1.0", "password: x{{ randAlphaNum 20 }}") },
		"date":               func(n *night) { n.chart("1.1.0", `year: '{{ now | date "2006" }}'`) },
		"time window":        func(n *night) { n.chart("1.1.0", `holiday: '{{ eq (now | date "2006-01-02") "2000-01-01" }}'`) },
		"remote file": func(n *night) {
			n.own.Commit(map[string]string{"state/kustomization.yaml": "resources: ['" + files.URL + "/a.yaml']\n"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNight(t)
			prepare(n)
			if n.render(); n.engine.kept.Len() > 0 {
				t.Error("it was kept")
			}
		})
	}
}

// TestOnlyFilesThatWereReadCount commits changes, each on top of the last.
func TestOnlyFilesThatWereReadCount(t *testing.T) {
	const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: a, namespace: argocd}
spec:
  destination: {server: https://kubernetes.default.svc, namespace: default}
  source: {repoURL: %q, path: app, kustomize: {commonLabels: {commit: %s}}}
`
	const hook = "apiVersion: v1\nkind: ConfigMap\nmetadata: {generateName: a-, namespace: default, annotations: {argocd.argoproj.io/hook: PreSync}}\n"
	n := newNight(t)
	n.request.StatePaths = []string{"other"}
	before := n.render()
	for _, step := range []struct {
		what   string
		files  map[string]string
		reused bool
	}{
		{"a file elsewhere", map[string]string{"README": "a"}, true},
		{"a file that was read", map[string]string{"other/a.yaml": configMap("b")}, false},
		{"a file in a directory that was listed", map[string]string{"other/c.yaml": configMap("c")}, false},
		{"a file that was missing", map[string]string{".sourceignore": "c.yaml\n"}, false},
		{"an Application", map[string]string{
			"other/app.yaml": fmt.Sprintf(application, n.request.Source.URL, "none"), "app/kustomization.yaml": "resources: [a.yaml]\n", "app/a.yaml": configMap("app"),
		}, false},
		{"a file beside those of a kustomization", map[string]string{"app/README": "a"}, true},
		{"the commit as a label", map[string]string{"other/app.yaml": fmt.Sprintf(application, n.request.Source.URL, "$ARGOCD_APP_REVISION")}, false},
		{"any file with that label", map[string]string{"README": "b"}, false},
		{"a hook that is named after the commit", map[string]string{"other/app.yaml": hook}, false},
		{"any file with that hook", map[string]string{"README": "c"}, false},
	} {
		n.own.Commit(step.files)
		after := n.render()
		if reused(before, after) != step.reused || after.Commit == before.Commit {
			t.Errorf("after %s, the rendering is reused: %t", step.what, !step.reused)
		}
		before = after
	}
}

func TestEvaluationRendersUntilItIsSteady(t *testing.T) {
	for path, renderings := range map[string]int{"other": 1, "state": 2} { // only state has a template
		n, seen := newNight(t), map[uint64]bool{}
		n.request.StatePaths, n.request.Confirm = []string{path}, true
		for range 4 {
			seen[n.render().expanded.Serial] = true
		}
		if len(seen) != renderings {
			t.Errorf("%s was rendered %d times, want %d", path, len(seen), renderings)
		}
	}
}

func TestPlansShareEqualObjects(t *testing.T) {
	n := newNight(t)
	n.own.Commit(map[string]string{"copy/a.yaml": configMap("other")})
	n.request.StatePaths = []string{"other"}
	one := n.render()
	n.request.StatePaths = []string{"copy"}
	other := n.render().Pack().Unpack()
	if reused(one, other) || one.State[0].Unstructured != other.State[0].Unstructured || other.State[0].Origin.File != "copy/a.yaml" {
		t.Errorf("the plans have %p from %s and %p from %s", one.State[0].Unstructured, one.State[0].Origin, other.State[0].Unstructured, other.State[0].Origin)
	}
}

func TestLintIsRepeatedWhenItsInputsChange(t *testing.T) {
	n, now := newNight(t), time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	var plan v1beta1.RecoveryPlanSpec
	var last *lint.Report
	for _, step := range []struct {
		what   string
		change func()
		again  bool
	}{
		{"nothing", func() {}, true},
		{"an hour and another file", func() { now = now.Add(time.Hour); n.own.Commit(map[string]string{"other/a.yaml": "a"}) }, false},
		{"the date", func() { now = now.Add(24 * time.Hour) }, true},
		{"the plan", func() { plan.Cluster.CA = v1beta1.CAKeep }, true},
		{"the line of an object", func() {
			n.lib.Commit(map[string]string{"a.yaml": "\n" + configMap("lib") + "data:\n  value: ${value}\n"})
		}, true},
		{"the cluster", func() {
			n.own.Commit(map[string]string{"cluster/b.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n"})
		}, true},
	} {
		step.change()
		report, err := n.engine.Lint(n.render(), plan, now)
		if err != nil || (report != last) != step.again {
			t.Errorf("after a change of %s, lint ran again: %t (%v)", step.what, !step.again, err)
		}
		last = report
	}
}

// TestEachFieldIsInTheKey fails for a new field of the request, until it is in the key or in the list.
func TestEachFieldIsInTheKey(t *testing.T) {
	others := []string{
		"Commit", "Ref", "Pins", "Confirm", "Record", "Replay", "Since", // they decide how the same inputs are read
		"ClusterPath", "ClusterName", "PlannedName", "NameInGit", "Variables", "ForDrill", "Directories", // they are for the management cluster
		"BootstrapSecretNamespaces", "Drill", "Suspension", "Data", "DrillSecrets", // they are used after the expansion
	}
	seen := map[sharedKey]bool{}
	isNew := func(r RenderRequest, s git.Snapshot) bool {
		key, err := keyOfKept(r, &s, "")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { seen[key] = true }()
		return !seen[key]
	}
	isNew(RenderRequest{}, git.Snapshot{})
	for field := range reflect.TypeFor[RenderRequest]().Fields() {
		var r RenderRequest
		if slices.Contains(others, field.Name) {
			continue
		}
		if fill(t, reflect.ValueOf(&r).Elem().FieldByIndex(field.Index)); !isNew(r, git.Snapshot{}) {
			t.Errorf("%s is not in the key", field.Name)
		}
	}
	for _, s := range []git.Snapshot{{Ref: "a"}, {URL: "a"}, {Origin: "a"}, {Aliases: []string{"a"}}, {SignedBy: make([]git.Signature, 1)}} {
		if !isNew(RenderRequest{}, s) {
			t.Errorf("%+v is not in the key", s)
		}
	}
}

// fill makes a value differ from its zero value.
func fill(t *testing.T, v reflect.Value) {
	t.Helper()
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.String:
		v.SetString("a")
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.Zero(v.Type().Key()), reflect.Zero(v.Type().Elem()))
	case reflect.Struct:
		fill(t, v.Field(0))
	default:
		t.Fatalf("fill does not know %s", v.Type())
	}
}
