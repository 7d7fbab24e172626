//go:build real

package stories

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/testenv/fluxpeer"
)

// runTimeRepository has the files of the script that tests the same cases without a cluster.
func runTimeRepository(t *testing.T) (*repository, map[string]string) {
	script, err := txtar.ParseFile("../../cmd/refloat/testdata/script/runtime.txtar")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range script.Files {
		files[f.Name] = string(f.Data)
	}
	return newRepository(t, files), files
}

// TestUnitThatIsLeftToFlux runs Flux's kustomize-controller on the new cluster. It also shows refloat verify --latest.
func TestUnitThatIsLeftToFlux(t *testing.T) {
	flux, err := fluxpeer.Build(t.Context(), "../support/testenv/fluxpeer/controller") // before other tests need the processors
	if err != nil {
		t.Fatal(err)
	}
	parallel(t)
	const name = "delegated"
	repo, files := runTimeRepository(t)
	assertVerified(t, parseReport(t, box.must(t, "rebuild", "-f", repo.plan(t, name, "", "late/entry", "flux"), "--confirm", name, "-o", "json").stdout))

	box.run(t, "verify", name, "--latest").says(t, 0, "0 to add, 0 to change, 0 to remove")
	repo.commit(t, map[string]string{
		"late/web/a.yaml":   strings.Replace(files["late/web/a.yaml"], "name: web", "name: shop", 1),
		"late/entry/a.yaml": strings.Replace(files["late/entry/a.yaml"], ", dependsOn: [{name: tunnel}]", "", 1),
	})
	box.run(t, "verify", name, "--latest").says(t, 1, "+ ConfigMap default/shop", "- ConfigMap default/web", "spec.dependsOn")
	repo.commit(t, files)

	c, err := client.NewWithWatch(workload(t, name), client.Options{})
	check(t, err)
	check(t, flux.Install(t.Context(), c))
	artifact, stop, err := fluxpeer.ServeArtifact(t.Context(), files)
	check(t, err)
	defer stop()
	source := sourcesOf(t, "{apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system, namespace: flux-system}}", "")
	check(t, fluxpeer.CreateSource(t.Context(), c, source[0].Object, artifact))
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	check(t, os.WriteFile(kubeconfig, workloadKubeconfig(t, name), 0o600))
	check(t, flux.Run(t.Context(), kubeconfig, func(context.Context) error {
		secretComesLate(t, c, name)
		return nil
	}))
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

// secretComesLate plays External Secrets. The verification must follow the result of Flux.
func secretComesLate(t *testing.T, c client.Client, name string) {
	awaitFlux := func(unit, status string) {
		u := sourcesOf(t, "{apiVersion: "+fluxAPI+", kind: Kustomization, metadata: {name: "+unit+", namespace: default}}", "")[0].Object
		request := `{"metadata":{"annotations":{"reconcile.fluxcd.io/requestedAt":"` + status + `"}}}`
		check(t, c.Patch(t.Context(), u, client.RawPatch(types.MergePatchType, []byte(request))))
		eventually(t, "Flux to report "+status, func(ctx context.Context) (bool, error) {
			err := c.Get(ctx, client.ObjectKeyFromObject(u), u)
			return strings.Contains(fieldOf(u, "status.conditions"), "status:"+status+" type:Ready"), err
		})
	}
	// The test installed Flux, so that is extra. While Flux retries, its status is briefly unknown.
	awaitVerify := func(code int, text string) {
		eventually(t, "verify to say "+text, func(context.Context) (bool, error) {
			r := box.run(t, "verify", name, "--allow-extra")
			return r.code == code && strings.Contains(r.stdout, text), nil
		})
	}
	awaitFlux("tunnel", "False")
	awaitVerify(1, "unhealthy     Kustomization.kustomize.toolkit.fluxcd.io default/tunnel")

	secret := sourcesOf(t, `{apiVersion: v1, kind: Secret, metadata: {name: ids, namespace: default}, stringData: {ID: "42"}}`, "")
	check(t, c.Create(t.Context(), secret[0].Object))
	awaitFlux("tunnel", "True")
	awaitFlux("web", "True")
	awaitVerify(0, "managed by Kustomization")
	applied := &corev1.ConfigMap{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "tunnel"}, applied); err != nil || applied.Data["id"] != "id-42" {
		t.Errorf("Flux applied %v: %v", applied.Data, err)
	}
}

// TestRebuildFromFlux rebuilds a cluster from Flux entry points. Flux itself is not in the
// repository, so its objects are read but not applied.
func TestRebuildFromFlux(t *testing.T) {
	parallel(t)
	rebuildFromFlux(t, ownFleet(t))
}
