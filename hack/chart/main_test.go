package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

func TestChartUsesTheImageOfItsVersion(t *testing.T) {
	path, err := write("v1.2.3", "example.com/refloat", t.TempDir())
	if err != nil || filepath.Base(path) != "refloat-1.2.3.tgz" {
		t.Fatalf("wrote %q: %v", path, err)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	chart, err := chart.FromArchive(data, chart.Limits{})
	if err != nil {
		t.Fatal(err)
	}
	rendered, err := new(helm.Engine).Render(t.Context(), helm.Request{Chart: chart, ReleaseName: "refloat", Namespace: "refloat-system", KubeVersion: "v1.36.3"})
	if err != nil {
		t.Fatal(err)
	}
	if objects, err := json.Marshal(rendered.Objects); err != nil || !strings.Contains(string(objects), "example.com/refloat:v1.2.3") {
		t.Errorf("the chart does not use the image: %v", err)
	}
}

func TestVersions(t *testing.T) {
	for version, valid := range map[string]bool{
		"v1.2.3": true, "v1.2.3-rc.1": true, "v0.1.0-5-g13a308c-dirty": true, "": false, "13a308c": false, "1.2.3": false, "v1.2": false, "v1.2.3+a": false,
	} {
		if _, err := write(version, "example.com/refloat", t.TempDir()); (err == nil) != valid {
			t.Errorf("%q: %v", version, err)
		}
	}
}
