//go:build e2e

package stories

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	localsandbox "github.com/refloat-dev/refloat/providers/local/sandbox"
)

// TestExtendedReports checks the reports of two drills: every format, the trend, and that the store has
// them after a run is deleted.
func TestExtendedReports(t *testing.T) {
	parallel(t)
	const name = "reported"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	out := t.TempDir()
	applyPlan(t, repo.plan(t, name, "", "state"))
	box.must(t, "drill", name, "-n", "default", "--reason", `<script>alert("monthly")</script>`, "--report-dir", out)
	box.must(t, "drill", name, "-n", "default")

	pages, err := filepath.Glob(filepath.Join(out, "*.html"))
	if err != nil || len(pages) != 1 {
		t.Fatalf("pages %v, %v", pages, err)
	}
	first := strings.TrimSuffix(filepath.Base(pages[0]), ".html")
	for _, extension := range []string{".json", ".txt", ".md", ".junit.xml"} {
		if about, err := os.Stat(filepath.Join(out, first+extension)); err != nil || about.Size() == 0 {
			t.Errorf("%s: %v", extension, err)
		}
	}
	t.Run("in a browser", func(t *testing.T) { opensInBrowser(t, pages[0]) })

	if trend := box.must(t, "report", "--trend", name, "-n", "default").stdout; !strings.Contains(trend, "2 measured") || !strings.Contains(trend, "against "+first) {
		t.Errorf("the trend:\n%s", trend)
	}
	check(t, as(t, "ada").Delete(t.Context(), &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: first}}))
	store, key := localsandbox.ControllerStore(box.dir)
	if r := box.must(t, "report", "--since", "2020-01-01", name, "-n", "default", "--store", store, "--store-key", key); !strings.Contains(r.stdout, first) || !strings.Contains(r.stderr, "Checked 2 reports") {
		t.Errorf("the reports in the store:\n%s%s", r.stdout, r.stderr)
	}
}

// opensInBrowser loads a page in Chromium without network access.
func opensInBrowser(t *testing.T, page string) {
	var browser string
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			browser = path
			break
		}
	}
	if browser == "" {
		t.Fatal("no Chromium is installed: apt-get install chromium")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	picture := filepath.Join(t.TempDir(), "page.png")
	profile := t.TempDir()
	chromium := func(what string) string {
		var output, log bytes.Buffer
		cmd := exec.CommandContext(ctx, browser, "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run", "--user-data-dir="+profile,
			"--host-resolver-rules=MAP * ~NOTFOUND", "--disable-background-networking", "--enable-logging=stderr", what, "file://"+page)
		cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &output, &log, time.Second
		if err := cmd.Run(); err != nil {
			t.Fatalf("%s: %v\n%s", what, err, log.String())
		}
		for _, bad := range []string{"CONSOLE", "Refused to", "violates the following"} {
			if strings.Contains(log.String(), bad) {
				t.Errorf("the browser complains:\n%s", log.String())
			}
		}
		return output.String()
	}
	dom := chromium("--dump-dom")
	for _, want := range []string{"<svg", "recovered ", "Critical path", `&lt;script&gt;alert("monthly")&lt;/script&gt;`} {
		if !strings.Contains(dom, want) {
			t.Errorf("the browser does not show %q", want)
		}
	}
	if strings.Contains(dom, "<script") {
		t.Error("the browser found a script")
	}
	chromium("--screenshot=" + picture)
	if about, err := os.Stat(picture); err != nil || about.Size() < 10_000 {
		t.Errorf("the picture: %v, %v", about, err)
	}
}
