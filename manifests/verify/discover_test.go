package verify

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/manifests"
)

// withBrokenAPI returns an API server that has one API group, which does not respond.
func withBrokenAPI(t *testing.T, group string) *rest.Config {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch r.URL.Path {
		case "/api":
			fmt.Fprint(w, `{"kind":"APIVersions"}`)
		case "/version", "/api/v1/namespaces/kube-system":
			fmt.Fprint(w, `{"apiVersion":"v1","kind":"Namespace"}`)
		case "/apis":
			fmt.Fprintf(w, `{"kind":"APIGroupList","groups":[{"name":%q,"versions":[{"groupVersion":"%[1]s/v1","version":"v1"}]}]}`, group)
		default:
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	t.Cleanup(server.Close)
	return &rest.Config{Host: server.URL}
}

func TestBrokenAggregatedAPI(t *testing.T) {
	for name, test := range map[string]struct {
		broken, rendered string
		fails            bool
	}{
		"metrics":                      {"metrics.k8s.io", "example.com", false},
		"metrics of an adapter":        {"external.metrics.k8s.io", "example.com", false},
		"an API that can store extras": {"projectcalico.org", "example.com", true},
		"an API of a rendered object":  {"metrics.k8s.io", "metrics.k8s.io", true},
	} {
		object := &unstructured.Unstructured{Object: parse(t, `{"apiVersion":"`+test.rendered+`/v1","kind":"Thing","metadata":{"name":"a"}}`)}
		_, err := Verify(t.Context(), []manifests.Object{{Unstructured: object}}, Options{Config: withBrokenAPI(t, test.broken)})
		if (err != nil) != test.fails || err != nil && !strings.Contains(err.Error(), "does not answer for "+test.broken) {
			t.Errorf("%s: got the error %v; want one: %t", name, err, test.fails)
		}
	}
}
