//go:build e2e

package hub

import (
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/recovery"
)

// serve starts an HTTPS server, and returns its URL and its CA.
func serve(t *testing.T, handler http.HandlerFunc) (string, []byte) {
	server := httptest.NewTLSServer(handler)
	t.Cleanup(server.Close)
	return server.URL, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
}

func kubeconfigOf(t *testing.T, config *rest.Config) []byte {
	t.Helper()
	raw, err := testenv.Kubeconfig(config)
	must(t, err)
	return raw
}

func TestHubsFollowTheAddressRules(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	if err := fails(t, argo(t, "dev"), v1beta1.CallDetach, httpclient.AllowEnv); recovery.AsFault(err) == nil {
		t.Errorf("%v is not a Fault", err)
	}
}

func TestCommandsReachTheirManagementCluster(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	r := argo(t, "missing")
	r.Management = plane.Config
	fails(t, r, v1beta1.CallDetach, "does not exist")
	r.Kubeconfig = kubeconfigOf(t, &rest.Config{Host: argoInCluster, BearerToken: "wrong"})
	fails(t, r, v1beta1.CallDetach, "Unauthorized") // the credentials of the user are not used
	r.Kubeconfig = kubeconfigOf(t, &rest.Config{Host: "https://169.254.169.254", BearerToken: "wrong"})
	fails(t, r, v1beta1.CallDetach, "not allowed")
}

func TestBadAnswers(t *testing.T) {
	for want, handler := range map[string]http.HandlerFunc{
		"larger than 64 MiB": func(w http.ResponseWriter, _ *http.Request) {
			chunk := make([]byte, 1<<20)
			for err := error(nil); err == nil; {
				_, err = w.Write(chunk)
			}
		},
		"the server redirects": func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, "/canary", http.StatusFound) },
		"invalid response": func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.Write([]byte(`{"token": "canary"}`))
		},
	} {
		url, ca := serve(t, handler)
		r := request(t, v1beta1.Hub{Name: "acm", Type: "OCM"})
		r.Kubeconfig = kubeconfigOf(t, &rest.Config{Host: url, BearerToken: "token", TLSClientConfig: rest.TLSClientConfig{CAData: ca}})
		if err := fails(t, r, v1beta1.CallDetach, want); strings.Contains(err.Error(), "canary") {
			t.Errorf("the error quotes the answer: %v", err)
		}
	}
}
