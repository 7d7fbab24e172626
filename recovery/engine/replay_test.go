package engine

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
	"github.com/refloat-dev/refloat/e2e/support/gittest"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
)

func configMap(name string) string {
	return fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, namespace: default}\n", name)
}

// TestReplayNeedsNoServer renders a commit that reads every kind of source, and then again without
// any server or cache.
func TestReplayNeedsNoServer(t *testing.T) {
	charts := charttest.New(t)
	for _, name := range []string{"for-workloads", "for-cluster"} {
		charts.Add(charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nname: " + name + "\nversion: 1.2.3\n", "templates/a.yaml": configMap(name)}))
	}
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, configMap("remote-file")) }))
	t.Cleanup(files.Close)
	own := gittest.NewRepo(t)
	git := gittest.NewServer(t, map[string]*gittest.Repo{"own.git": own})
	own.Commit(map[string]string{"base/kustomization.yaml": "resources: [a.yaml]\n", "base/a.yaml": configMap("other-commit")})
	own.Git("branch", "other")
	helmCharts := func(name string) string {
		return fmt.Sprintf("helmCharts: [{name: %s, releaseName: a, version: 1.x, repo: %q}]\n", name, charts.Repository())
	}
	own.Commit(map[string]string{
		"cluster/kustomization.yaml": helmCharts("for-cluster"),
		"state/kustomization.yaml":   helmCharts("for-workloads") + fmt.Sprintf("resources: [%q, %q]\n", files.URL+"/a.yaml", git.URL("own.git")+"//base?ref=other"),
	})
	request := RenderRequest{
		Source: v1beta1.GitSource{URL: git.URL("own.git")}, ClusterPath: "cluster", ClusterName: "a", Namespace: "default", StatePaths: []string{"state"}, Record: true,
	}
	request.Access.Auth.CABundle = git.CA()
	render := func() (*Rendered, error) { return New(Options{AllowRemoteBases: true}).Render(t.Context(), request) }
	first, err := render()
	if err != nil || len(first.State) != 3 {
		t.Fatalf("got %+v, %v", first, err)
	}
	if request.Replay, err = first.Inputs(t.Context(), 1<<20); err != nil {
		t.Fatal(err)
	}
	if _, err := first.Inputs(t.Context(), 100); err == nil {
		t.Error("the inputs have no limit")
	}
	charts.Close()
	files.Close()
	git.Instead(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { t.Errorf("the replay requested %s", r.URL) }))

	request.Commit, request.Ref, request.Pins = first.Commit, first.Origin.Ref, first.Pins
	second, err := render()
	if err != nil || second.RebuildDigest != first.RebuildDigest || second.Author != first.Author || first.Author == "" {
		t.Fatalf("got %+v, %v; want %+v", second, err, first)
	}
	if again, err := second.Inputs(t.Context(), 1<<20); err != nil || len(again.Files) != 3 || len(again.Objects) != len(request.Replay.Objects) {
		t.Errorf("the replay recorded %+v: %v", again, err)
	}
	request.Commit = strings.Repeat("1", 40)
	if _, err := render(); err == nil || !strings.Contains(err.Error(), request.Commit+" is not in the recovery point") {
		t.Errorf("another commit gave %v", err)
	}
}

// TestReplayKnowsItsBranchAndWhatWasAbsent has an Application for the branch of the plan, and one for a
// revision that might be a tag and is not.
func TestReplayKnowsItsBranchAndWhatWasAbsent(t *testing.T) {
	own := gittest.NewRepo(t)
	git := gittest.NewServer(t, map[string]*gittest.Repo{"own.git": own})
	files := map[string]string{"cluster/a.yaml": configMap("cluster")}
	for _, revision := range []string{"main", "develop"} {
		files[revision+"/a.yaml"] = configMap(revision)
		files["state/"+revision+".yaml"] = fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  source: {repoURL: %q, targetRevision: %[1]s, path: %[1]s}
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  syncPolicy: {automated: {}}
`, revision, git.URL("own.git"))
	}
	own.Commit(files)
	request := RenderRequest{
		Source: v1beta1.GitSource{URL: git.URL("own.git"), Ref: v1beta1.GitRef{Branch: "main"}}, ClusterPath: "cluster", ClusterName: "a", Namespace: "default", StatePaths: []string{"state"}, Record: true,
	}
	request.Access.Auth.CABundle = git.CA()
	first, err := New(Options{}).Render(t.Context(), request)
	if err != nil {
		t.Fatal(err)
	}
	if request.Replay, err = first.Inputs(t.Context(), 1<<20); err != nil || len(request.Replay.Files) != 1 {
		t.Fatalf("got %+v, %v; want one absence", request.Replay, err)
	}
	request.Commit, request.Ref = first.Commit, first.Origin.Ref
	if second, err := New(Options{}).Render(t.Context(), request); err != nil || second.Digest != first.Digest {
		t.Errorf("got %+v, %v; want %+v", second, err, first)
	}
}

// TestReplaySkipsTheSame renders as refloat demo does, without a chart and another repository. The replay must
// give the same cluster, although the chart server answers by then.
func TestReplaySkipsTheSame(t *testing.T) {
	for name, options := range map[string]Options{"partial": {Partial: true}, "offline": {Partial: true, Offline: true}} {
		t.Run(name, func(t *testing.T) {
			charts, gone := charttest.New(t), charttest.New(t)
			charts.Add(charttest.Pack(map[string]string{"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.2.3\n", "templates/a.yaml": configMap("web")}))
			charts.Answer(http.StatusServiceUnavailable)
			gone.Close()
			application := func(name, source string) string {
				return fmt.Sprintf(`{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: argocd}, spec: {
  project: default, source: %s, destination: {server: "https://kubernetes.default.svc", namespace: default}, syncPolicy: {automated: {}}}}`, name, source)
			}
			own := gittest.NewRepo(t)
			git := gittest.NewServer(t, map[string]*gittest.Repo{"own.git": own})
			own.Commit(map[string]string{
				"cluster/a.yaml":   configMap("cluster"),
				"state/a.yaml":     configMap("kept"),
				"state/chart.yaml": application("chart", fmt.Sprintf("{repoURL: %q, chart: web, targetRevision: 1.x}", charts.Repository())),
				"state/other.yaml": application("other", fmt.Sprintf("{repoURL: %q, path: a, targetRevision: HEAD}", gone.URL()+"/other.git")),
			})
			request := RenderRequest{
				Source: v1beta1.GitSource{URL: git.URL("own.git")}, ClusterPath: "cluster", ClusterName: "a", Namespace: "default", StatePaths: []string{"state"}, Record: true,
			}
			request.Access.Auth.CABundle = git.CA()
			first, err := New(options).Render(t.Context(), request)
			if err != nil || len(first.expanded.Skipped) != 2 {
				t.Fatalf("got %+v, %v; want two skipped Applications", first, err)
			}
			if request.Replay, err = first.Inputs(t.Context(), 1<<20); err != nil {
				t.Fatal(err)
			}
			charts.Answer(0)
			request.Commit, request.Ref = first.Commit, first.Origin.Ref
			second, err := New(options).Render(t.Context(), request)
			if err != nil || second.RebuildDigest != first.RebuildDigest || !slices.Equal(second.Warnings, first.Warnings) {
				t.Errorf("got %+v, %v; want %+v", second, err, first)
			}
		})
	}
}
