//go:build e2e

package stories

import (
	"context"
	"path/filepath"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestKillController kills the controller during a provision, a wave and a teardown. The next
// controller must complete the run, and do each write and each deletion once.
func TestKillController(t *testing.T) {
	const name = "survivor"
	files := map[string]string{"cluster/cluster.yaml": pausedCluster, "state/items.yaml": aNamespace + configMaps(100, 90)}
	files["state/deployment.yaml"] = `apiVersion: apps/v1
kind: Deployment
metadata: {name: last, namespace: fine, annotations: {config.kubernetes.io/depends-on: /namespaces/fine/ConfigMap/item-099}}
spec:
  selector: {matchLabels: {app: last}}
  template:
    metadata: {labels: {app: last}}
    spec: {containers: [{name: main, image: registry.example.com/last:1}]}
`
	repo := newRepository(t, files)
	plan := repo.plan(t, name, "", "state")

	run := start(t, "rebuild", "-f", plan, "--confirm", name)
	awaitProvision(t, run)
	killController(t)
	var allow func()
	beforeFirstContact(t, name, func() { allow = refuseWrites(t, name) })
	await(t, run, "a part of the wave", func(r *v1beta1.RecoveryRun) bool {
		return waitsFor("refused")(r) && r.Status.Progress != nil && r.Status.Progress.Applied > 1
	})
	killController(t)
	allow()
	await(t, run, "the end", finished)
	assertVerified(t, parseReport(t, box.must(t, "report", run, "-n", "default", "-o", "json").stdout))

	writes := writesBy(readAudit(t, box.planeDir(t, name)), "refloat")
	if len(writes) != 102 {
		t.Errorf("%d objects were written, want 102", len(writes))
	}
	for object, n := range writes {
		if n > 1 {
			t.Errorf("%s was written %d times, want once", object, n)
		}
	}

	// The finalizer keeps the deletion from ending before the kill.
	const finalizer = "example.com/test"
	changeFinalizers(t, name, func(c client.Object) bool { return controllerutil.AddFinalizer(c, finalizer) })
	run = start(t, "teardown", name, "--confirm", name)
	eventually(t, "the deletion", func(context.Context) (bool, error) {
		return managed(t, clusterAPI, "Cluster", name).GetDeletionTimestamp() != nil, nil
	})
	killController(t)
	changeFinalizers(t, name, func(c client.Object) bool { return controllerutil.RemoveFinalizer(c, finalizer) })
	if r := await(t, run, "the end", finished); !succeeded(r) {
		t.Errorf("teardown after a kill: %+v", r.Status.Conditions)
	}
	assertGone(t, name)
	if n := deletionsOf(readAudit(t, filepath.Join(box.dir, "management")), name); n != 1 {
		t.Errorf("the Cluster was deleted %d times, want once", n)
	}
}

// changeFinalizers updates a Cluster, and tries again if Cluster API has changed it meanwhile.
func changeFinalizers(t *testing.T, name string, change func(client.Object) bool) {
	t.Helper()
	eventually(t, "the update of the finalizers", func(ctx context.Context) (bool, error) {
		c := managed(t, clusterAPI, "Cluster", name)
		change(c)
		err := managementClient(t).Update(ctx, c)
		if apierrors.IsConflict(err) {
			return false, nil
		}
		return true, err
	})
}
