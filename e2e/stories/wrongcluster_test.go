//go:build e2e

package stories

import (
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
)

// kubeconfigOfAnotherCluster puts the kubeconfig of prod, which has a load balancer, into the Secret of dev.
// Neither a teardown nor a rebuild of dev may change prod.
func kubeconfigOfAnotherCluster(t *testing.T, dev, prod string) {
	services := kubernetes.NewForConfigOrDie(workload(t, prod)).CoreV1().Services("outside")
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
	if err != nil || after.UID != before.UID {
		t.Fatalf("the load balancer of %s: %v", prod, err)
	}
	swap(own, false)
}
