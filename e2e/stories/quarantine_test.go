//go:build e2e

package stories

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestDrillOfADangerousRepository drills a repository that would change DNS records, request
// certificates, create a load balancer, charge customers and send alerts. It checks the drill's
// cluster while it exists.
func TestDrillOfADangerousRepository(t *testing.T) {
	parallel(t)
	const name = "teeth"
	repo := newRepository(t, filesOf(t, "../../examples/drill", "state/"))
	plan := repo.plan(t, name, "  verify: {stableFor: 5s}\n  objective: {recoveryTime: 10m}\n", "state")
	if out := box.must(t, "plan", "-f", plan, "--drill").stdout; !strings.Contains(out, "Service web/shop is of type ClusterIP instead of LoadBalancer (LoadBalancer)") {
		t.Errorf("plan --drill does not show what becomes of the load balancer:\n%s", out)
	}
	id := start(t, "drill", "-f", plan, "--keep", "1h")
	run := await(t, id, "the phase Keep", inPhase(v1beta1.PhaseKeep))
	target := run.Status.Target.Name
	kube, err := kubernetes.NewForConfig(workload(t, target))
	if err != nil {
		t.Fatal(err)
	}
	assertHarmless(t, kube)
	assertNoIssuerOutside(t, target)
	refusedLoadBalancer(t, kube)
	audit := readAudit(t, box.planeDir(t, target))
	for _, e := range audit {
		if e.ObjectRef.Resource == "pods" && e.Verb == "create" && e.ObjectRef.Namespace == "external-dns" {
			t.Errorf("a pod of external-dns was created: %+v", e.ObjectRef)
		}
		if e.ObjectRef.Resource == "jobs" && e.Verb == "create" {
			t.Errorf("a job was started: %+v", e.ObjectRef)
		}
	}

	box.must(t, "run", "cancel", id, "--reason", "we have seen enough")
	done := await(t, id, "the end", finished)
	if !succeeded(done) || recovery.OutcomeOf(done) != v1beta1.DrillSucceeded {
		t.Errorf("outcome %q: %+v", recovery.OutcomeOf(done), done.Status.Failure)
	}
	if v := done.Status.Verification; v == nil || v.Matched != done.Status.Pinned.Objects {
		t.Errorf("verification %+v of %d objects", v, done.Status.Pinned.Objects)
	}
	assertGone(t, target)
	box.run(t, "run", "cancel", id, "--reason", "again").says(t, 2, "is already finished")
	assertReportsWhatItChanged(t, id)
}

func assertHarmless(t *testing.T, kube kubernetes.Interface) {
	t.Helper()
	ctx := t.Context()
	services, err := kube.CoreV1().Services("").List(ctx, metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range services.Items {
		if s.Spec.Type == corev1.ServiceTypeLoadBalancer || len(s.Status.LoadBalancer.Ingress) > 0 {
			t.Errorf("Service %s/%s is a load balancer", s.Namespace, s.Name)
		}
	}
	dns, err := kube.AppsV1().Deployments("external-dns").Get(ctx, "external-dns", metav1.GetOptions{})
	if err != nil || dns.Spec.Replicas == nil || *dns.Spec.Replicas != 0 {
		t.Errorf("external-dns: %v, %v", dns.Spec.Replicas, err)
	}
	for _, namespace := range []string{"external-dns", "cert-manager"} {
		accounts, err := kube.CoreV1().ServiceAccounts(namespace).List(ctx, metav1.ListOptions{})
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range accounts.Items {
			if a.Annotations["eks.amazonaws.com/role-arn"] != "" {
				t.Errorf("ServiceAccount %s/%s has an identity in a cloud", namespace, a.Name)
			}
		}
	}
	charge, err := kube.BatchV1().CronJobs("web").Get(ctx, "charge", metav1.GetOptions{})
	if err != nil || charge.Spec.Suspend == nil || !*charge.Spec.Suspend {
		t.Errorf("customers are charged: %v", err)
	}
	claim, err := kube.CoreV1().PersistentVolumeClaims("web").Get(ctx, "catalogue", metav1.GetOptions{})
	if err != nil || claim.Spec.VolumeName == "catalogue" {
		t.Errorf("the real catalogue is mounted: %v", err)
	}
	alerts, err := kube.CoreV1().Secrets("web").Get(ctx, "alertmanager-main", metav1.GetOptions{})
	if err != nil || strings.Contains(string(alerts.Data["alertmanager.yaml"]), "pager") || len(alerts.Data["alertmanager.yaml"]) == 0 {
		t.Errorf("alerts are sent: %v", err)
	}
	for _, namespace := range []string{"web", "cert-manager", "external-dns"} {
		policies, err := kube.NetworkingV1().NetworkPolicies(namespace).List(ctx, metav1.ListOptions{})
		if err != nil {
			t.Fatal(err)
		}
		denies := false
		for _, p := range policies.Items {
			denies = denies || p.Name == "refloat-drill-egress" && len(p.Spec.PodSelector.MatchLabels) == 0
			for _, rule := range p.Spec.Egress {
				if len(rule.To) == 0 {
					t.Errorf("NetworkPolicy %s/%s lets everything out", namespace, p.Name)
				}
			}
		}
		if !denies {
			t.Errorf("namespace %s may connect to the outside", namespace)
		}
	}
}

func assertNoIssuerOutside(t *testing.T, target string) {
	t.Helper()
	c, err := dynamic.NewForConfig(workload(t, target))
	if err != nil {
		t.Fatal(err)
	}
	issuers := schema.GroupVersionResource{Group: "cert-manager.io", Version: "v1", Resource: "clusterissuers"}
	issuer, err := c.Resource(issuers).Get(t.Context(), "letsencrypt", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if spec, _ := issuer.Object["spec"].(map[string]any); spec["acme"] != nil || spec["selfSigned"] == nil {
		t.Errorf("the issuer asks an authority outside: %v", spec)
	}
}

// refusedLoadBalancer checks that the drill's cluster refuses load balancers that a controller
// creates.
func refusedLoadBalancer(t *testing.T, kube kubernetes.Interface) {
	t.Helper()
	wanted := &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Name: "asked-for", Namespace: "web"},
		Spec:       corev1.ServiceSpec{Type: corev1.ServiceTypeLoadBalancer, Ports: []corev1.ServicePort{{Port: 80}}},
	}
	eventually(t, "load balancers to be refused", func(ctx context.Context) (bool, error) {
		_, err := kube.CoreV1().Services("web").Create(ctx, wanted, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err != nil && strings.Contains(err.Error(), "does not allow load balancers"), nil
	})
}

func assertReportsWhatItChanged(t *testing.T, id string) {
	t.Helper()
	out := box.must(t, "report", id, "-n", "default", "-v").stdout
	for _, want := range []string{
		"Drill of plan default/teeth-file-", ": Succeeded (simulated)\n", "Deployment.apps external-dns/external-dns has 0 replicas (KnownController)",
		"ClusterIssuer.cert-manager.io letsencrypt is self-signed (Certificates)", "CronJob.batch web/charge is suspended (CronJob)",
		"NetworkPolicy.networking.k8s.io web/refloat-drill-egress is added (Guard)",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("the report does not say %q:\n%s", want, out)
		}
	}
	if strings.Contains(out, "pager.example.com") {
		t.Error("the report holds what was in a Secret")
	}
	if out := box.must(t, "get", "runs", id, "-n", "default").stdout; !strings.Contains(out, "Succeeded") {
		t.Errorf("get runs: %s", out)
	}
}
