//go:build real

package gitops

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/hostpods"
)

// cluster is one incarnation of a cluster. After a rebuild, get it again.
type cluster struct {
	*bed
	name string
	// address is the loopback address of its programs.
	address string
	config  *rest.Config
	kube    *kubernetes.Clientset
	objects *dynamic.DynamicClient
	kubelet *hostpods.Kubelet
	history *history
	// answered is when its API server was first ready.
	answered time.Time
	// stop ends its programs and watches.
	stop func()
}

// cluster returns the cluster that now has a name, and waits for it if there is none.
func (b *bed) cluster(name string) (c *cluster) {
	b.t.Helper()
	await(b.t, "cluster "+name, func() error {
		b.mutex.Lock()
		defer b.mutex.Unlock()
		if c = b.clusters[name]; c == nil {
			return errors.New("it has no kubeconfig")
		}
		return nil
	})
	return c
}

// interceptClusters shows the bed each cluster before Refloat can reach it: a webhook of the management
// cluster holds back its kubeconfig until the bed has prepared it. A watch would race with the run.
func (b *bed) interceptClusters() {
	klog.SetLogger(logr.Discard()) // watches fail whenever a cluster is deleted
	log.SetLogger(logr.Discard())
	b.t.Cleanup(func() {
		for _, c := range b.clusters {
			c.logPrograms()
			c.stop()
		}
	})
	remove := intercept(b.t, b.management, "has(request.name) && request.name.endsWith('-kubeconfig')", b.admit)
	b.t.Cleanup(func() { must(b.t, remove()) })
}

// intercepted are the resources that intercept sees.
var intercepted = []string{"secrets", "applications", "helmreleases/status"}

// intercept calls a function before each write that meets a condition in CEL. An error refuses the write.
func intercept(t testing.TB, c client.Client, condition string, admit func(*admissionv1.AdmissionRequest) error) (remove func() error) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		err := admit(review.Request)
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Allowed: err == nil, Result: &metav1.Status{Message: fmt.Sprint(err)},
		}
		_ = json.NewEncoder(w).Encode(review)
	}))
	t.Cleanup(server.Close)
	webhook := &registrationv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "bed"},
		Webhooks: []registrationv1.ValidatingWebhook{{
			Name: "bed.example.com",
			ClientConfig: registrationv1.WebhookClientConfig{
				URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []registrationv1.RuleWithOperations{{
				Operations: []registrationv1.OperationType{registrationv1.Create, registrationv1.Update, registrationv1.Delete},
				Rule:       registrationv1.Rule{APIGroups: []string{"*"}, APIVersions: []string{"*"}, Resources: intercepted},
			}},
			MatchConditions:         []registrationv1.MatchCondition{{Name: "selected", Expression: "!request.dryRun && " + condition}},
			SideEffects:             new(registrationv1.SideEffectClassNoneOnDryRun),
			TimeoutSeconds:          new(int32(30)),
			AdmissionReviewVersions: []string{"v1"},
		}},
	}
	if err := c.Create(t.Context(), webhook); err != nil {
		t.Error(err) // this need not be the goroutine of the test
	}
	return func() error { return c.Delete(context.Background(), webhook) }
}

// admit stops the programs of a cluster whose kubeconfig is deleted, and starts those of a new one.
func (b *bed) admit(request *admissionv1.AdmissionRequest) error {
	if request.Operation == admissionv1.Update {
		return nil
	}
	name := strings.TrimSuffix(request.Name, "-kubeconfig")
	var next *cluster
	if request.Operation == admissionv1.Create {
		var secret corev1.Secret
		err := json.Unmarshal(request.Object.Raw, &secret)
		if err == nil {
			next, err = b.connect(name, secret.Data["value"])
		}
		if err != nil {
			return err // the provider tries again
		}
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	if old := b.clusters[name]; old != nil {
		old.stop()
		delete(b.clusters, name)
	}
	if next != nil {
		b.started++
		next.address = fmt.Sprintf("127.1.%d.%d", b.started/250, b.started%250+1)
		next.run()
		b.prepare(next)
		b.clusters[name] = next
	}
	return nil
}

// connect waits for the API server of a new cluster, and labels the cluster as a real one.
func (b *bed) connect(name string, kubeconfig []byte) (*cluster, error) {
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		return nil, err
	}
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	c := &cluster{bed: b, name: name, config: config}
	c.kube, c.objects = kubernetes.NewForConfigOrDie(config), dynamic.NewForConfigOrDie(config)
	if err := within(b.t, 25*time.Second, c.labelAsReal); err != nil {
		return nil, err
	}
	c.answered = time.Now()
	dir := filepath.Join(b.Dir, "clusters", name)
	c.kubelet = &hostpods.Kubelet{Config: config, Dir: dir, Program: c.program}
	return c, errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "kubeconfig"), kubeconfig, 0o600))
}

// labelAsReal changes the provider's label. The provider sets it once, after it has created the storage classes.
func (c *cluster) labelAsReal() error {
	namespaces := c.kube.CoreV1().Namespaces()
	system, err := namespaces.Get(c.t.Context(), metav1.NamespaceSystem, metav1.GetOptions{})
	if err != nil {
		return err
	}
	if system.Labels[keys.LabelSimulated] == "" {
		return errors.New("the provider has not labeled the cluster")
	}
	system.Labels[keys.LabelSimulated] = "false"
	_, err = namespaces.Update(c.t.Context(), system, metav1.UpdateOptions{})
	return err
}

// run starts the kubelet and the history. They outlast the context of the test, for KEEP.
func (c *cluster) run() {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	c.history = newHistory()
	running.Go(func() { c.history.record(ctx, c.objects) })
	running.Go(func() {
		if err := c.kubelet.Run(ctx); err != nil {
			c.t.Error(err)
		}
	})
	c.stop = func() {
		cancel()
		running.Wait()
	}
}

// program returns the program for a container of the tool.
func (c *cluster) program(container corev1.Container, dir string) *hostpods.Program {
	p := c.tool.program(c, container, dir)
	if p == nil {
		return nil
	}
	if _, crashes := c.crashing.Load(p.Name); crashes {
		p.Command = []string{"false"}
	}
	p.Env = append(p.Env, "PATH="+installed("")+":"+os.Getenv("PATH"), "http_proxy="+c.toolProxy, "GOGC=400")
	return p
}

// trouble matches the lines of a log that tell of an error.
var trouble = regexp.MustCompile(`(?m)^.*("level":"(error|fatal)"|^panic|has ended: (exit|signal)).*$`)

// logPrograms shows the last errors of each program if the test has failed.
func (c *cluster) logPrograms() {
	if !c.t.Failed() {
		return
	}
	files, _ := filepath.Glob(filepath.Join(c.kubelet.Dir, "*.log"))
	for _, file := range files {
		text, _ := os.ReadFile(file)
		lines := trouble.FindAll(text, -1)
		for _, line := range lines[max(0, len(lines)-2):] {
			c.t.Logf("%s in %s: %.700s", filepath.Base(file), c.name, line)
		}
	}
}

// fillByTool creates a cluster without Refloat, and installs the tool as its guide does. The tool does the rest.
func (b *bed) fillByTool(name string) *cluster {
	b.t.Helper()
	apply(b.t, b.management, b.clusterManifests(name))
	c := b.cluster(name)
	cmd := exec.Command(installed("kustomize"), "build", filepath.Join(b.dir, b.installation))
	cmd.Stderr = os.Stderr
	manifests, err := cmd.Output()
	must(b.t, err)
	apply(b.t, newClient(b.t, c.config), string(manifests))
	return c
}

func (b *bed) clusterManifests(name string) string {
	return strings.ReplaceAll(filesOf(b.t, "testdata/cluster", "")["cluster.yaml"], "${CLUSTER_NAME}", name)
}

func newClient(t testing.TB, config *rest.Config) client.Client {
	scheme := runtime.NewScheme()
	must(t, errors.Join(clientscheme.AddToScheme(scheme), v1beta1.AddToScheme(scheme)))
	c, err := client.New(config, client.Options{Scheme: scheme})
	must(t, err)
	return c
}

// apply applies manifests as "kubectl apply --server-side" does, and repeats that for objects that fail.
func apply(t testing.TB, c client.Client, manifests string) {
	t.Helper()
	var left []*unstructured.Unstructured
	for decoder := yaml.NewYAMLToJSONDecoder(bytes.NewBufferString(manifests)); ; {
		u := &unstructured.Unstructured{}
		err := decoder.Decode(u)
		if errors.Is(err, io.EOF) {
			break
		}
		must(t, err)
		left = append(left, u)
	}
	await(t, "the manifests to be applied", func() (problems error) {
		left = slices.DeleteFunc(left, func(u *unstructured.Unstructured) bool {
			err := c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("kubectl"), client.ForceOwnership)
			problems = errors.Join(problems, err)
			return err == nil
		})
		return problems
	})
}

// list returns the objects of a resource in all namespaces. There are none if the resource is not served.
func (c *cluster) list(resource schema.GroupVersionResource) []unstructured.Unstructured {
	c.t.Helper()
	list, err := c.objects.Resource(resource).List(c.t.Context(), metav1.ListOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	must(c.t, err)
	return list.Items
}

// annotate sets an annotation of an object, unless the object is gone.
func (c *cluster) annotate(resource schema.GroupVersionResource, u *unstructured.Unstructured, key, value string) {
	c.t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, key, value)
	objects := c.objects.Resource(resource).Namespace(u.GetNamespace())
	_, err := objects.Patch(c.t.Context(), u.GetName(), types.MergePatchType, patch, metav1.PatchOptions{FieldManager: c.tool.refresher})
	must(c.t, client.IgnoreNotFound(err))
}
