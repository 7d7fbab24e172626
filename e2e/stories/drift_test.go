//go:build e2e

package stories

import (
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
)

// TestDriftAndLoss changes a cluster by hand. Refloat must name each change, and keep the cluster until Git has the
// change or the plan accepts its loss.
func TestDriftAndLoss(t *testing.T) {
	parallel(t)
	createBootstrapSecret(t)
	files := filesOf(t, "../testdata/shop", "state/")
	files["secrets/a.yaml"] = secretWithCanary
	// The first line continues the list of paths.
	s := newStory(t, "shop", files, "    - path: secrets\n  bootstrapSecrets: [{secretRef: {name: bootstrap}, namespace: secrets}]\n")
	s.stepWithoutDeletion(t, "secrets stay secret", secretsStaySecret)
	s.stepWithoutDeletion(t, "Git adopts what would be lost", lossIsAdopted)
	s.step(t, "the rebuild is allowed", func(t *testing.T, s *story) { s.rebuild(t) })
	s.stepWithoutDeletion(t, "verify finds drift", verifyFindsDrift)
	s.step(t, "the plan accepts the loss", func(t *testing.T, s *story) {
		patchSpec(t, s.name, `{"teardown":{"disposable":"Objects"}}`)
		s.teardown(t)
	})
}

// verifyFindsDrift manually changes a field, deletes an object and adds another one.
func verifyFindsDrift(t *testing.T, s *story) {
	name := s.name
	box.must(t, "verify", name, "-n", "default")

	kube := kubernetes.NewForConfigOrDie(workload(t, name))
	disguise(t, kube)
	disguised := []string{"ClusterRoleBinding.rbac.authorization.k8s.io system:stranger", "Deployment.apps shop/catalogue", "Deployment.apps shop/other"}
	for _, command := range []string{"verify", "verify --latest", "loss"} {
		box.run(t, append(strings.Fields(command), name, "-n", "default")...).says(t, 1, disguised...)
	}

	if _, err := kube.AppsV1().Deployments("shop").Patch(t.Context(), "catalogue", types.MergePatchType,
		[]byte(`{"spec":{"replicas":1}}`), metav1.PatchOptions{FieldManager: "manual"}); err != nil {
		t.Fatal(err)
	}
	if err := kube.CoreV1().ServiceAccounts("shop").Delete(t.Context(), "catalogue", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	if _, err := kube.CoreV1().Namespaces().Patch(t.Context(), "stranger", types.ApplyPatchType,
		[]byte(`{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"stranger"}}`), metav1.PatchOptions{FieldManager: "manual"}); err != nil {
		t.Fatal(err)
	}
	r := box.run(t, "verify", name, "-n", "default")
	if r.code != 1 {
		t.Errorf("verify of a drifted cluster: exit code %d, want 1\n%s%s", r.code, r.stdout, r.stderr)
	}
	for _, want := range []string{
		"missing", "ServiceAccount shop/catalogue",
		"changed", "Deployment.apps shop/catalogue", "spec.replicas",
		"extra", "Namespace stranger",
	} {
		if !strings.Contains(r.stdout, want) {
			t.Errorf("verify does not say %q:\n%s", want, r.stdout)
		}
	}
	// The changes are not in the repository, so the cluster is kept until its losses are accepted.
	s.tryTeardown(t).says(t, 1, "Namespace stranger")
}

// disguise makes changes under the names of Kubernetes and of its tools.
func disguise(t *testing.T, kube kubernetes.Interface) {
	asKubeadm := metav1.CreateOptions{FieldManager: "kubeadm"}
	_, err := kube.RbacV1().ClusterRoleBindings().Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "system:stranger"}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: "view"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "stranger"}},
	}, asKubeadm)
	check(t, err)
	deployments := kube.AppsV1().Deployments("shop")
	patched, err := deployments.Patch(t.Context(), "catalogue", types.StrategicMergePatchType,
		[]byte(`{"spec":{"template":{"spec":{"containers":[{"name":"added","image":"example.com/added:1"}]}}}}`), metav1.PatchOptions{FieldManager: "kubeadm"})
	check(t, err)
	patched.ObjectMeta = metav1.ObjectMeta{Name: "other"}
	patched.Spec.Selector.MatchLabels["copy"], patched.Spec.Template.Labels["copy"] = "true", "true"
	_, err = deployments.Create(t.Context(), patched, asKubeadm)
	check(t, err)
}
