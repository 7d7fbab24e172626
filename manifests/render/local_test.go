package render

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// TestRemoteFileOnThisMachine checks that files on this machine are rejected unless an
// administrator allows it.
func TestRemoteFileOnThisMachine(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("it was asked") }))
	t.Cleanup(server.Close)
	if _, err := download(t.Context(), server.URL+"/all.yaml"); err == nil || !strings.Contains(err.Error(), httpclient.AllowEnv) {
		t.Errorf("the error: %v", err)
	}
}
