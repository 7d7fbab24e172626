package e2e

import (
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/testenv"
)

var upgradeFrom = flag.String("upgrade-from", "", "checkout of an earlier version, which then runs the sandbox; see make test-upgrade")

// TestExtendedUpgrade lets the version before delete a cluster and begin to rebuild it. This version must
// complete the run. Then it removes itself, and the cluster must stay.
func TestExtendedUpgrade(t *testing.T) {
	if *upgradeFrom == "" {
		t.Skip("needs an earlier version: make test-upgrade")
	}
	const name, image = "heir", "example.com/refloat:new"
	programs := t.TempDir()
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-ldflags=-s -w", "-o", programs+"/", "../cmd/refloat", "../cmd/refloat-helper").CombinedOutput(); err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}
	upgraded := &sandbox{refloat: filepath.Join(programs, "refloat"), dir: box.dir, home: box.home}
	objects, err := testenv.Kustomize(filepath.Join(*upgradeFrom, "deploy", "controller"))
	if err == nil {
		objects = append(objects, &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "example.com/disk",
			"metadata": map[string]any{"name": "for-the-store", "annotations": map[string]any{"storageclass.kubernetes.io/is-default-class": "true"}},
		}})
		err = testenv.Apply(t.Context(), box.management(t), objects) // the sandbox has all other objects
	}
	if err != nil {
		t.Fatal(err)
	}
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\n"})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	run := start(t, "rebuild", name, "-n", "default", "--again", "--confirm", name)
	await(t, run, "Provision", inPhase(v1alpha1.PhaseProvision))

	// The pause keeps the run under way, however long the upgrade takes.
	old := box.pid(t, "controller")
	if err := syscall.Kill(old, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	before := await(t, run, "its status", func(*v1alpha1.RecoveryRun) bool { return true })
	if r := upgraded.run(t, "management", "uninstall"); r.code != 1 || !strings.Contains(r.stderr, "runs are not finished: default/"+run) {
		t.Errorf("uninstall during a run: %+v", r)
	}
	rolledOut := make(chan error, 1)
	client := kubernetes.NewForConfigOrDie(box.management(t))
	go func() { rolledOut <- rollOut(t, client, image, programs, old) }()
	t.Log(upgraded.must(t, "management", "install", "--image", image).stderr)
	if err := <-rolledOut; err != nil {
		t.Fatal(err)
	}

	after := await(t, run, "the end", func(r *v1alpha1.RecoveryRun) bool { return finished(r) && len(r.Finalizers) == 0 })
	if after.Status.Epoch <= before.Status.Epoch {
		t.Errorf("no new controller took the run over: epoch %d", after.Status.Epoch)
	}
	assertVerified(t, parseReport(t, upgraded.must(t, "report", run, "-n", "default", "-o", "json").stdout))

	t.Log(upgraded.must(t, "management", "uninstall", "--purge", "--confirm", "refloat.dev").stderr)
	if n := deletionsOf(readAudit(t, filepath.Join(box.dir, "management")), name); n != 1 {
		t.Errorf("the Cluster was deleted %d times, want once, by the rebuild", n)
	}
	secret, err := client.CoreV1().Secrets("default").Get(t.Context(), name+"-kubeconfig", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(secret.Data["value"])
	if err == nil {
		_, err = kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps("default").Get(t.Context(), "a", metav1.GetOptions{})
	}
	if err != nil {
		t.Errorf("the cluster after the uninstall: %v", err)
	}
}

// rollOut does the work of a node, because the sandbox runs the controller as a process. When the
// Deployment has the image, it replaces the programs and ends the old process, which the sandbox restarts.
func rollOut(t *testing.T, client kubernetes.Interface, image, programs string, old int) error {
	deployments := client.AppsV1().Deployments(deploy.Namespace)
	w, err := deployments.Watch(t.Context(), metav1.ListOptions{})
	if err != nil {
		return err
	}
	w = watch.Filter(w, func(e watch.Event) (watch.Event, bool) {
		d, ok := e.Object.(*appsv1.Deployment)
		return e, ok && d.Spec.Template.Spec.Containers[0].Image == image
	})
	defer w.Stop()
	d, ok := (<-w.ResultChan()).Object.(*appsv1.Deployment)
	if !ok {
		return errors.New("the Deployment did not get the new image")
	}
	if err := replacePrograms(programs); err != nil {
		return err
	}
	if err := syscall.Kill(old, syscall.SIGKILL); err != nil {
		return err
	}
	n := *d.Spec.Replicas
	d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n}
	_, err = deployments.UpdateStatus(t.Context(), d, metav1.UpdateOptions{})
	return err
}

// withNewArgs starts the new program. A pod gets its arguments from the new Deployment, but the old
// sandbox keeps its own, which may have the controller at the top.
const withNewArgs = `#!/bin/sh
if [ "$1" = controller ]; then set -- management "$@"; fi
exec "$0-new" "$@"
`

// replacePrograms puts the new programs in the place of those of the sandbox.
func replacePrograms(programs string) error {
	helper := filepath.Join(filepath.Dir(box.refloat), "refloat-helper")
	return errors.Join(
		os.Remove(helper), os.Link(filepath.Join(programs, "refloat-helper"), helper),
		os.Link(filepath.Join(programs, "refloat"), box.refloat+"-new"),
		os.Remove(box.refloat), os.WriteFile(box.refloat, []byte(withNewArgs), 0o700),
	)
}
