//go:build real

package ui_test

import (
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/ui"
)

var screenshots = flag.String("screenshots", "", "directory for the screenshots of TestBrowser")

// TestBrowser runs browser/page.test.mjs against pages on a real API server. It plays the controller
// when the script asks for it.
func TestBrowser(t *testing.T) {
	if os.Getenv("CHROMIUM") == "" {
		t.Fatal("needs Chromium and Node.js: make test-real SUITE=browser")
	}
	const namespace, user = "fleet", "ana@example.com"
	c := seed(t, team(t, namespace))
	grant(t, seed(t, broken(t, "retail")), "retail", user, "refloat-operator")
	developer := httptest.NewServer(ui.Local(t.Context(), options(grant(t, c, namespace, "dana", "refloat-developer"), namespace), key))
	defer developer.Close()
	local := httptest.NewServer(ui.Local(t.Context(), options(grant(t, c, namespace, user, "refloat-operator", "refloat-approver"), namespace), key))
	defer local.Close()
	approver := httptest.NewServer(ui.Local(t.Context(), options(grant(t, c, namespace, "lin", "refloat-approver"), namespace), key))
	defer approver.Close()
	shared := httptest.NewTLSServer(ui.Shared(t.Context(), options(plane.Config, "")))
	defer shared.Close()
	controller := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		run := &v1beta1.RecoveryRun{}
		err := c.Get(r.Context(), client.ObjectKey{Namespace: namespace, Name: "preview-wake"}, run)
		if err == nil {
			if run.Status.Progress.Wave++; r.URL.Path == "/finish" {
				finish(run, 7*time.Minute)
			}
			err = c.Status().Update(r.Context(), run)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	}))
	defer controller.Close()

	script := exec.CommandContext(t.Context(), "node", "--test-reporter=spec", "browser/page.test.mjs")
	script.Stdout, script.Stderr = t.Output(), t.Output()
	script.Env = append(os.Environ(), "SCREENSHOTS="+*screenshots, "LOCAL_URL="+ui.LocalURL(local.Listener.Addr(), key),
		"APPROVER_URL="+ui.LocalURL(approver.Listener.Addr(), key), "SHARED_URL="+shared.URL, "CONTROLLER_URL="+controller.URL, "VIEWER_TOKEN="+tokenWith(t, c, namespace, "viewer", "refloat-viewer"))
	script.Env = append(script.Env, "DEVELOPER_URL="+ui.LocalURL(developer.Listener.Addr(), key))
	must(t, script.Run())
	assertActions(t, c, namespace, user, "lin")
}
