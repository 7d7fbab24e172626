package lint_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

const pitfallObject = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n  namespace: default\n"

var pitfalls = []struct {
	rule  string
	at    string
	files map[string]string
}{
	{manifests.MetadataDropped, "app/a.yaml:1", map[string]string{"app/a.yaml": pitfallObject + "  labels: {version: '${V}'}"}},
	{manifests.DoubleDollar, "app/a.yaml:1", map[string]string{"app/a.yaml": pitfallObject + "data: {run: kill $$}"}},
	{manifests.UnquotedNumber, "app/kustomization.yaml:2", map[string]string{"app/kustomization.yaml": "resources: [a.yaml]\nimages: [{name: a, newTag: 1.30}]"}},
	{manifests.IgnoreListReplaced, "app/.sops.yaml", map[string]string{".sourceignore": "*.md", "app/.sops.yaml": "creation_rules: []"}},
	{manifests.FluxWillFail, "app/values.yaml", map[string]string{"app/values.yaml": "replicas: 1"}},
	{manifests.ComponentNamespace, "app/c/kustomization.yaml:2", map[string]string{
		"app/kustomization.yaml":   "{namespace: web, resources: [a.yaml], components: [c]}",
		"app/c/kustomization.yaml": "kind: Component\nreplacements: [{source: {name: a, fieldPath: metadata.namespace}, targets: [{select: {name: a}}]}]",
	}},
	{"", "", map[string]string{"app/a.yaml": pitfallObject + "data: {run: 'echo $${A} $$B $$$$'}", "app/.sops.yaml": "creation_rules: []"}},
}

func TestPitfalls(t *testing.T) {
	for _, c := range pitfalls {
		files := fstest.MapFS{"app/a.yaml": {Data: []byte(pitfallObject)}, "s/k.yaml": {Data: []byte(`apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: app, namespace: flux-system}
spec: {path: app, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substitute: {V: "2"}}}`)}}
		for name, content := range c.files {
			files[name] = &fstest.MapFile{Data: []byte(content)}
		}
		result, err := gitops.Expand(t.Context(), &git.Snapshot{FS: files}, []string{"s"}, gitops.Options{})
		if err != nil {
			t.Fatal(c.rule, err)
		}
		faults, _ := lint.Pitfalls(result.Warnings, false)
		report, _ := lint.Run(lint.Input{Faults: faults})
		found := slices.ContainsFunc(report.Findings, func(f lint.Finding) bool { return f.Rule == c.rule && f.Origin.String() == c.at })
		if !found && (c.rule != "" || len(faults) > 0) {
			t.Errorf("want %q at %s, got %q", c.rule, c.at, result.Warnings)
		}
	}
}
