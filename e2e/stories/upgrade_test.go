//go:build real

package stories

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
)

// TestUpgrade lets the version before delete a cluster and begin to rebuild it. This version must
// complete the run.
func TestUpgrade(t *testing.T) {
	if upgradeFrom == "" {
		t.Fatal("UPGRADE_FROM is not set: run make test-real SUITE=upgrade")
	}
	const name, image = "heir", "example.com/refloat:new"
	programs := t.TempDir()
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w", "-o", programs+"/", "../../cmd/refloat", "../../cmd/refloat-helper").CombinedOutput(); err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}
	upgraded := &sandbox{refloat: filepath.Join(programs, "refloat"), dir: box.dir, home: box.home}
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\n"})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	repo.commit(t, map[string]string{"cluster/cluster.yaml": pausedCluster})
	run := start(t, "rebuild", name, "-n", "default", "--again", "--confirm", name)
	awaitProvision(t, run)

	// The old controller must not work with the new definitions.
	old := box.pid(t, "controller")
	if err := syscall.Kill(old, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	before := await(t, run, "its status", func(*v1beta1.RecoveryRun) bool { return true })
	objects, err := deploy.Objects(image)
	check(t, err)
	management := managementClient(t)
	for _, u := range objects {
		check(t, management.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("helm"), client.ForceOwnership))
	}
	// The sandbox runs the controller as a process, and restarts it.
	check(t, replacePrograms(programs))
	check(t, syscall.Kill(old, syscall.SIGKILL))

	startControlPlane(t, name)
	after := await(t, run, "the end", func(r *v1beta1.RecoveryRun) bool { return finished(r) && len(r.Finalizers) == 0 })
	if after.Status.Epoch <= before.Status.Epoch {
		t.Errorf("no new controller took the run over: epoch %d", after.Status.Epoch)
	}
	assertVerified(t, parseReport(t, upgraded.must(t, "report", run, "-n", "default", "-o", "json").stdout))

	if n := deletionsOf(readAudit(t, filepath.Join(box.dir, "management")), name); n != 1 {
		t.Errorf("the Cluster was deleted %d times, want once, by the rebuild", n)
	}
}

// replacePrograms puts the new programs in the place of those of the sandbox.
func replacePrograms(programs string) error {
	helper := filepath.Join(filepath.Dir(box.refloat), "refloat-helper")
	return errors.Join(
		os.Remove(helper), os.Link(filepath.Join(programs, "refloat-helper"), helper),
		os.Remove(box.refloat), os.Link(filepath.Join(programs, "refloat"), box.refloat),
	)
}
