package controller

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/recovery/check"
)

// imageRegistry serves an index for every tag. Repositories below private/ need a password.
type imageRegistry struct {
	host     string
	requests atomic.Int64
	// platforms has the architectures of a tag that is not the usual one; empty if it is deleted.
	platforms sync.Map
}

func newImageRegistry(t *testing.T) *imageRegistry {
	r := &imageRegistry{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		r.requests.Add(1)
		architectures, _ := r.platforms.LoadOrStore(path.Base(request.URL.Path), "amd64")
		_, password, _ := request.BasicAuth()
		switch {
		case strings.HasPrefix(request.URL.Path, "/v2/private/") && password != "canary":
			w.Header().Set("WWW-Authenticate", `Basic realm="images"`)
			w.WriteHeader(http.StatusUnauthorized)
		case architectures == "":
			w.WriteHeader(http.StatusNotFound)
		default:
			var variants []string
			for architecture := range strings.FieldsSeq(architectures.(string)) {
				variants = append(variants, fmt.Sprintf(`{"platform":{"os":"linux","architecture":%q}}`, architecture))
			}
			fmt.Fprintf(w, `{"schemaVersion":2,"manifests":[%s]}`, strings.Join(variants, ","))
		}
	}))
	t.Cleanup(server.Close)
	r.host = server.Listener.Addr().String()
	return r
}

// askRegistries gives each controller an empty memory of answers. It asks only loopback.
func (w *world) askRegistries(more func(*Options)) {
	w.configure = func(o *Options) {
		o.Images = check.ImageOptions{Registries: images.NewRegistries(w.clock.Now), Offline: true}
		if more != nil {
			more(o)
		}
	}
	w.replace()
}

// checkNow is refloat check --now. It returns one line for each finding.
func (w *world) checkNow() string {
	w.t.Helper()
	plan := w.planned()
	plan.Annotations = map[string]string{keys.AnnotationCheck: plan.ResourceVersion}
	w.must(w.store.Store.Update(w.t.Context(), plan))
	w.evaluate()
	var lines []string
	for _, b := range w.planned().Status.Check.Findings {
		lines = append(lines, fmt.Sprint(b.Severity, " ", b.Check, " ", b.Message))
	}
	return strings.Join(lines, "\n")
}

func podWith(name, image string) manifests.Object {
	return manifests.Object{Unstructured: &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Pod", "metadata": map[string]any{"namespace": "shop", "name": name},
		"spec": map[string]any{"containers": []any{map[string]any{"name": "main", "image": image}}, "imagePullSecrets": []any{map[string]any{"name": "pull"}}},
	}}}
}

// TestImagesAreAskedFor follows a cluster whose registry changes after a rebuild.
func TestImagesAreAskedFor(t *testing.T) {
	const many = 300
	w, registry := newWorld(t), newImageRegistry(t)
	w.askRegistries(nil)
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{Namespace: namespace, Name: "pull", Data: map[string][]byte{
		".dockerconfigjson": fmt.Appendf(nil, `{"auths":{"%s/private":{"username":"me","password":"canary"}}}`, registry.host),
	}}))
	w.ready(func(p *v1beta1.RecoveryPlan) {
		p.Spec.BootstrapSecrets = append(p.Spec.BootstrapSecrets, v1beta1.BootstrapSecret{SecretRef: v1beta1.LocalSecretReference{Name: "pull"}, Namespace: "shop"})
		p.Spec.DependencyMirrors = []v1beta1.Mirror{{From: "oci://docker.io/bitnami", To: "oci://" + registry.host + "/copies"}}
	})
	expect := func(what string, requests int64, findings ...string) {
		t.Helper()
		registry.requests.Store(0)
		got := w.checkNow()
		if n := registry.requests.Load(); requests >= 0 && n != requests {
			t.Errorf("%s: %d requests, want %d", what, n, requests)
		}
		lines := strings.FieldsFunc(got, func(c rune) bool { return c == '\n' })
		if len(lines) != len(findings) {
			t.Fatalf("%s: got\n%s\nwant %q", what, got, findings)
		}
		for i, want := range findings {
			if start, end, _ := strings.Cut(want, "…"); !strings.HasPrefix(lines[i], start) || !strings.Contains(lines[i], end) {
				t.Errorf("%s: got %q, want %q", what, lines[i], want)
			}
		}
	}
	for i := range many {
		w.engine.state = append(w.engine.state, podWith(fmt.Sprint("p", i), fmt.Sprintf("%s/web:%d", registry.host, i)))
	}
	expect("the first check", many)
	w.clock.Step(23 * time.Hour)
	expect("the same day", 0)

	w.engine.state = append(w.engine.state[:3], podWith("db", registry.host+"/private/db:db"), podWith("cache", "bitnami/redis:redis"), podWith("far", "example.com/far:1"), podWith("proxy", "bitnami/nginx:nginx"))
	w.requestRun("first", v1beta1.OperationRebuild)
	w.succeeds("first")
	expect("after a rebuild", 0)

	registry.platforms.Store("0", "")
	w.clock.Step(time.Hour)
	w.requestRun("second", v1beta1.OperationTeardown)
	w.failsWith("second", v1beta1.ReasonUnrecoverable, "Images", "/web:0")
	registry.platforms.Store("0", "amd64")
	expect("after the fix", 1)

	registry.platforms.Store("2", "arm64")
	registry.platforms.Store("redis", "")
	w.replace()
	expect("after a restart", -1,
		"Blocker Images Pod shop/p2 needs…only for linux/arm64, not for linux/amd64",
		"Blocker Images Pod shop/cache needs…docker.io/bitnami/ has been gone")

	w.engine.clusterDigest = "with other nodes"
	expect("other Cluster API manifests", -1, "Blocker Images Pod shop/cache needs", "Warning Images")
	w.engine.clusterDigest = ""

	setPolicy := func(policy v1beta1.ImagePolicy) {
		plan := w.planned()
		plan.Spec.Check.Images = policy
		w.must(w.store.Store.Update(t.Context(), plan))
	}
	setPolicy(v1beta1.ImagesWarn)
	expect("Warn", 2, "Warning Images 2 images cannot be pulled")
	setPolicy(v1beta1.ImagesSkip)
	expect("Skip", 0)
}
