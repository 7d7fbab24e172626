package render

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// reference renders a directory on disk with unmodified kustomize.
func reference(t *testing.T, dir string) string {
	t.Helper()
	options := krusty.MakeDefaultOptions()
	options.LoadRestrictions = types.LoadRestrictionsNone
	built, err := krusty.MakeKustomizer(options).Run(filesys.MakeFsOnDisk(), dir)
	if err != nil {
		t.Fatal(err)
	}
	var objects []manifests.Object
	for _, r := range built.Resources() {
		text, err := r.MarshalJSON()
		if err != nil {
			t.Fatal(err)
		}
		u := &unstructured.Unstructured{}
		if err := utiljson.Unmarshal(text, &u.Object); err != nil {
			t.Fatal(err)
		}
		o := manifests.Object{Unstructured: u}
		normalize(&o, "")
		objects = append(objects, o)
	}
	objects, err = (&renderer{}).deduplicate(objects)
	if err != nil {
		t.Fatal(err)
	}
	sum, err := Digest(objects)
	if err != nil {
		t.Fatal(err)
	}
	return sum
}

// The origins, the jail and the checks must not change the result.
func TestSameAsKustomize(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{
		"base/kustomization.yaml": "resources: [a.yaml, d.yaml]\nlabels: [{pairs: {app: x}, includeSelectors: true}]\n",
		"base/a.yaml":             cm("a") + "data: {yes: no, n: '012', port: 0o17}\n",
		"base/d.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d, annotations: {}}\nspec:\n  template:\n    metadata: {creationTimestamp: null}\n" +
			"    spec:\n      containers: [{name: c, image: img, envFrom: [{configMapRef: {name: gen}}]}]\n",
		"extra/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nresources: [b.yaml]\n" +
			"patches: [{target: {kind: Deployment}, patch: '- {op: add, path: /spec/paused, value: true}'}]\n",
		"extra/b.yaml": cm("b"),
		"kustomization.yaml": "resources: [base]\ncomponents: [extra]\nnamePrefix: p-\nnamespace: other\nimages: [{name: img, newTag: v2}]\n" +
			"configMapGenerator: [{name: gen, files: [f=base/a.yaml], literals: [a=b]}]\nreplicas: [{name: d, count: 3}]\n",
	} {
		writeTestFile(t, filepath.Join(dir, name), content)
	}
	snap, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	res, err := Render(context.Background(), snap, nil, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if want := reference(t, dir); res.Digest != want {
		t.Errorf("digest %s, kustomize itself gives %s", res.Digest, want)
	}
}

func writeTestFile(t *testing.T, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

// renderRepository renders a path of a repository. Each object must have its file and, unless it is generated,
// its line. A kustomization must give what kustomize itself gives. It returns the number of objects.
func renderRepository(t *testing.T, dir, path string) int {
	t.Helper()
	snap, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	res, err := Render(t.Context(), snap, []string{path}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if len(res.Objects) == 0 {
		t.Errorf("%s has no objects", path)
	}
	for _, o := range res.Objects {
		generated := filepath.Base(o.Origin.File) == "kustomization.yaml"
		if o.Origin.File == "" || o.Origin.Line == 0 && !generated {
			t.Errorf("%s comes from %q", o.ID(), o.Origin)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, path, "kustomization.yaml")); err == nil {
		if want := reference(t, filepath.Join(dir, path)); res.Digest != want {
			t.Errorf("%s: digest %s, kustomize itself gives %s", path, res.Digest, want)
		}
	}
	return len(res.Objects)
}

func TestExampleRepository(t *testing.T) {
	for _, path := range []string{"infrastructure", "apps/dev", "apps/prod", "clusters/prod"} {
		renderRepository(t, "../../examples/shop", path)
	}
}
