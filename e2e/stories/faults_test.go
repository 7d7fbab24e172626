//go:build e2e

package stories

import (
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// killController kills the controller, and the provider with it, as the loss of a node would.
func killController(t *testing.T) {
	t.Helper()
	killProcesses(t, "controller", "local-provider")
}

// freezeController stops every run until thaw is called. Cluster API and the provider continue.
func freezeController(t *testing.T) (thaw func()) {
	t.Helper()
	pid := box.pid(t, "controller")
	check(t, syscall.Kill(pid, syscall.SIGSTOP))
	thaw = sync.OnceFunc(func() { check(t, syscall.Kill(pid, syscall.SIGCONT)) })
	t.Cleanup(thaw)
	return thaw
}

// killProcesses kills components of the sandbox, which starts them again.
func killProcesses(t *testing.T, components ...string) {
	t.Helper()
	var pids []int // read first, so that all end at the same time
	for _, component := range components {
		pids = append(pids, box.pid(t, component))
	}
	for _, pid := range pids {
		check(t, syscall.Kill(pid, syscall.SIGKILL))
	}
	for _, pid := range pids {
		eventually(t, "the process to end", func(context.Context) (bool, error) { return syscall.Kill(pid, 0) != nil, nil })
	}
}

// keepDead kills every process of a cluster, and again those that its supervisor restarts, until
// stop is called.
func keepDead(t *testing.T, cluster string) (stop func()) {
	t.Helper()
	dir := box.planeDir(t, cluster)
	if kill(dir) == 0 {
		t.Fatalf("cluster %s has no process that could be killed", cluster)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(300 * time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
				kill(dir)
			}
		}
	}()
	return func() { cancel(); <-done }
}

func kill(dir string) (killed int) {
	for _, file := range testenv.ProcessesOf(dir) {
		var pid int
		if _, err := fmt.Sscanf(file, "/proc/%d/", &pid); err == nil && pid != os.Getpid() && syscall.Kill(pid, syscall.SIGKILL) == nil {
			killed++
		}
	}
	return killed
}

// pausedCluster is like cluster, but its control plane waits for startControlPlane. That stops a run in Provision.
var pausedCluster = strings.Replace(cluster,
	"kind: LocalControlPlane\nmetadata: {", "kind: LocalControlPlane\nmetadata: {annotations: {cluster.x-k8s.io/paused: 'true'}, ", 1)

// awaitProvision waits until a run has created a pausedCluster and has nothing more to do. It returns the cluster's name.
func awaitProvision(t *testing.T, run string) string {
	t.Helper()
	target := await(t, run, "its Cluster", func(r *v1beta1.RecoveryRun) bool {
		return r.Status.Target != nil && r.Status.Target.UID != ""
	}).Status.Target
	eventually(t, "the run to start the Cluster", func(context.Context) (bool, error) {
		c := managed(t, clusterAPI, "Cluster", target.Name)
		return c.GetUID() == target.UID && fieldOf(c, "spec.paused") != "true", nil
	})
	return target.Name
}

func startControlPlane(t *testing.T, cluster string) {
	t.Helper()
	plane := managed(t, "controlplane.cluster.x-k8s.io/v1alpha1", "LocalControlPlane", cluster)
	patchByHand(t, plane, `{"metadata":{"annotations":{"cluster.x-k8s.io/paused":null}}}`)
}

// beforeFirstContact starts a pausedCluster, and calls prepare before a run can connect to it.
func beforeFirstContact(t *testing.T, cluster string, prepare func()) {
	t.Helper()
	thaw := freezeController(t)
	startControlPlane(t, cluster)
	awaitAvailable(t, cluster)
	prepare()
	thaw()
}

// refuseWrites makes a cluster refuse objects with the label refused until allow is called. It uses a webhook without a backend.
func refuseWrites(t *testing.T, cluster string) (allow func()) {
	t.Helper()
	kube := kubernetes.NewForConfigOrDie(workload(t, cluster))
	hooks := kube.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	refused := map[string]string{"refused": "yes"}
	_, err := hooks.Create(t.Context(), &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "refuse"},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name:                    "refuse.example.com",
			FailurePolicy:           new(admissionv1.Fail),
			SideEffects:             new(admissionv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
			ClientConfig:            admissionv1.WebhookClientConfig{URL: new("https://127.0.0.1:1/")},
			ObjectSelector:          &metav1.LabelSelector{MatchLabels: refused},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"*"}, Resources: []string{"*"}},
			}},
		}},
	}, metav1.CreateOptions{})
	check(t, err)
	probe := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "probe", Labels: refused}}
	eventually(t, "the API server to call the webhook", func(ctx context.Context) (bool, error) {
		_, err := kube.CoreV1().ConfigMaps("default").Create(ctx, probe, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err != nil && strings.Contains(err.Error(), "refuse.example.com"), nil
	})
	return func() { check(t, hooks.Delete(t.Context(), "refuse", metav1.DeleteOptions{})) }
}

// configMaps returns ConfigMaps in the namespace fine. refuseWrites refuses those whose number is at least refusedFrom.
func configMaps(count, refusedFrom int) string {
	var b strings.Builder
	for i := range count {
		labels := "{}"
		if i >= refusedFrom {
			labels = "{refused: 'yes'}"
		}
		fmt.Fprintf(&b, "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: item-%03d, namespace: fine, labels: %s}\n", i, labels)
	}
	return b.String()
}
