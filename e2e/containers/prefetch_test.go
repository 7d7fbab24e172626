package containers

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/testenv/realnodes"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply/order"
	"github.com/refloat-dev/refloat/manifests/prefetch"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// TestPrefetch keeps the first wave from becoming ready, and checks which images the node requests
// meanwhile. The first attempt is interrupted during a pull. The test has its own cluster, because
// starting pods of other tests would pause prefetching.
func TestPrefetch(t *testing.T) {
	parallel(t)
	w := newPrefetchWorld(t)
	rendered := &engine.Rendered{BootstrapSecretNamespaces: []string{"open", "full"}, State: []manifests.Object{
		w.pod("open/first", "", "readinessGates: [{conditionType: example.com/go}]"),
		w.pod("open/side", "open/first", ""),
		w.pod("open/second", "open/first", ""),
		w.pod("full/refused", "open/second", "imagePullSecrets: [{name: login}]"),
		w.pod("open/private", "full/refused", "imagePullSecrets: [{name: login}]"),
		w.pod("open/no-login", "open/first", "imagePullSecrets: [{name: missing}]"),
		w.pod("open/last", "open/private", ""),
	}}
	target := engine.Target{Config: w.cluster.Config, Guard: func(context.Context) error { return nil }}
	e := engine.New(engine.Options{})
	var objects []report.Object
	apply := func(ctx context.Context) <-chan error {
		ended := make(chan error, 1)
		go func() {
			var err error
			objects, err = e.Apply(ctx, rendered, target, engine.ApplyLimits{Prefetch: true, Timeout: 3 * patience}, func(engine.ApplyProgress) {})
			ended <- err
		}()
		return ended
	}

	ctx, crash := context.WithCancel(t.Context())
	ended := apply(ctx)
	w.await("a request for the second image", func() bool { return len(w.requested()) == 2 })
	crash()
	<-ended
	w.checkLeftover(e, rendered, target)

	statuses, err := w.kube.CoreV1().Pods("").Watch(t.Context(), metav1.ListOptions{LabelSelector: prefetch.Label + "=true", TimeoutSeconds: new(int64(patience.Seconds()))})
	must(t, err)
	ended = apply(t.Context())
	w.release()
	checkNeverRuns(t, statuses)
	w.await("the end of prefetching", func() bool { return len(w.requested()) >= 5 && len(w.pods()) == 0 })
	if got, want := w.requested(), []string{"first", "second", "private", "side", "last"}; !slices.Equal(got, want) {
		t.Errorf("during the first wave, the node requested %v, want %v", got, want)
	}

	w.finishFirstWave()
	must(t, <-ended)
	lines := strings.Join((&report.Report{Waves: report.WavesOf(objects)}).Prefetches(), "\n")
	for _, want := range []string{"second:1 on 1 node, for Pod open/second", "private:1 on 1 node", "side:1 on 1 node", "refused:1 on 0 nodes, for Pod full/refused; gave up: the pod was not created"} {
		if !strings.Contains(lines, want) {
			t.Errorf("the report lacks %q:\n%s", want, lines)
		}
	}
	if _, err := w.kube.CoreV1().Pods("default").Get(t.Context(), "refloat-prefetch-foreign", metav1.GetOptions{}); err != nil || len(w.pods()) > 0 {
		t.Errorf("the pod of a user: %v; remaining prefetch pods: %v", err, w.pods())
	}
}

// checkNeverRuns checks the first container that the kubelet tries to start.
func checkNeverRuns(t *testing.T, pods watch.Interface) {
	defer pods.Stop()
	for event := range pods.ResultChan() {
		pod, ok := event.Object.(*corev1.Pod)
		if !ok || len(pod.Status.ContainerStatuses) == 0 || pod.Status.ContainerStatuses[0].State.Waiting != nil {
			continue
		}
		if s := pod.Status.ContainerStatuses[0].State; s.Running != nil || s.Terminated != nil && s.Terminated.Reason != "StartError" {
			t.Errorf("the program of the image ran: %v", &s)
		}
		return
	}
	t.Error("no prefetch pod got a container")
}

// checkLeftover checks how the pod of an interrupted attempt is treated.
func (w *prefetchWorld) checkLeftover(e engine.Engine, rendered *engine.Rendered, target engine.Target) {
	t := w.t
	verified, err := e.Verify(t.Context(), rendered, target, engine.VerifySettings{}, func(engine.ApplyProgress) {})
	must(t, err)
	if extra := fmt.Sprint(verified.Details.Extra); strings.Contains(extra, "kube-system/refloat-prefetch-") || !strings.Contains(extra, "foreign") {
		t.Errorf("extra objects: %s", extra)
	}
	prefetch.Start(t.Context(), &order.Graph{}, prefetch.Options{Config: target.Config, Guard: func(context.Context) error { return errors.New("another cluster") }}).Stop()
	if left := w.pods(); len(left) != 1 {
		t.Errorf("%d prefetch pods after an interruption and a failed guard, want 1", len(left))
	}
}

type prefetchWorld struct {
	t       *testing.T
	cluster *realnodes.Cluster
	kube    *kubernetes.Clientset
	// release lets the registry answer requests for the image named second.
	release func()

	mu     sync.Mutex
	images []string
}

func newPrefetchWorld(t *testing.T) *prefetchWorld {
	released := make(chan struct{})
	w := &prefetchWorld{t: t, release: sync.OnceFunc(func() { close(released) })}
	var err error
	w.cluster, err = realnodes.Start(t.Context(), realnodes.Options{Nodes: 1, Registry: func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			if path, ok := strings.CutPrefix(r.URL.Path, "/v2/prefetch/"); ok && strings.HasPrefix(r.UserAgent(), "containerd") {
				name, _, _ := strings.Cut(path, "/")
				w.mu.Lock()
				if !slices.Contains(w.images, name) {
					w.images = append(w.images, name)
				}
				w.mu.Unlock()
				if name == "second" {
					<-released
				}
			}
			next.ServeHTTP(out, r)
		})
	}})
	must(t, err)
	t.Cleanup(func() { w.release(); must(t, w.cluster.Stop()) })
	w.kube = kubernetes.NewForConfigOrDie(w.cluster.Config)
	w.prepare()
	return w
}

// prepare creates a namespace that is open for pods, and one whose quota is full. Prefetch pods must
// pass Pod Security in kube-system.
func (w *prefetchWorld) prepare() {
	t, ctx, core := w.t, w.t.Context(), w.kube.CoreV1()
	_, err := core.Namespaces().Patch(ctx, "kube-system", types.MergePatchType, []byte(`{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}}`), metav1.PatchOptions{})
	must(t, err)
	for _, name := range []string{"open", "full"} {
		_, err = core.Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{})
		must(t, err)
		_, err = core.Secrets(name).Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "login"}}, metav1.CreateOptions{})
		must(t, err)
	}
	_, err = core.ResourceQuotas("full").Create(ctx, &corev1.ResourceQuota{
		ObjectMeta: metav1.ObjectMeta{Name: "none"}, Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"pods": resource.MustParse("0")}},
	}, metav1.CreateOptions{})
	must(t, err)
	w.await("the enforcement of the quota", func() bool {
		quota, err := core.ResourceQuotas("full").Get(ctx, "none", metav1.GetOptions{})
		must(t, err)
		return len(quota.Status.Hard) > 0
	})
	// Each pod needs the default ServiceAccount of its namespace, which appears with a delay.
	foreign := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "refloat-prefetch-foreign", Labels: map[string]string{prefetch.Label: "foreign"}},
		Spec:       corev1.PodSpec{SchedulingGates: []corev1.PodSchedulingGate{{Name: "never"}}, Containers: []corev1.Container{{Name: "main", Image: toolImage}}},
	}
	w.await("the default ServiceAccounts", func() bool {
		accounts, err := core.ServiceAccounts("").List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=default"})
		must(t, err)
		namespaces, err := core.Namespaces().List(ctx, metav1.ListOptions{})
		must(t, err)
		return len(accounts.Items) == len(namespaces.Items)
	})
	_, err = core.Pods("default").Create(ctx, foreign, metav1.CreateOptions{})
	must(t, err)
}

// pod returns a Pod with an image of its own. It is applied when the Pod after is ready.
func (w *prefetchWorld) pod(id, after, spec string) manifests.Object {
	namespace, name, _ := strings.Cut(id, "/")
	image := "example.com/prefetch/" + name + ":1"
	must(w.t, w.cluster.Registry.Add(w.t.Context(), image, tool))
	u := &unstructured.Unstructured{}
	must(w.t, yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: v1, kind: Pod, metadata: {namespace: %s, name: %s},
  spec: {containers: [{name: main, image: "%s", args: [serve, ":8080"]}], %s}}`, namespace, name, image, spec), &u.Object))
	if after != "" {
		u.SetAnnotations(map[string]string{"config.kubernetes.io/depends-on": "/namespaces/" + strings.Replace(after, "/", "/Pod/", 1)})
	}
	return manifests.Object{Unstructured: u}
}

func (w *prefetchWorld) finishFirstWave() {
	ctx, core := w.t.Context(), w.kube.CoreV1()
	must(w.t, core.ResourceQuotas("full").Delete(ctx, "none", metav1.DeleteOptions{}))
	_, err := core.Pods("open").Patch(ctx, "first", types.StrategicMergePatchType, []byte(`{"status":{"conditions":[{"type":"example.com/go","status":"True"}]}}`), metav1.PatchOptions{}, "status")
	must(w.t, err)
}

// requested returns the images in the order of their first request.
func (w *prefetchWorld) requested() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.images)
}

func (w *prefetchWorld) pods() []corev1.Pod {
	list, err := w.kube.CoreV1().Pods("").List(w.t.Context(), metav1.ListOptions{LabelSelector: prefetch.Label + "=true"})
	must(w.t, err)
	return list.Items
}

func (w *prefetchWorld) await(what string, holds func() bool) {
	w.t.Helper()
	if err := wait.PollUntilContextTimeout(w.t.Context(), 200*time.Millisecond, patience, true, func(context.Context) (bool, error) { return holds(), nil }); err != nil {
		w.t.Fatalf("wait for %s: %v; requested images: %v; prefetch pods: %+v", what, err, w.requested(), w.pods())
	}
}
