//go:build e2e

package stories

import (
	"fmt"
	"os"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestExtendedDrillSurvivesFaults injects faults into drills. They must succeed as if nothing had happened.
func TestExtendedDrillSurvivesFaults(t *testing.T) {
	const name = "shaken"
	var b strings.Builder
	for i := range 30 {
		fmt.Fprintf(&b, "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: item-%03d, namespace: fine}\n", i)
	}
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace + b.String()})
	plan := repo.plan(t, name, "", "state")
	created := func(r *v1alpha1.RecoveryRun) bool { return r.Status.Target != nil && r.Status.Target.UID != "" }
	for fault, inject := range map[string]func(run string){
		"the controller is killed": func(run string) {
			await(t, run, "its cluster", created)
			killProcesses(t, "controller") // the provider continues
			await(t, run, "the end", finished)
		},
		"the repository is gone": func(run string) { // the next controller must render without fetching
			await(t, run, "its cluster", created)
			moveAway(t, repo.dir, func() {
				killController(t)
				await(t, run, "the end", finished)
			})
		},
		"every write is refused for a while": func(run string) {
			// The run stands still until the webhook is there. Otherwise the waves could end first.
			cluster := await(t, run, "its cluster", created).Status.Target.Name
			thaw := freezeController(t)
			awaitAvailable(t, cluster)
			refuseWrites(t, cluster, func() {
				thaw()
				await(t, run, "a refused write", func(r *v1alpha1.RecoveryRun) bool {
					return r.Status.Waiting != nil && strings.Contains(r.Status.Waiting.For, "refused")
				})
			})
			await(t, run, "the end", finished)
		},
	} {
		run := start(t, "drill", "-f", plan)
		inject(run)
		if r := await(t, run, "the end", finished); !succeeded(r) {
			t.Errorf("%s: %+v", fault, r.Status.Failure)
		}
		assertNoClusters(t, name)
	}
}

func moveAway(t *testing.T, dir string, meanwhile func()) {
	t.Helper()
	aside := dir + ".aside"
	if err := os.Rename(dir, aside); err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := os.Rename(aside, dir); err != nil {
			t.Fatal(err)
		}
	}()
	meanwhile()
}

// refuseWrites adds a webhook without a backend to a cluster until meanwhile returns.
func refuseWrites(t *testing.T, cluster string, meanwhile func()) {
	t.Helper()
	kube, err := kubernetes.NewForConfig(workload(t, cluster))
	if err != nil {
		t.Fatal(err)
	}
	fail, none, nowhere, seconds := admissionv1.Fail, admissionv1.SideEffectClassNone, "https://127.0.0.1:1/", int32(1)
	hooks := kube.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	_, err = hooks.Create(t.Context(), &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "refuse-all"},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "refuse.example.com", FailurePolicy: &fail, SideEffects: &none, TimeoutSeconds: &seconds,
			AdmissionReviewVersions: []string{"v1"}, ClientConfig: admissionv1.WebhookClientConfig{URL: &nowhere},
			NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{ // the control plane needs these
				{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: []string{"kube-system", "kube-node-lease", "kube-public"}},
			}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{"", "apps", "batch", "networking.k8s.io"}, APIVersions: []string{"*"}, Resources: []string{"*"}},
			}},
		}},
	}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	meanwhile()
	if err := hooks.Delete(t.Context(), "refuse-all", metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
}
