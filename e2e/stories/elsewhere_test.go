//go:build real

package stories

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// anotherBox starts a second sandbox with its own management cluster.
func anotherBox(t *testing.T) *sandbox {
	t.Helper()
	far := &sandbox{refloat: box.refloat, dir: filepath.Join(t.TempDir(), "far"), home: box.home}
	t.Cleanup(func() {
		if err := far.down(); err != nil {
			t.Errorf("the other sandbox: %v", err)
		}
	})
	if err := far.begin(t.Context()); err != nil {
		t.Fatal(err)
	}
	return far
}

// grant applies deploy/elsewhere in the namespace default, and returns a kubeconfig for its
// account.
func (s *sandbox) grant(t *testing.T) []byte {
	t.Helper()
	objects, err := testenv.Kustomize("../../deploy/elsewhere")
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range objects {
		if o.GetKind() == "Namespace" {
			o.SetName("default")
		}
		if o.GetNamespace() != "" {
			o.SetNamespace("default")
		}
		if subjects, ok, _ := unstructured.NestedSlice(o.Object, "subjects"); ok {
			subjects[0].(map[string]any)["namespace"] = "default"
			if err := unstructured.SetNestedSlice(o.Object, subjects, "subjects"); err != nil {
				t.Fatal(err)
			}
		}
	}
	access := s.management(t)
	if err := testenv.Apply(t.Context(), access, objects); err != nil {
		t.Fatal(err)
	}
	secrets, token := kubernetes.NewForConfigOrDie(access).CoreV1().Secrets("default"), ""
	err = wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		held, err := secrets.Get(ctx, "refloat-elsewhere-token", metav1.GetOptions{})
		if err == nil {
			token = string(held.Data[corev1.ServiceAccountTokenKey])
		}
		return token != "", err
	})
	if err != nil {
		t.Fatalf("the token of the account: %v", err)
	}
	return kubeconfig(t, access, token)
}

func kubeconfig(t *testing.T, access *rest.Config, token string) []byte {
	t.Helper()
	account := rest.AnonymousClientConfig(access)
	account.BearerToken = token
	raw, err := testenv.Kubeconfig(account)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

// TestFailoverElsewhere fails over to a cluster on another management cluster, with the rights from
// deploy/elsewhere, and fails back. According to the audit logs of both management clusters, each
// Cluster must be deleted only once.
func TestFailoverElsewhere(t *testing.T) {
	parallel(t)
	const primary, spare = "lagoon", "fjord"
	far := anotherBox(t)
	access := far.grant(t)
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n---\n" +
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: a}\ndata: {a: b}\n"})
	box.must(t, "rebuild", "-f", repo.plan(t, primary, "", "state"), "--confirm", primary)
	c := managementClient(t)
	held := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "far"}, Data: map[string][]byte{"value": access}}
	if _, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().Secrets("default").Create(t.Context(), held, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	plan := &v1beta1.RecoveryPlan{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: primary}, plan); err != nil {
		t.Fatal(err)
	}
	other := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: spare}, Spec: plan.Spec}
	other.Spec.Cluster.Name = spare
	other.Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{Name: "far"}
	if err := c.Create(t.Context(), other); err != nil {
		t.Fatal(err)
	}
	before := client.MergeFrom(other.DeepCopy())
	other.Spec.Cluster.ManagementClusterSecretRef = nil
	if err := c.Patch(t.Context(), other, before); err == nil || !strings.Contains(err.Error(), "Create another plan for the new management cluster") {
		t.Errorf("a plan moved from one management cluster to another: %v", err)
	}

	box.must(t, "check", spare, "-n", "default", "--now")
	out := box.must(t, "failover", primary, "-n", "default", "--to", spare, "--ungraceful", "--confirm", primary, "-o", "json").stdout
	assertVerified(t, parseReport(t, out))
	assertGone(t, primary)
	far.planeDir(t, spare) // the cluster exists, and it is there
	box.must(t, "verify", spare, "-n", "default")
	box.must(t, "loss", spare, "-n", "default")
	box.must(t, "failover", "back", primary, "-n", "default", "--confirm", spare)
	if left, err := filepath.Glob(far.clusterFiles(spare) + "*"); err != nil || len(left) > 0 {
		t.Errorf("left of cluster %s: %v, %v", spare, left, err)
	}
	box.must(t, "rebuild", spare, "-n", "default", "--confirm", spare)
	box.must(t, "teardown", spare, "-n", "default", "--confirm", spare)
	box.must(t, "teardown", primary, "-n", "default", "--confirm", primary)

	here, there := readAudit(t, filepath.Join(box.dir, "management")), readAudit(t, filepath.Join(far.dir, "management"))
	for name, want := range map[string][2]int{primary: {2, 0}, spare: {0, 2}} {
		if h, f := deletionsOf(here, name), deletionsOf(there, name); h != want[0] || f != want[1] {
			t.Errorf("Cluster %s was deleted %d times here and %d times there, want %v", name, h, f, want)
		}
	}
	for _, e := range there {
		if e.User.Username == "system:serviceaccount:default:refloat-elsewhere" && e.ResponseStatus.Code == 403 {
			t.Errorf("%s %s was forbidden", e.Verb, e.RequestURI)
		}
	}
}
