//go:build e2e

package stories

import (
	"fmt"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller"
)

// balanced has a load balancer, which a drain deletes.
const balanced = `
apiVersion: v1
kind: Namespace
metadata: {name: outside}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: outside}
spec: {type: LoadBalancer, ports: [{port: 80}], selector: {app: web}}
`

// TestKubeconfigOfAnotherCluster puts the kubeconfig of one cluster into the Secret of another.
// Neither a teardown nor a rebuild of the second cluster may change the first.
func TestKubeconfigOfAnotherCluster(t *testing.T) {
	parallel(t)
	const dev, prod = "mixed-dev", "mixed-prod"
	repo := newRepository(t, map[string]string{"state/a.yaml": balanced})
	for _, name := range []string{dev, prod} {
		box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	}
	uid, services := clusterUID(t, dev), kubernetes.NewForConfigOrDie(workload(t, prod)).CoreV1().Services("outside")
	before, err := services.Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	secrets := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().Secrets("default")
	swap := func(with map[string][]byte, fixed bool) map[string][]byte {
		t.Helper()
		held, err := secrets.Get(t.Context(), dev+"-kubeconfig", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		was := held.Data
		// The sandbox's provider corrects a Secret that it can update, and creates a missing one.
		held.Data, held.Immutable, held.UID, held.ResourceVersion = with, new(fixed), "", ""
		err = apierrors.NewAlreadyExists(schema.GroupResource{}, held.Name)
		for range 20 {
			if apierrors.IsAlreadyExists(err) {
				_ = secrets.Delete(t.Context(), held.Name, metav1.DeleteOptions{})
				_, err = secrets.Create(t.Context(), held, metav1.CreateOptions{})
			}
		}
		if err != nil {
			t.Fatal(err)
		}
		return was
	}
	others, err := secrets.Get(t.Context(), prod+"-kubeconfig", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	own := swap(others.Data, true)
	for _, command := range []string{"teardown", "rebuild"} {
		r := box.run(t, command, dev, "-n", "default", "--confirm", dev)
		if r.code != 1 || !strings.Contains(r.stderr, "Secret default/"+dev+"-kubeconfig leads to the cluster of Cluster default/"+prod) {
			t.Errorf("%s: exit code %d\n%s", command, r.code, r.stderr)
		}
	}
	if r := box.run(t, "loss", dev, "-n", "default"); r.code != 3 {
		t.Errorf("loss of another cluster: exit code %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	after, err := services.Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil || after.UID != before.UID || clusterUID(t, dev) != uid {
		t.Fatalf("the load balancer of %s: %v", prod, err)
	}
	swap(own, false)
	for _, name := range []string{dev, prod} {
		box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	}
}

// TestExtendedCopiedCluster copies a Cluster with its annotations, as 'kubectl get -o yaml | sed | kubectl
// apply' does.
func TestExtendedCopiedCluster(t *testing.T) {
	parallel(t)
	const name, copied = "original", "original-copy"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	c := clusterClient(t)
	cluster := &clusterv1.Cluster{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, cluster); err != nil {
		t.Fatal(err)
	}
	again := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: copied, Annotations: cluster.Annotations, Labels: cluster.Labels}, Spec: cluster.Spec}
	again.Spec.Paused = new(true) // otherwise, it would use the infrastructure of the original
	if err := c.Create(t.Context(), again); err != nil {
		t.Fatal(err)
	}
	r := box.run(t, "rebuild", "-f", repo.plan(t, copied, "", "state"), "--confirm", copied)
	if r.code != 1 || !strings.Contains(r.stderr, fmt.Sprintf("kubectl annotate cluster %s -n default --field-manager=refloat --overwrite %s=%s", copied, capi.AnnotationAdopt, again.UID)) {
		t.Errorf("a rebuild of the copy: exit code %d\n%s", r.code, r.stderr)
	}
	if clusterUID(t, copied) != string(again.UID) {
		t.Error("the copy was deleted")
	}
	if err := c.Delete(t.Context(), again); err != nil {
		t.Fatal(err)
	}
}

// TestExtendedRebuildOfADeadCluster kills the control plane and rebuilds the cluster with --ungraceful.
func TestExtendedRebuildOfADeadCluster(t *testing.T) {
	parallel(t)
	const name = "gone-at-three"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	if r := box.run(t, "rebuild", name, "-n", "default", "--confirm", name, "--ungraceful"); r.code != 1 || !strings.Contains(r.stderr, "is not dead") {
		t.Errorf("of a living cluster: exit code %d\n%s", r.code, r.stderr)
	}
	stop := keepDead(t, name)
	defer stop()
	r := box.run(t, "rebuild", name, "-n", "default", "--confirm", name)
	// A run that waited for the end of its phase would fail with TimedOut.
	if r.code != 1 || !strings.Contains(r.stderr, "--ungraceful") || !strings.Contains(r.stderr, "LossUnknown in Preflight") {
		t.Errorf("without the flag: exit code %d\n%s", r.code, r.stderr)
	}
	released := stopOnceDeleted(t, name, stop)
	again := box.run(t, "rebuild", name, "-n", "default", "--confirm", name, "--ungraceful")
	<-released
	if again.code != 0 {
		t.Errorf("with the flag: exit code %d\n%s", again.code, again.stderr)
	}
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}

// clusterClient returns a client for Clusters on the management cluster.
func clusterClient(t *testing.T) client.Client {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := controller.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	c, err := client.New(box.management(t), client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// stopOnceDeleted calls stop when the current Cluster with this name is being deleted, because the
// next one uses the same directory.
func stopOnceDeleted(t *testing.T, name string, stop func()) (done chan struct{}) {
	t.Helper()
	c, key, old := clusterClient(t), client.ObjectKey{Namespace: "default", Name: name}, &clusterv1.Cluster{}
	if err := c.Get(t.Context(), key, old); err != nil {
		t.Fatal(err)
	}
	done = make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(50 * time.Millisecond)
		defer tick.Stop()
		for range tick.C {
			now := &clusterv1.Cluster{}
			err := c.Get(t.Context(), key, now)
			if t.Context().Err() != nil || apierrors.IsNotFound(err) || err == nil && (now.UID != old.UID || now.DeletionTimestamp != nil) {
				break
			}
		}
		stop()
	}()
	return done
}
