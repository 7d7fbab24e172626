//go:build e2e

package stories

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
)

// lossOf returns the output of refloat loss and checks its exit code.
func lossOf(t *testing.T, name string) []string {
	t.Helper()
	r := box.run(t, "loss", name, "-n", "default", "-o", "json")
	var p struct {
		Clean bool `json:"clean"`
		Lost  []struct {
			What   string `json:"what"`
			Excuse string `json:"excuse"`
			ID     struct{ Kind, Namespace, Name string }
		} `json:"lost"`
	}
	if err := json.Unmarshal([]byte(r.stdout), &p); err != nil {
		t.Fatalf("loss: exit code %d, %v\n%s%s", r.code, err, r.stdout, r.stderr)
	}
	if want := map[bool]int{true: 0, false: 1}[p.Clean]; r.code != want {
		t.Errorf("loss: exit code %d, clean %t", r.code, p.Clean)
	}
	if strings.Contains(r.stdout+r.stderr, secretCanary) {
		t.Error("loss tells a secret")
	}
	var out []string
	for _, i := range p.Lost {
		if i.Excuse == "" {
			out = append(out, i.What+" "+i.ID.Kind+" "+i.ID.Namespace+"/"+i.ID.Name)
		}
	}
	slices.Sort(out)
	return out
}

const secretCanary = "correct-horse-battery-staple"

// lossIsAdopted creates objects manually in a rebuilt cluster. The cluster must
// not be deleted until the repository has them.
func lossIsAdopted(t *testing.T, s *story) {
	name, files := s.name, filesOf(t, "../testdata/shop", "state/")
	if got := lossOf(t, name); len(got) > 0 {
		t.Fatalf("of a cluster that was just rebuilt, this would be lost: %v", got)
	}

	kube := kubernetes.NewForConfigOrDie(workload(t, name))
	byHand := metav1.CreateOptions{FieldManager: "kubectl-create"}
	_, err := kube.CoreV1().ConfigMaps("shop").Create(t.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "promotion"}, Data: map[string]string{"discount": "10"}}, byHand)
	if err == nil {
		_, err = kube.CoreV1().Secrets("shop").Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "payment"}, StringData: map[string]string{"key": secretCanary}}, byHand)
	}
	if err == nil {
		_, err = kube.AppsV1().Deployments("shop").Patch(t.Context(), "catalogue", types.MergePatchType, []byte(`{"metadata":{"labels":{"owner":"ada"}}}`), metav1.PatchOptions{FieldManager: "kubectl-label"})
	}
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"Fields Deployment shop/catalogue", "Object ConfigMap shop/promotion", "Object Secret shop/payment"}
	if got := lossOf(t, name); !slices.Equal(got, want) {
		t.Errorf("lost %q, want %q", got, want)
	}

	id := start(t, "teardown", name, "-n", "default", "--confirm", name)
	run := await(t, id, "the end", finished)
	if f := run.Status.Failure; f == nil || f.Reason != "WouldLose" || !strings.Contains(f.Message, "ConfigMap shop/promotion, written by kubectl-create") {
		t.Errorf("the teardown: %+v", run.Status.Failure)
	}
	if out := box.must(t, "why", id, "-n", "default").stdout; !strings.Contains(out, "refloat loss "+name) {
		t.Errorf("why does not tell what to do:\n%s", out)
	}
	if out := box.must(t, "report", id, "-n", "default", "-v").stdout; !strings.Contains(out, "Secret shop/payment") || strings.Contains(out, secretCanary) {
		t.Errorf("the report:\n%s", out)
	}

	// commit adds an object to the repository.
	commit := func(file, object string) {
		const kustomization = "state/kustomization.yaml"
		files["state/"+file] = object
		files[kustomization] = strings.Replace(files[kustomization], "resources:\n", "resources:\n  - "+file+"\n", 1)
		s.repo.commit(t, files)
	}
	commit("promotion.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: promotion, namespace: shop}\ndata: {discount: '10'}\n")
	left := []string{"Fields Deployment shop/catalogue", "Object Secret shop/payment"}
	if got := lossOf(t, name); !slices.Equal(got, left) {
		t.Errorf("after the commit, %q would be lost, want %q", got, left)
	}
	// The Secret goes to Git, too. The label is reverted.
	commit("payment.yaml", "apiVersion: v1\nkind: Secret\nmetadata: {name: payment, namespace: shop}\ntype: Opaque\nstringData: {key: "+secretCanary+"}\n")
	if _, err := kube.AppsV1().Deployments("shop").Patch(t.Context(), "catalogue", types.MergePatchType, []byte(`{"metadata":{"labels":{"owner":null}}}`), metav1.PatchOptions{FieldManager: "kubectl-label"}); err != nil {
		t.Fatal(err)
	}
	if got := lossOf(t, name); len(got) > 0 {
		t.Errorf("in the end, %q would be lost", got)
	}
}
