package lint_test

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
)

func object(apiVersion, kind, namespace, name string, rest map[string]any) manifests.Object {
	content := map[string]any{"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"name": name}}
	if namespace != "" {
		content["metadata"].(map[string]any)["namespace"] = namespace
	}
	for k, v := range rest {
		content[k] = v
	}
	return manifests.Object{Unstructured: &unstructured.Unstructured{Object: content}, Origin: manifests.Origin{File: name + ".yaml", Line: 1}}
}

// ids returns the rule and object of each finding.
func ids(t *testing.T, in lint.Input) []string {
	t.Helper()
	report, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, f := range report.Findings {
		out = append(out, string(f.Severity)+" "+f.Rule+" "+f.Object.String())
		complete(t, f)
	}
	return out
}

func same(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got\n\t%s\nwant\n\t%s", strings.Join(got, "\n\t"), strings.Join(want, "\n\t"))
	}
}

func TestSizes(t *testing.T) {
	big := func(n int) map[string]any {
		return map[string]any{"data": map[string]any{"text": strings.Repeat("x", n)}}
	}
	same(t, ids(t, lint.Input{Objects: []manifests.Object{
		object("v1", "ConfigMap", "default", "fits", big(300<<10)),
		object("v1", "ConfigMap", "default", "too-much-in-all", big(1600<<10)),
	}}), "error object-too-large ConfigMap default/too-much-in-all")
	// Only Argo CD uses client-side apply, and only by default.
	deployed := object("v1", "ConfigMap", "default", "fits", big(300<<10))
	deployed.Rules = &manifests.Rules{Manager: argocd.Manager, ClientSide: true}
	in := lint.Input{Objects: []manifests.Object{deployed}}
	same(t, ids(t, in), "warning last-applied-too-large ConfigMap default/fits")
	deployed.Rules.ClientSide = false
	same(t, ids(t, in))
}

func TestUnrenderedObjectsWeakenFindings(t *testing.T) {
	release := object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "default", "a", nil)
	widget := object("example.org/v1", "Widget", "default", "w", nil)
	definition := object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "x", map[string]any{"spec": map[string]any{
		"group": "helm.toolkit.fluxcd.io", "scope": "Namespaced", "names": map[string]any{"kind": "HelmRelease", "plural": "helmreleases"},
		"versions": []any{map[string]any{"name": "v2", "served": true, "storage": true}},
	}})
	controller := object("apps/v1", "Deployment", "default", "b", map[string]any{"spec": map[string]any{
		"selector": map[string]any{"matchLabels": map[string]any{"a": "b"}},
		"template": map[string]any{"metadata": map[string]any{"labels": map[string]any{"a": "b"}}, "spec": map[string]any{
			"containers": []any{map[string]any{"name": "a", "image": "ghcr.io/fluxcd/helm-controller:v1.6.0"}},
		}},
	}})
	in := lint.Input{Objects: []manifests.Object{release, widget, definition, controller}}
	same(t, ids(t, in), "warning missing-definition Widget.example.org default/w")
	in.Units = []manifests.Unit{{Name: "HelmRelease default/a", Definition: release.ID()}}
	same(t, ids(t, in), "error missing-definition Widget.example.org default/w")
}

// Of several charts that were not rendered, a finding names only one that has the name of the project.
func TestFindingsNameOnlyALikelySource(t *testing.T) {
	for group, want := range map[string]string{
		"acme.cert-manager.io": "may come from HelmRelease.helm.toolkit.fluxcd.io default/cert-manager,",
		"example.org":          "may come from one of the charts",
	} {
		first, second := object(group+"/v1", "Widget", "default", "a", nil), object(group+"/v1", "Widget", "default", "b", nil)
		second.Origin.Unit = "other"
		report, err := lint.Run(lint.Input{Objects: []manifests.Object{first, second,
			object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "default", "app", nil),
			object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "default", "cert-manager", nil),
		}})
		if err != nil {
			t.Fatal(err)
		}
		found := slices.DeleteFunc(report.Findings, func(f lint.Finding) bool { return f.Object.Kind != "Widget" })
		if len(found) != 1 || !strings.Contains(found[0].Message, want) || strings.Contains(found[0].Why, "by hand") {
			t.Errorf("%s: %+v", group, found)
		}
	}
}

func TestTheFixOfAnUnreadSourceFitsTheReason(t *testing.T) {
	for reason, want := range map[manifests.Obstacle]string{
		manifests.Offline:           "without --offline",
		manifests.Unsupported:       "another tool",
		manifests.NoBootstrapSecret: "missing object",
		"":                          "--mirror",
	} {
		report, err := lint.Run(lint.Input{Unread: []manifests.Problem{{Rule: manifests.NotChecked, Message: "not read", Err: reason}}})
		if err != nil || len(report.Findings) != 1 || !strings.Contains(report.Findings[0].Fix, want) {
			t.Errorf("%s: %+v, %v", reason, report, err)
		}
	}
}

func TestReleases(t *testing.T) {
	for _, text := range []string{"1.36", "v1.34", "1.30.4", ""} {
		if _, err := lint.Run(lint.Input{Release: text}); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
	for _, text := range []string{"2.1", "latest", "1.", "1.2", "1.36.1.1"} {
		if _, err := lint.Run(lint.Input{Release: text}); err == nil {
			t.Errorf("%q was taken for a release", text)
		}
	}
}

// The report does not depend on the order of the input, and the fingerprint of a finding does
// not change when its object moves.
func TestReportsDoNotDependOnSequenceOrPlace(t *testing.T) {
	in := rendered(t, filepath.Join(corpus, "flux-without-definitions", "repo"), lint.Input{})
	first, err := lint.Run(in)
	if err != nil || len(first.Findings) == 0 {
		t.Fatal(err, first)
	}
	slices.Reverse(in.Objects)
	second, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(first, second) {
		t.Errorf("reversed objects give another report:\n%+v\n%+v", first, second)
	}
	for i := range in.Objects {
		in.Objects[i].Origin = manifests.Origin{File: "moved.yaml", Line: 1000 + i}
	}
	moved, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	prints := func(r *lint.Report) (all []string) {
		for _, f := range r.Findings {
			all = append(all, f.Fingerprint)
		}
		slices.Sort(all)
		return all
	}
	if a, b := prints(first), prints(moved); !slices.Equal(a, b) || len(slices.Compact(a)) != len(first.Findings) {
		t.Errorf("fingerprints changed or repeat: %v and %v", a, b)
	}
}

// The parts of the example have no findings when they are read alone.
func TestExampleRepository(t *testing.T) {
	same(t, ids(t, renderedPath(t, "../../../examples/shop", "infrastructure")))
	same(t, ids(t, renderedPath(t, "../../../examples/shop", "clusters/prod")))
}

// The guide has exactly one row for each rule.
func TestGuideListsEveryRule(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/reference/lint.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := 0
	for line := range strings.Lines(string(guide)) {
		if strings.HasPrefix(line, "| `") {
			rows++
		}
	}
	for _, r := range lint.Rules() {
		cells := []string{"`" + r.ID + "`", string(r.Severity), r.Title, r.Why, r.Basis, r.Fix}
		if row := "| " + strings.Join(cells, " | ") + " |\n"; !strings.Contains(string(guide), row) {
			t.Errorf("docs/reference/lint.md lacks\n%s", row)
		}
	}
	if rows != len(lint.Rules()) {
		t.Errorf("docs/reference/lint.md has %d rows, and there are %d rules", rows, len(lint.Rules()))
	}
}
