//go:build real

package html

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/recovery/report"
)

var screenshots = flag.String("screenshots", "", "directory for the image of the report in the file DRILL_REPORT")

// TestFirstPagePrints prints reports with Chromium, on A4 and on Letter.
func TestFirstPagePrints(t *testing.T) {
	if os.Getenv("CHROMIUM") == "" {
		t.Fatal("needs Chromium and Node.js: make test-real SUITE=browser")
	}
	dir := t.TempDir()
	for name, r := range map[string]*report.Report{"usual.html": reporttest.Report(20), "crowded.html": reporttest.Crowded()} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(render(t, r)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	script := exec.CommandContext(t.Context(), "node", "--test-reporter=spec", "../../../fleet/ui/browser/report.test.mjs")
	script.Stdout, script.Stderr = t.Output(), t.Output()
	script.Env = append(os.Environ(), "REPORTS="+dir, "SCREENSHOTS="+*screenshots)
	if err := script.Run(); err != nil {
		t.Fatal(err)
	}
}
