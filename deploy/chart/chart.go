// Package chart builds the Helm chart. Its templates read the manifests of package deploy, which Files adds to the chart.
// Only the objects around the web page are in a template, because they have no form without values.
package chart

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/deploy"
)

//go:embed all:files
var files embed.FS

// Files returns the files of the chart by their paths. The version has the form v1.2.3, and is the
// default tag of the image in the repository.
func Files(version, repository string) (map[string][]byte, error) {
	chart, err := manifests()
	if err != nil {
		return nil, err
	}
	err = fs.WalkDir(files, "files", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			chart[strings.TrimPrefix(name, "files/")], err = files.ReadFile(name)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read the embedded chart: %w", err)
	}
	chart["Chart.yaml"] = fmt.Appendf(chart["Chart.yaml"], "version: %q\nappVersion: %q\n", strings.TrimPrefix(version, "v"), version)
	chart["values.yaml"] = bytes.Replace(chart["values.yaml"], []byte(`repository: ""`), fmt.Appendf(nil, "repository: %q", repository), 1)
	return chart, nil
}

// manifests returns a file for each part, and for each object that values change as a whole.
func manifests() (map[string][]byte, error) {
	parts, err := deploy.Parts()
	if err != nil {
		return nil, err
	}
	own := map[string]deploy.Part{"Deployment": "deployment", "PersistentVolumeClaim": "store", "PodDisruptionBudget": "budget"}
	// Helm creates the namespace of a release itself, and never deletes it.
	parts[deploy.PartController] = slices.DeleteFunc(parts[deploy.PartController], func(u *unstructured.Unstructured) bool {
		part, moved := own[u.GetKind()]
		if moved {
			parts[part] = append(parts[part], u)
		}
		return moved || u.GetKind() == "Namespace"
	})
	// Helm deletes roles concurrently, and Kubernetes can then create an aggregated one again, without the marks
	// of the release. That would block helm uninstall --wait and the next installation. Without bindings, they allow nothing.
	aggregated := slices.DeleteFunc(slices.Clone(parts[deploy.PartController]), func(u *unstructured.Unstructured) bool {
		return u.Object["aggregationRule"] == nil
	})
	for _, u := range slices.Concat(parts[deploy.PartAPI], parts["store"], aggregated) {
		// Without this, helm uninstall would delete all plans, runs, reports and recovery points.
		if err := unstructured.SetNestedField(u.Object, "keep", "metadata", "annotations", "helm.sh/resource-policy"); err != nil {
			return nil, err
		}
	}
	out := map[string][]byte{}
	for part, objects := range parts {
		if out["manifests/"+string(part)+".yaml"], err = deploy.YAML(objects); err != nil {
			return nil, err
		}
	}
	return out, nil
}
