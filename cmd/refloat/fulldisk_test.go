package main

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

// TestFullDiskIsTheReason checks that errors of a sandbox mention a full disk, and only then.
func TestFullDiskIsTheReason(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/fine" {
			http.Error(w, "dial unix etcd:1: connection refused", http.StatusInternalServerError)
		}
	}))
	defer server.Close()
	full := error(&controlplane.FullDiskError{Dir: "/box", Free: 3 << 20})
	for _, c := range []struct {
		path string
		disk error
		says string
	}{
		{"/fine", full, ""},
		{"/runs", nil, ""},
		{"/runs", full, "read the run: the sandbox cannot answer: the disk of /box is full: 3 MB free, but a control plane needs 128 MB"},
	} {
		client := http.Client{Transport: diskExplainer{next: http.DefaultTransport, check: func() error { return c.disk }}}
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server.URL+c.path, nil)
		if err != nil {
			t.Fatal(err)
		}
		response, err := client.Do(request)
		if err == nil {
			response.Body.Close()
		}
		if got := explain(err, "read the run"); got == nil && c.says != "" || got != nil && got.Error() != c.says {
			t.Errorf("%s: %v, want %q", c.path, got, c.says)
		}
	}
}

func TestSandboxTrouble(t *testing.T) {
	part := func(name string, running bool) sandbox.Component {
		return sandbox.Component{Name: name, Running: running}
	}
	for name, c := range map[string]struct {
		status sandbox.Status
		says   string
		fails  bool
	}{
		"all is well":        {sandbox.Status{Components: []sandbox.Component{part("etcd", true)}}, "", false},
		"etcd ended":         {sandbox.Status{Components: []sandbox.Component{part("etcd", false)}}, "to fix it: refloat sandbox up", true},
		"full":               {sandbox.Status{Disk: "full", Components: []sandbox.Component{part("etcd", false)}}, "full; to fix it: refloat sandbox up then", true},
		"full, supervised":   {sandbox.Status{Disk: "full", Components: []sandbox.Component{part("etcd", false), part(sandbox.Supervisor, true)}}, "full; then the sandbox continues", true},
		"full, and it works": {sandbox.Status{Disk: "full", Components: []sandbox.Component{part("etcd", true), part(sandbox.Supervisor, true)}}, "full; ", false},
	} {
		var output bytes.Buffer
		err := sandboxTrouble(terminal{Err: &output}, c.status)
		if (err != nil) != c.fails || !strings.Contains(output.String(), c.says) || c.says == "" && output.Len() > 0 {
			t.Errorf("%s: %v, %q", name, err, output.String())
		}
	}
}
