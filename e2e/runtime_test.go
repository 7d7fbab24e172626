package e2e

import (
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// runTimeRepository has the files of the script that tests the same cases without a cluster.
func runTimeRepository(t *testing.T) (*repository, map[string]string) {
	script, err := txtar.ParseFile("../cmd/refloat/testdata/script/runtime.txtar")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range script.Files {
		files[f.Name] = string(f.Data)
	}
	return newRepository(t, files), files
}

// TestUnitThatIsLeftToFlux plays Flux by hand. It also shows refloat diff.
func TestUnitThatIsLeftToFlux(t *testing.T) {
	parallel(t)
	const name = "delegated"
	repo, files := runTimeRepository(t)
	assertVerified(t, parseReport(t, box.must(t, "rebuild", "-f", repo.plan(t, name, "", "late/entry", "flux"), "--confirm", name, "-o", "json").stdout))

	c, err := client.New(workload(t, name), client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	byFlux := sourcesOf(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: tunnel, namespace: default,
  labels: {kustomize.toolkit.fluxcd.io/name: tunnel, kustomize.toolkit.fluxcd.io/namespace: default}}}`, "")[0].Object
	if err := c.Create(t.Context(), byFlux); err != nil {
		t.Fatal(err)
	}
	definition := sourcesOf(t, "{apiVersion: "+fluxAPI+", kind: Kustomization, metadata: {name: tunnel, namespace: default}}", "")[0].Object
	for code, ready := range []string{"True", "False"} {
		status := `{"status":{"conditions":[{"type":"Ready","status":"` + ready + `"}]}}`
		if err := c.Status().Patch(t.Context(), definition, client.RawPatch(types.MergePatchType, []byte(status))); err != nil {
			t.Fatal(err)
		}
		box.run(t, "verify", name).says(t, code, "managed by Kustomization")
	}

	box.run(t, "diff", name).says(t, 0, "0 to add, 0 to change, 0 to remove")
	repo.commit(t, map[string]string{
		"late/web/a.yaml":   strings.Replace(files["late/web/a.yaml"], "name: web", "name: shop", 1),
		"late/entry/a.yaml": strings.Replace(files["late/entry/a.yaml"], ", dependsOn: [{name: tunnel}]", "", 1),
	})
	box.run(t, "diff", name).says(t, 1, "+ ConfigMap default/shop", "- ConfigMap default/web", "spec.dependsOn")
	if err := managementClient(t).Delete(t.Context(), managed(t, clusterAPI, "Cluster", name)); err != nil {
		t.Fatal(err)
	}
}

func TestDrillWithoutKarpenterAndBackups(t *testing.T) {
	parallel(t)
	const name = "poolless"
	repo, _ := runTimeRepository(t)
	box.run(t, "rebuild", "-f", repo.plan(t, name, "", "nodes", "restore"), "--confirm", name).says(t, 1, "can never become ready")
	assertNoClusters(t, name)
	box.must(t, "drill", name)
}
