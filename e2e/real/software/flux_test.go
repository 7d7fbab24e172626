//go:build real

package software

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// TestFluxTakesOver rebuilds a repository that installs Flux. Its controllers then fetch the same
// commit and must change nothing. A second commit shows that they are in charge.
func TestFluxTakesOver(t *testing.T) {
	w := start(t, "source-controller", "kustomize-controller", "greeter", "relay")
	w.vendor("source-controller", "github.com/fluxcd/source-controller", "config")
	w.vendor("kustomize-controller", "github.com/fluxcd/kustomize-controller", "config")
	w.serveGit()
	rendered := w.render("clusters/flux")
	w.apply(rendered)

	w.awaitFlux(rendered.Commit)
	if changes := w.changesOfFlux(); len(changes) > 0 {
		t.Errorf("Flux changed %q", changes)
	}
	w.assertFirstPods()
	w.assertMatch(rendered)

	w.files["apps/kustomization.yaml"] = strings.Replace(w.files["apps/kustomization.yaml"], "GREETING=hello", "GREETING=hi", 1)
	next := w.render("clusters/flux")
	w.awaitFlux(next.Commit)
	if got := w.changesOfFlux(); !slices.Contains(got, "Deployment/greeter/web configured") {
		t.Errorf("for the second commit, Flux changed only %q", got)
	}
	// The ConfigMap that Refloat created would be extra if Flux had not pruned it.
	must(t, w.await(deployments, "greeter", "web", rolledOut))
	w.assertMatch(next)
}

// serveGit serves the repository on a socket for testdata/relay.
func (w *world) serveGit() {
	w.t.Helper()
	dir := filepath.Join(w.volumes, "git")
	must(w.t, os.MkdirAll(dir, 0o755))
	socket := filepath.Join(dir, "socket")
	listener, err := (&net.ListenConfig{}).Listen(w.t.Context(), "unix", socket)
	must(w.t, err)
	must(w.t, os.Chmod(socket, 0o666))
	address, err := url.Parse(w.server.URL(""))
	must(w.t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(w.server.CA())
	proxy := httputil.NewSingleHostReverseProxy(address)
	proxy.Transport = &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}
	server := &http.Server{Handler: proxy, ReadHeaderTimeout: waitTimeout}
	go func() { _ = server.Serve(listener) }() // until Close
	w.t.Cleanup(func() { _ = server.Close() })
}

// awaitFlux waits until Flux has applied a commit.
func (w *world) awaitFlux(commit string) {
	w.t.Helper()
	kustomizations := schema.GroupVersionResource{Group: "kustomize.toolkit.fluxcd.io", Version: "v1", Resource: "kustomizations"}
	for _, name := range []string{"flux-system", "operator", "apps"} {
		must(w.t, w.await(kustomizations, "flux-system", name, func(u *unstructured.Unstructured) bool {
			revision, _, _ := unstructured.NestedString(u.Object, "status", "lastAppliedRevision")
			return strings.HasSuffix(revision, commit) && condition(u, "Ready")["status"] == "True"
		}))
	}
}

// changesOfFlux returns the objects that kustomize-controller has not found unchanged, such as
// "Deployment/shop/web configured". It reads the log, because events can be late or missing.
func (w *world) changesOfFlux() (changes []string) {
	w.t.Helper()
	ctx, pods := w.t.Context(), w.kube.CoreV1().Pods("flux-system")
	list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: "app=kustomize-controller"})
	if err != nil || len(list.Items) != 1 {
		w.t.Fatalf("want one pod of kustomize-controller: %v, %v", list, err)
	}
	log, err := pods.GetLogs(list.Items[0].Name, &corev1.PodLogOptions{}).DoRaw(ctx)
	must(w.t, err)
	unchanged := map[string]bool{}
	for line := range strings.Lines(string(log)) {
		var entry struct{ Output map[string]string }
		_ = json.Unmarshal([]byte(line), &entry) // most lines have no output
		for object, action := range entry.Output {
			if action == "unchanged" {
				unchanged[object] = true
			} else {
				changes = append(changes, object+" "+action)
			}
		}
	}
	if len(unchanged) == 0 {
		w.t.Fatalf("no results in the log of kustomize-controller:\n%s", log)
	}
	w.t.Logf("Flux found %d objects unchanged, and changed %q", len(unchanged), changes)
	return changes
}

// assertFirstPods checks that no Deployment was changed after it was created.
func (w *world) assertFirstPods() {
	w.t.Helper()
	list, err := w.kube.AppsV1().Deployments("").List(w.t.Context(), metav1.ListOptions{})
	must(w.t, err)
	for _, d := range list.Items {
		if d.Generation != 1 {
			w.t.Errorf("Deployment %s/%s has generation %d", d.Namespace, d.Name, d.Generation)
		}
	}
}

func rolledOut(deployment *unstructured.Unstructured) bool {
	observed, _, _ := unstructured.NestedInt64(deployment.Object, "status", "observedGeneration")
	return observed == deployment.GetGeneration() && condition(deployment, "Progressing")["reason"] == "NewReplicaSetAvailable"
}
