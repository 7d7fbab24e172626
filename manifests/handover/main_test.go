//go:build e2e

package handover

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rogpeppe/go-internal/txtar"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// plane is the control plane for all tests of this package. Each test uses its own namespace. No controller of Flux
// or Argo CD runs on it: e2e/real/gitops has those.
var plane *testenv.Plane

func TestMain(m *testing.M) {
	os.Exit(testenv.Main(m, &plane, testenv.Options{Nodes: 1}))
}

var commit = strings.Repeat("c", 40)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// planOf renders paths of testdata/repository.txtar for a namespace. replace has pairs of old and new texts.
func planOf(t *testing.T, namespace string, paths []string, replace ...string) Plan {
	t.Helper()
	archive, err := txtar.ParseFile("testdata/repository.txtar")
	must(t, err)
	files := fstest.MapFS{}
	for _, f := range archive.Files {
		text := strings.NewReplacer(replace...).Replace(string(f.Data))
		files[f.Name] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(text, "TEAM", namespace))}
	}
	snapshot := &git.Snapshot{FS: files, URL: "https://git.example.com/fleet.git", Ref: "refs/heads/main", Commit: commit}
	var options gitops.Options
	options.PathNamespaces = map[string]string{"charts/db": namespace}
	r, err := gitops.Expand(t.Context(), snapshot, paths, options)
	must(t, err)
	return Plan{Objects: r.Objects, Order: order.Options{Units: r.Units}, Rendering: r, Commit: commit}
}

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte(text))
	must(t, err)
	u := &unstructured.Unstructured{}
	must(t, u.UnmarshalJSON(encoded))
	return u
}
