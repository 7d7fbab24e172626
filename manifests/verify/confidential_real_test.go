//go:build e2e

package verify_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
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
	if message := fmt.Sprint(r.Changed); len(r.Changed) != 1 || len(r.Changed[0].Changes) != 3 || strings.Contains(message, "Canary") || !strings.Contains(message, "verbose") {
		t.Errorf("changed: %s", message)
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
