package verify_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// forbidSecrets answers lists of Secrets like an API server without that permission.
type forbidSecrets struct{ http.RoundTripper }

func (f forbidSecrets) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Path != "/api/v1/secrets" {
		return f.RoundTripper.RoundTrip(r)
	}
	w := httptest.NewRecorder()
	w.WriteHeader(http.StatusForbidden)
	return w.Result(), nil
}

func TestCompareNeverPassesOnAnError(t *testing.T) {
	limited := rest.CopyConfig(plane.Config)
	limited.Wrap(func(next http.RoundTripper) http.RoundTripper { return forbidSecrets{next} })
	for want, config := range map[string]*rest.Config{"are the same cluster": plane.Config, "cluster b: list secrets": limited} {
		p, err := verify.Compare(t.Context(), verify.Side{Name: "a", Config: plane.Config}, verify.Side{Name: "b", Config: config}, nil)
		if p != nil || err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %+v and %v, want %q", p, err, want)
		}
	}
}

func TestVerifyHidesCredentials(t *testing.T) {
	settings := testenv.Object(map[string]any{"apiVersion": "v1", "kind": "ConfigMap",
		"metadata": map[string]any{"namespace": "hidden", "name": "settings"}, "data": map[string]any{"copy": "none", "level": "info", "token": "Canary-Git"}})
	objects := []manifests.Object{testenv.Namespace("hidden"), settings}
	applied(t, objects)
	secret := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "live"}, "stringData": map[string]any{"k": "Canary-1"},
	}}
	c := client(t).Resource(secrets).Namespace("hidden")
	if _, err := c.Create(t.Context(), secret, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	defer c.Delete(t.Context(), "live", metav1.DeleteOptions{})
	_, err := client(t).Resource(secrets.GroupVersion().WithResource("configmaps")).Namespace("hidden").Patch(t.Context(), "settings", types.MergePatchType,
		[]byte(`{"data":{"copy":"is Canary-1","level":"verbose","token":"Canary-2"}}`), metav1.PatchOptions{FieldManager: "kubectl-edit"})
	if err != nil {
		t.Fatal(err)
	}
	r := verified(t, objects, verify.Options{})
	if said := fmt.Sprint(r.Changed); len(r.Changed) != 1 || len(r.Changed[0].Changes) != 3 || strings.Contains(said, "Canary") || !strings.Contains(said, "verbose") {
		t.Errorf("changed: %s", said)
	}

	// Without the values of the Secrets, any value may be one of them.
	onlyMetadata := rest.CopyConfig(plane.Config)
	onlyMetadata.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if strings.Contains(r.Header.Get("Accept"), "PartialObjectMetadata") {
				return next.RoundTrip(r)
			}
			return forbidSecrets{next}.RoundTrip(r)
		})
	})
	r, err = verify.Verify(t.Context(), objects, verify.Options{Config: onlyMetadata, Simulated: true})
	if err != nil || len(r.Changed) != 1 || strings.Contains(fmt.Sprint(r.Changed), "verbose") {
		t.Errorf("report %+v, error %v", r, err)
	}
}

// BenchmarkCompare prints how long it takes to read and compare two clusters with 5,000 objects each.
func BenchmarkCompare(b *testing.B) {
	other, err := testenv.Start(b.Context(), testenv.Options{})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { other.Stop(context.Background()) })
	var objects []manifests.Object
	for i := range 5000 {
		text := "apiVersion: v1, kind: ConfigMap, data: {text: " + strings.Repeat("x", 500) + "}"
		switch {
		case i%25 == 0:
			text = "apiVersion: v1, kind: Service, spec: {ports: [{port: 80}]}"
		case i%25 == 1:
			text = "apiVersion: apps/v1, kind: Deployment, spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}}"
		case i%5 == 2:
			text = fmt.Sprintf("apiVersion: v1, kind: Secret, stringData: {token: Token-%d}", i)
		}
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(fmt.Appendf(nil, "{metadata: {name: o%d, namespace: default}, %s}", i, text), u); err != nil {
			b.Fatal(err)
		}
		objects = append(objects, manifests.Object{Unstructured: u})
	}
	sides := []verify.Side{{Name: "a", Config: plane.Config, Objects: objects}, {Name: "b", Config: other.Config, Objects: objects}}
	for _, side := range sides {
		g, err := order.Build(objects, order.Options{Simulated: true})
		if err == nil {
			_, err = apply.Run(b.Context(), g, apply.Options{Config: side.Config, Simulated: true, Timeout: 5 * time.Minute})
		}
		if err != nil {
			b.Fatal(err)
		}
	}
	start := time.Now()
	p, err := verify.Compare(b.Context(), sides[0], sides[1], nil)
	if err != nil {
		b.Fatal(err)
	}
	if !p.Identical || p.Compared < len(objects) {
		b.Fatalf("%d objects compared: %+v", p.Compared, p.Differences)
	}
	fmt.Fprintf(os.Stdout, "compare.5000_objects_ms %d ms\n", time.Since(start).Milliseconds())
}
