package repository_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/repository"
)

const (
	settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}}"
	release  = `
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: default}
spec: {url: "https://charts.example.org"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: default}
spec: {chart: {spec: {chart: shop, sourceRef: {kind: HelmRepository, name: charts}}}}
`
)

func filesOf(texts map[string]string) fstest.MapFS {
	files := fstest.MapFS{}
	for name, text := range texts {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return files
}

func TestProblemsAreInTheResult(t *testing.T) {
	for name, c := range map[string]struct {
		files    map[string]string
		severity manifests.Severity
		says     string
	}{
		"invalid YAML":    {map[string]string{"a.yaml": settings, "b.yaml": "kind: [\n"}, manifests.Error, "b.yaml"},
		"a skipped chart": {map[string]string{"a.yaml": release}, manifests.Warning, "not fetched offline"},
	} {
		t.Run(name, func(t *testing.T) {
			result, err := repository.Render(t.Context(), filesOf(c.files), nil, repository.Options{Offline: true})
			if err != nil {
				t.Fatal(err)
			}
			got := result.Problems
			if len(got) != 1 || got[0].Severity != c.severity || !strings.Contains(got[0].Error(), c.says) {
				t.Errorf("got %#v, want one %s with %q", got, c.severity, c.says)
			}
		})
	}
}

// The templates run in a copy of this test, which imports nothing else of Refloat.
func TestChartSeesTheVersion(t *testing.T) {
	files := filesOf(map[string]string{
		"Chart.yaml":       "{apiVersion: v2, name: shop, version: 1.0.0}",
		"templates/a.yaml": `{apiVersion: v1, kind: Namespace, metadata: {name: "minor-{{ .Capabilities.KubeVersion.Minor }}"}}`,
	})
	result, err := repository.Render(t.Context(), files, nil, repository.Options{KubernetesVersion: "v1.34.2"})
	if err != nil {
		t.Fatal(err)
	}
	if len(result.Objects) != 1 || result.Objects[0].GetName() != "minor-34" {
		t.Errorf("got %v and %v, want Namespace minor-34", result.Objects, result.Problems)
	}
}

func TestErrors(t *testing.T) {
	files := filesOf(map[string]string{"a.yaml": settings})
	if result, err := repository.Render(t.Context(), files, []string{"absent"}, repository.Options{}); err == nil {
		t.Errorf("a missing path gives %+v", result)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := repository.Render(ctx, files, nil, repository.Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the error of the context", err)
	}
}
