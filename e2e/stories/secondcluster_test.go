//go:build real

package stories

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSecondCluster has a repository whose first cluster comes up, and whose next ones would not be the same.
func TestSecondCluster(t *testing.T) {
	parallel(t)
	const name = "second"
	repo := newRepository(t, filesOf(t, "../testdata/second", "state/"))
	rebuilt := box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	kube := kubernetes.NewForConfigOrDie(workload(t, name))
	web, err := kube.AppsV1().Deployments("shop").Get(t.Context(), "web", metav1.GetOptions{})
	if err != nil || *web.Spec.RevisionHistoryLimit != 2 {
		t.Errorf("the Deployment escaped the admission policy: %v, %v\n%s", web, err, rebuilt.stderr)
	}
	box.run(t, "verify", name, "-n", "default", "--thorough").says(t, 0, "1 not provable", "ListenerSet")

	// The schedule must not act during the test.
	box.must(t, "cluster", "hold", name, "-n", "default", "--automatic", "--for", "1h", "--reason", "a test")
	nights := &v1beta1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Spec: v1beta1.RecoveryScheduleSpec{
		PlanRef:  &v1beta1.PlanReference{Name: name},
		Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
	}}
	if err := managementClient(t).Create(t.Context(), nights); err != nil {
		t.Fatal(err)
	}
	const never = "CronJob.batch shop/dump"
	eventually(t, "the check to see the schedule", func(context.Context) (bool, error) {
		return strings.Contains(box.must(t, "check", name, "-n", "default", "--now").stdout, never), nil
	})
	box.run(t, "schedule", "simulate", name, "-n", "default").says(t, 0, never)
	if err := managementClient(t).Delete(t.Context(), nights); err != nil {
		t.Fatal(err)
	}

	shop, err := kube.CoreV1().Namespaces().Get(t.Context(), "shop", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	const settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, data: {tenant: %s}}"
	repo.commit(t, map[string]string{"state/settings.yaml": fmt.Sprintf(settings, shop.UID)})
	const named = "names the present cluster in data.tenant"
	box.run(t, "check", name, "-n", "default", "--now").says(t, 1, named)
	box.run(t, "teardown", name, "-n", "default", "--confirm", name).says(t, 1, named)

	repo.commit(t, map[string]string{"state/settings.yaml": fmt.Sprintf(settings, "shop")})
	deleted := box.run(t, "teardown", name, "-n", "default", "--confirm", name)
	if deleted.says(t, 0, "shop.example.com"); strings.Contains(deleted.stderr, "nothing is left") {
		t.Errorf("no controller has deleted the DNS name:\n%s", deleted.stderr)
	}
}

// TestSecondClusterTakesOver has two plans without switch hooks that publish one DNS name. The first cluster
// is not deleted, and has changed a kept Secret since its verification.
func TestSecondClusterTakesOver(t *testing.T) {
	parallel(t)
	const first, second, keeps = "taken", "taking", "  keptSecrets: [{namespace: default, name: state}]\n"
	const dns = `apiVersion: apps/v1
kind: Deployment
metadata: {name: dns, namespace: default}
spec:
  selector: {matchLabels: {app: dns}}
  template: {metadata: {labels: {app: dns}}, spec: {containers: [{name: main, image: images.example.com/external-dns:1, args: [--txt-owner-id=%s]}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default, annotations: {external-dns.kubernetes.io/hostname: shop.example.com}}
spec: {ports: [{port: 80}]}
`
	repo := newRepository(t, map[string]string{"a/dns.yaml": fmt.Sprintf(dns, first), "b/dns.yaml": fmt.Sprintf(dns, second)})
	fence := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer fence.Close()
	box.must(t, "rebuild", "-f", repo.plan(t, second, keeps, "b"))
	box.must(t, "check", second, "--now")
	box.must(t, "teardown", second, "--confirm", second)
	box.must(t, "rebuild", "-f", repo.plan(t, first, keeps+fmt.Sprintf("  failover: {fence: {method: Hook, hook: {url: %q}}}\n", fence.URL), "a"))
	_, err := kubernetes.NewForConfigOrDie(workload(t, first)).CoreV1().Secrets("default").Create(t.Context(),
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "state"}, StringData: map[string]string{"serial": "7"}}, metav1.CreateOptions{})
	check(t, err)

	const warning = "shop.example.com may keep pointing at the old cluster"
	box.run(t, "check", first, "--now").says(t, 0, warning)
	box.run(t, "failover", first, "--to", second, "--graceful", "--confirm", first).says(t, 0, warning, "1 Secret written")
	got, err := kubernetes.NewForConfigOrDie(workload(t, second)).CoreV1().Secrets("default").Get(t.Context(), "state", metav1.GetOptions{})
	if err != nil || string(got.Data["serial"]) != "7" {
		t.Errorf("the standby has %v, %v", got, err)
	}
	for _, name := range []string{first, second} {
		check(t, managementClient(t).Delete(t.Context(), &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": map[string]any{"namespace": "default", "name": name},
		}}))
	}
}
