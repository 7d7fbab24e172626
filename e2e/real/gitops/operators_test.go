//go:build real

package gitops

import (
	"cmp"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/hostpods"
	"github.com/refloat-dev/refloat/recovery/report"
)

// operatorNames are the names of the programs, and the last parts of their images.
var operatorNames = []string{
	"kro", "sealed-secrets-controller", "trust-manager", "external-secrets", "prometheus-operator", "argo-rollouts", "metallb",
	"reloader", "gatekeeper", "kyverno", "background-controller", "keda",
}

var services = core.WithResource("services")

// made has what the operators create from the examples. A rebuild that ends before all of it exists has misjudged their health.
var made = map[schema.GroupVersionResource][]string{
	configMaps:   {"blog", "roots"},
	secrets:      {"sealed", "roots", "owned", "orphan", "everywhere"},
	services:     {"blog"},
	deployments:  {"blog"},
	statefulSets: {"prometheus-main", "alertmanager-main"},
	claims:       {"data-prometheus-main-0", "pages"},
}

// TestNightsWithOperators rebuilds and deletes a cluster NIGHTS times with the default policies, while real operators act in it.
// The repository has neither Flux nor Argo CD, so the order is Refloat's own.
func TestNightsWithOperators(t *testing.T) {
	var key keyPair
	b := start(t, &tool{
		name: "operators", entry: "root",
		files: func(t testing.TB) map[string]string {
			key = newKeyPair(t)
			return operatorFiles(t, key)
		},
		program: func(c *cluster, container corev1.Container, dir string) *hostpods.Program {
			return operatorProgram(c, container, dir, key)
		},
	})
	must(t, b.management.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "sealing-key", Labels: map[string]string{"sealedsecrets.bitnami.com/sealed-secrets-key": "active"},
		},
		Type: corev1.SecretTypeTLS, Data: key.files,
	}))
	b.writePlan("  waves: {timeout: 3m}\n  bootstrapSecrets: [{secretRef: {name: sealing-key}, namespace: operators}]\n")
	for night := 1; night <= number(t, "NIGHTS", 3) && !t.Failed(); night++ {
		c := b.rebuild()
		c.assertOperatorsAreDone()
		c.assertPoliciesCameFirst()
		c.letOperatorsWork()
		for _, command := range []string{"verify", "loss"} {
			if r := b.Run(command, plan); r.Code != 0 {
				t.Errorf("%s exits with %d:\n%s%s", command, r.Code, r.Stderr, r.Stdout)
			}
		}
		if !t.Failed() {
			c.assertDrainHolds()
		}
		t.Logf("night %d has ended", night)
	}
}

// assertOperatorsAreDone checks a cluster whose rebuild has just ended.
func (c *cluster) assertOperatorsAreDone() {
	for resource, names := range made {
		for _, name := range names {
			if _, err := c.objects.Resource(resource).Namespace("sites").Get(c.t.Context(), name, metav1.GetOptions{}); err != nil {
				c.t.Errorf("after the rebuild: %v", err)
			}
		}
	}
	var said report.Report
	run := c.lastRun().Name
	must(c.t, json.Unmarshal([]byte(c.Must("report", run, "-o", "json").Stdout), &said))
	if v := said.Verification; v.Healthy != v.Rendered || v.Extra > 0 {
		c.t.Errorf("the run has found objects that are extra, or not known to be healthy:\n%s", c.Must("report", run, "-v").Stdout)
	}
	for _, name := range operatorNames {
		// An operator exits if it starts before its CRDs are served.
		if log := c.logOf(name); strings.Contains(log, "has ended") {
			c.t.Errorf("%s has not run without a break:\n%s", name, log[max(0, len(log)-2000):])
		}
	}
}

// assertPoliciesCameFirst checks the marks that the policy engines leave on what is created after their policies.
func (c *cluster) assertPoliciesCameFirst() {
	ctx := c.t.Context()
	app, err := c.kube.AppsV1().Deployments("tenant").Get(ctx, "app", metav1.GetOptions{})
	must(c.t, err)
	account, err := c.kube.CoreV1().ServiceAccounts("tenant").Get(ctx, "app", metav1.GetOptions{})
	must(c.t, err)
	if app.Labels["kyverno"] == "" || app.Labels["gatekeeper"] == "" || account.Labels["kyverno"] == "" {
		c.t.Errorf("a policy came too late: the Deployment has the labels %v, and the ServiceAccount %v", app.Labels, account.Labels)
	}
	await(c.t, "the ConfigMap that Kyverno generates", func() error {
		_, err := c.kube.CoreV1().ConfigMaps("tenant").Get(ctx, "settings", metav1.GetOptions{})
		return err
	})
}

// letOperatorsWork waits until KEDA and Reloader have changed objects of the repository, as they do during a day.
func (c *cluster) letOperatorsWork() {
	c.kubelet.Kill("reloader") // at its start, it reloads all workloads
	apps := c.kube.AppsV1().Deployments("sites")
	await(c.t, "KEDA and Reloader", func() error {
		worker, err := apps.Get(c.t.Context(), "worker", metav1.GetOptions{})
		if err != nil || *worker.Spec.Replicas != 0 {
			return cmp.Or(err, errors.New("the worker is not scaled down"))
		}
		reloaded, err := apps.Get(c.t.Context(), "reloaded", metav1.GetOptions{})
		if err != nil || len(reloaded.Spec.Template.Spec.Containers[0].Env) == 0 {
			return cmp.Or(err, errors.New("the Deployment is not reloaded"))
		}
		if s := reloaded.Status; s.ObservedGeneration != reloaded.Generation || s.Replicas != 1 || s.UpdatedReplicas != 1 || s.ReadyReplicas != 1 {
			return errors.New("the Deployment is rolling out")
		}
		return nil
	})
}

// assertDrainHolds deletes the cluster. The load balancer and the disks must be released, and no operator may get a new one.
func (c *cluster) assertDrainHolds() {
	ofServices, ofClaims := c.comingsAndGoings(services), c.comingsAndGoings(claims)
	said := c.Must("teardown", plan, "--confirm", plan)
	c.t.Log(said.Stderr + said.Stdout)
	want := []string{
		"DELETED PersistentVolumeClaim sites/data-prometheus-main-0",
		"DELETED PersistentVolumeClaim sites/pages",
		"DELETED Service sites/blog",
		"DELETED Service sites/office",
	}
	if events := slices.Sorted(slices.Values(append(ofServices(), ofClaims()...))); !slices.Equal(events, want) {
		c.t.Errorf("the drain has the events %q; want %q", events, want)
	}
	drain := c.lastRun().Status.Deletion.Drain
	if drain == nil || drain.Outcome != v1beta1.DrainComplete || int(drain.Found) != len(want) || drain.LeftCount > 0 {
		c.t.Errorf("the run has recorded the drain %+v", drain)
	}
	if !strings.Contains(c.logOf("kro"), "Refloat is about to delete") {
		c.t.Error("kro has not tried to create its Service again, so this night does not show that the drain holds")
	}
	// The next cluster would add to these logs.
	for _, name := range operatorNames {
		if !c.t.Failed() {
			must(c.t, os.Remove(filepath.Join(c.kubelet.Dir, name+".log")))
		}
	}
}

// comingsAndGoings watches a resource. The function that it returns lists the objects that were added or deleted since.
func (c *cluster) comingsAndGoings(resource schema.GroupVersionResource) func() []string {
	now, err := c.objects.Resource(resource).List(c.t.Context(), metav1.ListOptions{})
	must(c.t, err)
	w, err := c.objects.Resource(resource).Watch(c.t.Context(), metav1.ListOptions{ResourceVersion: now.GetResourceVersion()})
	must(c.t, err)
	var events []string
	var running sync.WaitGroup
	running.Go(func() {
		for event := range w.ResultChan() {
			if event.Type == watch.Added || event.Type == watch.Deleted {
				events = append(events, fmt.Sprint(event.Type, " ", nameOf(event.Object.(*unstructured.Unstructured))))
			}
		}
	})
	return func() []string {
		w.Stop()
		running.Wait()
		return events
	}
}

func (c *cluster) logOf(program string) string {
	log, err := os.ReadFile(filepath.Join(c.kubelet.Dir, program+".log"))
	must(c.t, err)
	return string(log)
}

func (b *bed) lastRun() v1beta1.RecoveryRun {
	return slices.MaxFunc(b.runs(), func(x, y v1beta1.RecoveryRun) int { return x.Status.StartedAt.Compare(y.Status.StartedAt.Time) })
}

// operatorFiles has our installations and examples, and the manifests of the operators' modules.
func operatorFiles(t testing.TB, key keyPair) map[string]string {
	seal := exec.Command(installed("kubeseal"), "--raw", "--namespace=sites", "--name=sealed", "--cert="+filepath.Join(key.dir, "tls.crt"))
	seal.Stdin, seal.Stderr = strings.NewReader(rand.Text()), os.Stderr
	sealed, err := seal.Output()
	must(t, err)
	fill := strings.NewReplacer("SEALED", strconv.Quote(string(sealed)), "CERTIFICATE", strconv.Quote(string(key.files["tls.crt"])))
	files := filesOf(t, "testdata/operators", "root")
	for name, text := range files {
		files[name] = fill.Replace(text)
	}
	for _, name := range operatorNames {
		_, err := os.Stat(installed(name)) // a pod without its program would only make the rebuild wait
		must(t, err)
		if name != "reloader" && name != "background-controller" {
			maps.Copy(files, filesOf(t, installed(name+".config"), "root/upstream/"+name))
		}
	}
	return files
}

// inPod starts a program that reads no kubeconfig. It gets the files of its ServiceAccount in a mount namespace of its own.
const inPod = `account=/var/run/secrets/kubernetes.io/serviceaccount
mount -t tmpfs tmpfs /var/run
mkdir -p $account
sed -n 's/^ *token: //p' kubeconfig | tr -d '\n' >$account/token
sed -n 's/^ *certificate-authority-data: //p' kubeconfig | base64 -d >$account/ca.crt
exec "$@"`

func operatorProgram(c *cluster, container corev1.Container, dir string, key keyPair) *hostpods.Program {
	name := imageName(container)
	if strings.Contains(container.Image, "/metallb/") {
		name = "metallb"
	}
	if !slices.Contains(operatorNames, name) {
		return nil
	}
	p := &hostpods.Program{Name: name, Command: append([]string{installed(name)}, container.Args...)}
	switch name {
	case "sealed-secrets-controller":
		server, _ := url.Parse(c.config.Host)
		p.Env = []string{"KUBERNETES_SERVICE_HOST=" + server.Hostname(), "KUBERNETES_SERVICE_PORT=" + server.Port()}
		flags := []string{"--listen-addr=" + c.address + ":8080", "--listen-metrics-addr=" + c.address + ":8081"}
		p.Command = slices.Concat([]string{"unshare", "--mount", "sh", "-euc", inPod, "sh"}, p.Command, flags)
	case "trust-manager":
		// It does not start without a certificate, although no webhook is registered.
		p.Command = append(p.Command, "--webhook-host="+c.address, "--webhook-certificate-dir="+key.dir)
	case "prometheus-operator":
		p.Command = append(p.Command, "--web.listen-address="+c.address+":8082")
	case "keda":
		p.Command, p.Env = append(p.Command, "--cert-dir="+key.dir), []string{"KEDA_CLUSTER_OBJECT_NAMESPACE=operators"}
	case "kyverno":
		p.Command = append(p.Command, "--webhookServerHost="+c.addressOf("operators", "kyverno-svc"), "--webhookServerPort=443")
		p.Command = append(p.Command, "--kubeconfig=kubeconfig", "--metricsPort=8001", "--controllerRuntimeMetricsAddress=0")
	case "background-controller":
		p.Command = append(p.Command, "--kubeconfig=kubeconfig", "--metricsPort=8002", "--controllerRuntimeMetricsAddress=0")
	case "gatekeeper":
		if slices.Contains(container.Args, "--operation=audit") {
			p.Command = append(p.Command, "--health-addr=0", "--prometheus-port=8889", "--cert-dir="+key.dir)
			break
		}
		go c.mountSecret("gatekeeper-system", "gatekeeper-webhook-server-cert", dir)
		host := c.addressOf("gatekeeper-system", "gatekeeper-webhook-service")
		p.Command = append(p.Command, "--health-addr=0", "--cert-dir="+dir, "--host="+host, "--port=443")
	}
	return p
}

// addressOf waits for a Service, and returns its address. A program can listen there, and the API server then reaches it.
func (c *cluster) addressOf(namespace, name string) (address string) {
	_ = within(c.t, waitLimit, func() error {
		service, err := c.kube.CoreV1().Services(namespace).Get(c.t.Context(), name, metav1.GetOptions{})
		address = service.Spec.ClusterIP
		return err
	})
	return address
}

// mountSecret writes a certificate into a directory as soon as a Secret has one.
func (c *cluster) mountSecret(namespace, name, dir string) {
	_ = within(c.t, waitLimit, func() error {
		secret, err := c.kube.CoreV1().Secrets(namespace).Get(c.t.Context(), name, metav1.GetOptions{})
		if err != nil || len(secret.Data) == 0 {
			return errors.New("it is empty")
		}
		return errors.Join(
			os.WriteFile(filepath.Join(dir, "tls.key"), secret.Data["tls.key"], 0o600),
			os.WriteFile(filepath.Join(dir, "tls.crt"), secret.Data["tls.crt"], 0o600),
		)
	})
}

// keyPair is a self-signed CA. It has an RSA key, because Sealed Secrets accepts no other.
type keyPair struct {
	// files has tls.crt and tls.key, which are also in dir.
	files map[string][]byte
	dir   string
}

func newKeyPair(t testing.TB) keyPair {
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	must(t, err)
	// Sealed Secrets would add a key to each cluster if this one were older than 30 days.
	template := &x509.Certificate{NotBefore: time.Now(), NotAfter: time.Now().AddDate(1, 0, 0), IsCA: true, BasicConstraintsValid: true}
	template.Subject.CommonName = "operators"
	der, err := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	must(t, err)
	pair := keyPair{dir: t.TempDir(), files: map[string][]byte{
		"tls.crt": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		"tls.key": pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(private)}),
	}}
	must(t, os.WriteFile(filepath.Join(pair.dir, "ca.crt"), pair.files["tls.crt"], 0o600))
	for name, text := range pair.files {
		must(t, os.WriteFile(filepath.Join(pair.dir, name), text, 0o600))
	}
	return pair
}
