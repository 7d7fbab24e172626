package chart

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// TestLocalServersAreRejected checks that chart repositories and registries cannot lead to this
// machine, unless an administrator allows it.
func TestLocalServersAreRejected(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("it was asked") }))
	t.Cleanup(server.Close)
	for _, ref := range []Ref{
		{Repository: server.URL, Name: "demo", Version: "1.0.0"},
		{Repository: strings.Replace(server.URL, "http://", "oci://", 1), Name: "demo", Version: "1.0.0", PlainHTTP: true},
	} {
		if _, err := (&Fetcher{}).Fetch(t.Context(), ref); err == nil || !strings.Contains(err.Error(), httpclient.AllowEnv) {
			t.Errorf("%s: %v", ref.Repository, err)
		}
	}
}
