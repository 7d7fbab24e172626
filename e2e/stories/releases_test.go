//go:build real

package stories

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/providers/local/assets"
)

// TestOldestAndNewest runs refloat try on the API servers of the first and the last supported
// release, with the example and with objects that only that release has.
func TestOldestAndNewest(t *testing.T) {
	parallel(t)
	own, err := casetest.Read("../testdata/releases.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for minor, patch := range map[int]string{builtin.Oldest: "1.33.13", builtin.Newest: "1.37.3"} {
		release := fmt.Sprint("1.", minor)
		t.Run(release, func(t *testing.T) {
			files := filesOf(t, "../testdata/shop", "shop/")
			if files["shop-own.yaml"] = own.Files[release+".yaml"]; files["shop-own.yaml"] == "" || !strings.HasPrefix(patch, release+".") {
				t.Fatalf("add Kubernetes %s to this test and to testdata/releases.txtar", release)
			}
			getKubernetes(t, release, patch)
			work, err := os.MkdirTemp(box.home, "try") // so that the sandbox ends with the tests
			if err != nil {
				t.Fatal(err)
			}
			cmd := exec.CommandContext(t.Context(), box.refloat, "try", ".", "--offline", "--kubernetes-version", release,
				"--timeout", "10m", "--report-dir", t.TempDir(), "-o", "json")
			var stderr bytes.Buffer
			cmd.Dir, cmd.Env, cmd.Stderr = newRepository(t, files).dir, append(os.Environ(), "TMPDIR="+work), &stderr
			out, err := cmd.Output()
			var result struct {
				Clusters []struct {
					Verdict string
					Drill   struct{ Matched int }
				}
			}
			if err != nil || json.Unmarshal(out, &result) != nil || len(result.Clusters) != 1 ||
				result.Clusters[0].Verdict != "yes" || result.Clusters[0].Drill.Matched < 12 {
				t.Errorf("%v\n%s\n%s", err, out, &stderr)
			}
		})
	}
}

// getKubernetes puts a release into the cache of the sandbox. If it cannot be downloaded, its patch release is
// built once, and offered like a download.
func getKubernetes(t *testing.T, release, patch string) {
	t.Helper()
	o := assets.Options{Version: release, From: assets.Official(), Only: []assets.Name{assets.Kubernetes}}
	if _, err := assets.Get(t.Context(), o); err == nil {
		return
	}
	file := filepath.Join(t.TempDir(), "kubernetes")
	if out, err := exec.CommandContext(t.Context(), "sh", "../real/releases/kubernetes.sh", patch, file).CombinedOutput(); err != nil {
		t.Fatalf("build Kubernetes %s: %v\n%s", patch, err, out)
	}
	program, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".sha256") {
			fmt.Fprintf(w, "%x", sha256.Sum256(program))
		} else {
			http.ServeFile(w, r, file)
		}
	}))
	defer server.Close()
	o.Version, o.From = patch, &assets.Sources{Releases: server.URL}
	if _, err := assets.Get(t.Context(), o); err != nil {
		t.Fatal(err)
	}
}
