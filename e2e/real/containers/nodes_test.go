//go:build real

package containers

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/remotecommand"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// site is a namespace of a test.
type site struct {
	*testing.T
	config    *rest.Config
	kube      *kubernetes.Clientset
	namespace string
}

func newSite(t *testing.T, config *rest.Config) site {
	s := site{t, config, kubernetes.NewForConfigOrDie(config), namespaceOf(t)}
	_, err := s.kube.CoreV1().Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}, metav1.CreateOptions{})
	must(t, err)
	// The default account appears a moment later.
	_, err = s.kube.CoreV1().ServiceAccounts(s.namespace).Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "test"}}, metav1.CreateOptions{})
	must(t, err)
	return s
}

// serve starts a pod that serves on port 8080 and ignores SIGTERM, and waits until it is ready.
func (s site) serve(name, node string, change func(*corev1.PodSpec)) *corev1.Pod {
	s.Helper()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"app": name}}, Spec: corev1.PodSpec{
		ServiceAccountName: "test", NodeSelector: map[string]string{corev1.LabelHostname: node},
		Containers: []corev1.Container{{
			Name: "tool", Image: toolImage, Args: []string{"ignore", "", "say", "started", "serve", ":8080"},
			ReadinessProbe: &corev1.Probe{PeriodSeconds: 1, TimeoutSeconds: 30, ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(8080)}}},
		}},
	}}
	if change != nil {
		change(&pod.Spec)
	}
	_, err := s.kube.CoreV1().Pods(s.namespace).Create(s.Context(), pod, metav1.CreateOptions{})
	must(s.T, err)
	return s.awaitStart(name, 0)
}

// awaitStart waits until a pod is ready after at least this many restarts.
func (s site) awaitStart(name string, restarts int32) (pod *corev1.Pod) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), waitTimeout)
	defer cancel()
	source := cache.NewListWatchFromClient(s.kube.CoreV1().RESTClient(), "pods", s.namespace, fields.OneTermEqualSelector("metadata.name", name))
	_, err := watchtools.UntilWithSync(ctx, source, &corev1.Pod{}, nil, func(e watch.Event) (bool, error) {
		pod, _ = e.Object.(*corev1.Pod)
		return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.Ready && c.RestartCount >= restarts }), nil
	})
	if err != nil {
		s.Fatalf("pod %s: %v: %+v", name, err, pod)
	}
	return pod
}

// exec runs steps of the tool in a pod, and returns their output and error.
func (s site) exec(pod string, steps ...string) string {
	s.Helper()
	request := s.kube.CoreV1().RESTClient().Post().Namespace(s.namespace).Resource("pods").Name(pod).SubResource("exec").
		VersionedParams(&corev1.PodExecOptions{Command: append([]string{"/tool"}, steps...), Stdout: true, Stderr: true}, scheme.ParameterCodec)
	executor, err := remotecommand.NewWebSocketExecutor(s.config, "GET", request.URL().String())
	must(s.T, err)
	var stdout, stderr bytes.Buffer
	err = executor.StreamWithContext(s.Context(), remotecommand.StreamOptions{Stdout: &stdout, Stderr: &stderr})
	return fmt.Sprint(stdout.String(), stderr.String(), err)
}

func (s site) expect(got, want string) {
	s.Helper()
	if !strings.Contains(got, want) {
		s.Errorf("%q is not in: %s", want, got)
	}
}

// TestNetwork checks what a pod can reach, and what it cannot. TestTry covers Services and DNS.
func TestNetwork(t *testing.T) {
	t.Parallel()
	s := newSite(t, shared.Config)
	server := s.serve("server", "node-1", nil)
	s.serve("client", "node-2", nil)
	for url, want := range map[string]string{
		"http://" + server.Status.PodIP + ":8080": "server\n",
		"https://kubernetes.default":              "certificate signed by unknown authority",
		"http://192.0.2.1":                        "network is unreachable",
	} {
		var got string // CoreDNS and kube-proxy can start after their node is ready
		_ = wait.PollUntilContextTimeout(t.Context(), time.Second, waitTimeout, true, func(context.Context) (bool, error) {
			got = s.exec("client", "get", url)
			return strings.Contains(got, want), nil
		})
		s.expect(got, want)
	}
	// The proxy for image pulls must not be a way out.
	s.serve("proxied", "node-2", func(spec *corev1.PodSpec) {
		spec.Containers[0].Env = []corev1.EnvVar{{Name: "HTTPS_PROXY", Value: "http://10.245.0.1:3128"}}
	})
	s.expect(s.exec("proxied", "get", "https://example.com"), "Proxy Authentication Required")

	log, err := s.kube.CoreV1().Pods(s.namespace).GetLogs("server", &corev1.PodLogOptions{}).DoRaw(t.Context())
	must(t, err)
	s.expect(string(log), "started\n")
	// Webhooks and aggregated APIs take the same way.
	body, err := s.kube.CoreV1().Pods(s.namespace).ProxyGet("http", "server", "8080", "/", nil).DoRaw(t.Context())
	must(t, err)
	s.expect(string(body), "server\n")
}

func mountAt(path string, source corev1.VolumeSource) func(*corev1.PodSpec) {
	return func(spec *corev1.PodSpec) {
		spec.Volumes = []corev1.Volume{{Name: "v", VolumeSource: source}}
		spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "v", MountPath: path}}
	}
}

// TestVolume checks that a pod without root can write to a claim, and that another node has the data.
func TestVolume(t *testing.T) {
	t.Parallel()
	s := newSite(t, shared.Config)
	_, err := s.kube.CoreV1().PersistentVolumeClaims(s.namespace).Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: "data"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")}},
		},
	}, metav1.CreateOptions{})
	must(t, err)
	claim := mountAt("/data", corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}})
	s.serve("writer", "node-1", claim)
	s.serve("reader", "node-2", claim)
	s.expect(s.exec("writer", "write", "/data/file"), "<nil>")
	s.expect(s.exec("reader", "read", "/data/file"), "written\n")
}

// TestNodeHasItsOwnFiles checks that a DaemonSet that manages nodes cannot change this machine by accident.
func TestNodeHasItsOwnFiles(t *testing.T) {
	t.Parallel()
	s := newSite(t, shared.Config)
	s.serve("agent", "node-1", func(spec *corev1.PodSpec) {
		mountAt("/host", corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/"}})(spec)
		spec.Containers[0].SecurityContext = &corev1.SecurityContext{RunAsUser: new(int64(0))}
	})
	s.expect(s.exec("agent", "read", "/host"+tool), "no such file")
	s.expect(s.exec("agent", "read", "/host/etc/hostname"), "node-1\n")
	name := filepath.Base(work)
	for _, path := range []string{"/etc/" + name, "/usr/" + name, "/etc/ssl/certs/" + name} {
		s.expect(s.exec("agent", "write", "/host"+path), "<nil>")
		if os.Remove(path) == nil {
			t.Errorf("the pod wrote %s on this machine", path)
		}
	}
	devices := s.exec("agent", "list", "/host/dev")
	s.expect(devices, " null\n")
	if strings.Contains("\n"+devices, "\nD-") {
		t.Errorf("the node has a block device:\n%s", devices)
	}
}

// TestKilled kills every process of a cluster, as a reboot does. At the end, it removes the cluster
// while a pull hangs and a pod may ignore SIGTERM for a day.
func TestKilled(t *testing.T) {
	t.Parallel()
	c, err := realnodes.Start(t.Context(), realnodes.Options{Nodes: 1, Registry: hangFor("/hangs/")})
	must(t, err)
	t.Cleanup(func() {
		must(t, c.Stop())
		if left := usersOf(filepath.Dir(c.Dir)); len(left) > 0 {
			t.Errorf("left: %v", left)
		}
	})
	must(t, c.Registry.Add(t.Context(), toolImage, tool))
	s := newSite(t, c.Config)
	s.serve("stubborn", "node-1", func(spec *corev1.PodSpec) { spec.TerminationGracePeriodSeconds = new(int64(24 * 60 * 60)) })
	before := slices.DeleteFunc(usersOf(filepath.Dir(c.Dir)), func(p string) bool { return !strings.HasSuffix(p, " tool") })
	if len(before) != 1 {
		t.Fatalf("processes of the pod: %v", before)
	}

	must(t, process.StopBelow(t.Context(), c.Dir))
	s.awaitStart("stubborn", 1)
	if slices.Contains(usersOf(filepath.Dir(c.Dir)), before[0]) {
		t.Errorf("%s has survived its node", before[0])
	}
	s.expectHangingPull("example.com/hangs:1")
}

// hangFor lets a registry accept the requests whose path has this part, and never answer them.
func hangFor(part string) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, part) {
				<-r.Context().Done()
				return
			}
			next.ServeHTTP(w, r)
		})
	}
}

// expectHangingPull creates a pod, and waits until a verification names its pull as the reason.
func (s site) expectHangingPull(image string) {
	s.Helper()
	pod := manifests.Object{Unstructured: &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"name": "waits", "namespace": s.namespace},
		"spec": map[string]any{"serviceAccountName": "test", "containers": []any{map[string]any{"name": "main", "image": image}}},
	}}}
	body, err := pod.MarshalJSON()
	must(s.T, err)
	must(s.T, s.kube.CoreV1().RESTClient().Post().Namespace(s.namespace).Resource("pods").Body(body).Do(s.Context()).Error())
	got, want := "", "container main waits for the pull of image "+image
	_ = wait.PollUntilContextTimeout(s.Context(), time.Second, waitTimeout, false, func(ctx context.Context) (bool, error) {
		report, err := verify.Verify(ctx, []manifests.Object{pod}, verify.Options{Config: s.config})
		got = fmt.Sprintf("%+v, %v", report, err)
		return strings.Contains(got, want), nil
	})
	s.expect(got, want)
}
