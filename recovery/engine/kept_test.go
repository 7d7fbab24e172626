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

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/charttest"
	"github.com/refloat-dev/refloat/internal/gittest"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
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
	git := gittest.NewServer(t, map[string]*gittest.Repo{"own.git": n.own, "lib.git": n.lib})
	n.chart("1.0.0", "kubernetes: {{ .Capabilities.KubeVersion }}")
	n.artifact("artifact")
	n.lib.Commit(map[string]string{"a.yaml": configMap("lib") + "data:\n  value: ${value}\n"})
	n.own.Commit(map[string]string{
		"cluster/a.yaml":           "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: a}\nspec: {topology: {version: '${VERSION}'}}\n",
		"state/kustomization.yaml": fmt.Sprintf("resources: [all.yaml]\nhelmCharts: [{name: web, releaseName: a, version: 1.x, repo: %q}]\n", n.charts.Repository()),
		"state/all.yaml":           fmt.Sprintf(nightState, git.URL("lib.git"), "oci://"+n.charts.Host()+"/artifact"),
		"other/a.yaml":             configMap("other"),
	})
	n.request = RenderRequest{
		Source: v1alpha1.GitSource{URL: git.URL("own.git")}, Access: Access{Auth: source.Auth{CABundle: git.CA()}}, Record: true,
		ClusterPath: "cluster", ClusterName: "a", Namespace: "default", StatePaths: []string{"state"}, Variables: map[string]string{"VERSION": "v1.36.3"},
		BootstrapSecrets: []gitops.BootstrapSecret{
			{Kind: "Secret", Namespace: "default", Name: "values", Data: map[string][]byte{"value": []byte("a")}},
			{Kind: "Secret", Namespace: "default", Name: "lib", Data: map[string][]byte{"ca.crt": git.CA()}},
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

// render renders as if no other run were active.
func (n *night) render() *Rendered {
	n.Helper()
	n.engine.shared = newSharing()
	r, err := n.engine.Render(n.Context(), n.request)
	if err != nil {
		n.Fatal(err)
	}
	return r
}

// reused relies on each expansion having its own set of texts.
func reused(evening, morning *Rendered) bool { return evening.Confidential == morning.Confidential }

// TestRunReusesTheEvaluation also checks that the run can store a complete point, and that a replay renders it.
func TestRunReusesTheEvaluation(t *testing.T) {
	n := newNight(t)
	n.request.Confirm, n.request.Record = true, false
	first := n.render()
	n.request.Commit, n.request.Ref, n.request.Charts, n.request.Sources = first.Commit, first.Origin.Ref, first.Charts, first.Sources
	evening := n.render()
	if reused(first, evening) {
		t.Error("the evaluation compared a rendering with itself")
	}
	pinned := n.request
	n.request.Commit, n.request.Ref, n.request.Charts, n.request.Sources, n.request.Confirm, n.request.Record = "", "", nil, nil, false, true
	morning := n.render()
	if !reused(evening, morning) || len(morning.Charts) != 1 || len(morning.Sources) != 2 {
		t.Fatalf("reused: %t, with %v and %v", reused(evening, morning), morning.Charts, morning.Sources)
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
	n.engine.shared = newSharing()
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
	n.request.Charts = evening.Charts
	if n.render().Digest != evening.Digest {
		t.Error("the pin of the chart was ignored")
	}
	n.request.Charts, n.engine.shared = nil, newSharing()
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
			if n.render(); n.engine.kept.all.Len() > 0 {
				t.Error("it was kept")
			}
		})
	}
}

func TestKeptRenderingsAreLimited(t *testing.T) {
	kept := gitops.Keep(newNight(t).render().expanded)
	k, small := newKeeping(2*kept.Size()), newKeeping(kept.Size()-1)
	for _, of := range []byte{1, 2, 1, 1, 3} {
		k.put(sharedKey{of}, kept)
		small.put(sharedKey{of}, kept)
	}
	if k.get(sharedKey{1}) == nil || k.get(sharedKey{2}) != nil || k.get(sharedKey{3}) == nil || small.all.Len() > 0 {
		t.Errorf("%d and %d are kept, want the two that were used last, and none", k.all.Len(), small.all.Len())
	}
}

// TestEachFieldIsInTheKey fails for a new field of the request, until it is in the key or in the list.
func TestEachFieldIsInTheKey(t *testing.T) {
	others := []string{
		"Commit", "Ref", "Charts", "Sources", "Confirm", "Record", "Replay", // they decide how the same inputs are read
		"ClusterPath", "ClusterName", "PlannedName", "NameInGit", "Variables", "ForDrill", "Directories", // they are for the management cluster
		"BootstrapSecretNamespaces", "Drill", "SuspendGitOps", "Data", "DrillSecrets", // they are used after the expansion
	}
	seen := map[sharedKey]bool{}
	isNew := func(r RenderRequest, s source.Snapshot) bool {
		key, err := keyOfKept(r, &s, "")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { seen[key] = true }()
		return !seen[key]
	}
	isNew(RenderRequest{}, source.Snapshot{})
	for field := range reflect.TypeFor[RenderRequest]().Fields() {
		var r RenderRequest
		if slices.Contains(others, field.Name) {
			continue
		}
		if fill(t, reflect.ValueOf(&r).Elem().FieldByIndex(field.Index)); !isNew(r, source.Snapshot{}) {
			t.Errorf("%s is not in the key", field.Name)
		}
	}
	for _, s := range []source.Snapshot{{Commit: "a"}, {Ref: "a"}, {URL: "a"}, {Origin: "a"}, {Aliases: []string{"a"}}, {SignedBy: make([]source.Signature, 1)}} {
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
