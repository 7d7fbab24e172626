package gitops

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// repoServer returns an Argo CD of one release that renders helmCharts.
func repoServer(release string) string {
	return settings("kustomize.buildOptions: --enable-helm") + "\n---\napiVersion: apps/v1\nkind: Deployment\n" +
		"metadata: {name: argocd-repo-server, namespace: argocd}\nspec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},\n" +
		"  spec: {containers: [{name: a, image: 'example.com/argoproj/argocd:" + release + "'}]}}}\n"
}

func TestNullForASubchartFollowsTheHelmOfArgoCD(t *testing.T) {
	repo := files{
		"s/app.yaml":    application("a", "a") + application("argo", "argo"),
		"a/Chart.yaml":  "apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies: [{name: sub, version: 1.0.0}]\n",
		"a/values.yaml": "own: null\nsub: {pod: {user: null}}\n", "a/templates/a.yaml": plainCM(`own-{{ hasKey .Values "own" }}`),
		"a/charts/sub/Chart.yaml": "apiVersion: v2\nname: sub\nversion: 1.0.0\n", "a/charts/sub/values.yaml": "pod: {user: 472}\n",
		"a/charts/sub/templates/a.yaml": plainCM(`user-{{ hasKey .Values.pod "user" }}`),
	}
	for release, follows := range map[string]string{"v3.4.2": "3.4.2 with Helm 3", "v3.5.0-rc1": "3.5.0 with Helm 4", "latest": "3.6.7 with Helm 4"} {
		r, old := expanded(t, repo.with(files{"argo/a.yaml": repoServer(release)}), Options{}, "s"), release == "v3.4.2"
		same(t, "follows", r.Follows, "Argo CD "+follows)
		object(t, r, fmt.Sprint("ConfigMap shop/own-", old))
		object(t, r, fmt.Sprint("ConfigMap shop/user-", !old))
		if strings.Contains(fmt.Sprint(r.Warnings), "a/values.yaml: null has no effect on sub.pod.user") == old {
			t.Errorf("%s warns %q", release, r.Warnings)
		}
	}
}

func TestRenderingFollowsTheReleaseOfArgoCD(t *testing.T) {
	repo := files{
		"s/app.yaml":           application("a", "a") + application("b", "a/charts/c, helm: {valueFiles: [one.yaml, two.yaml, one.yaml]}"),
		"a/kustomization.yaml": "namespace: prod\nresources: [db.yaml]\nhelmCharts: [{name: c}]\nlabels: [{pairs: {team: a}, includeTemplates: true}]\n",
		"a/db.yaml": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec: {selector: {matchLabels: {team: a}},\n" +
			"  template: {spec: {containers: [{name: a, image: a}]}}, volumeClaimTemplates: [{metadata: {name: a}}]}\n",
		"a/charts/c/Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "a/charts/c/one.yaml": "name: one", "a/charts/c/two.yaml": "name: two",
		"a/charts/c/templates/a.yaml": plainCM("{{ .Values.name | default .Release.Namespace }}"),
	}
	for release, want := range map[string]struct {
		chart, file   string
		claims, label bool
	}{
		"v2.14.1": {"prod/default", "one", true, true}, "v3.3.0": {"shop/prod", "one", true, false}, "v3.4.18": {"shop/prod", "two", false, false},
		"v3.5.11": {"shop/prod", "two", true, false}, "v3.6.0": {"shop/prod", "two", false, false},
	} {
		r := expanded(t, repo.with(files{"s/argo.yaml": repoServer(release)}), Options{}, "s")
		object(t, r, "ConfigMap "+want.chart)
		object(t, r, "ConfigMap shop/"+want.file)
		db := object(t, r, "StatefulSet.apps prod/db")
		claims, _, _ := unstructured.NestedSlice(db.Object, "spec", "volumeClaimTemplates")
		if strings.Contains(fmt.Sprint(claims), "team") != want.claims || (db.GetLabels()["app.kubernetes.io/instance"] == "a") != want.label {
			t.Errorf("%s renders %v", release, db.Object)
		}
	}
}
