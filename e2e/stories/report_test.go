//go:build e2e

package stories

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	localsandbox "github.com/refloat-dev/refloat/providers/local/sandbox"
)

// TestDrillsAndTheirReports drills a repository that has an unknown controller with cloud credentials.
func TestDrillsAndTheirReports(t *testing.T) {
	parallel(t)
	s := &story{name: "reported", repo: newRepository(t, map[string]string{"state/a.yaml": aNamespace + mover + aClaim})}
	s.step(t, "the unknown controller stops a drill", unknownControllerStopsADrill)
	s.step(t, "with an override, two drills have reports", reportsOfTwoDrills)
}

const mover = `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mover, namespace: default}
spec:
  selector: {matchLabels: {app: mover}}
  template:
    metadata: {labels: {app: mover}}
    spec: {containers: [{name: mover, image: "registry.example.com/mover:1", env: [{name: AWS_SECRET_ACCESS_KEY, value: geheim}]}]}
`

const aClaim = `
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// unknownControllerStopsADrill checks that nothing is created, and that the error contains the fix.
func unknownControllerStopsADrill(t *testing.T, s *story) {
	plan := s.repo.plan(t, s.name, "", "state")
	for _, args := range [][]string{{"plan", "-f", plan, "--drill"}, {"drill", "-f", plan}} {
		r := box.run(t, args...)
		for _, want := range []string{"Deployment.apps default/mover", "AWS_SECRET_ACCESS_KEY of container mover", "state/a.yaml:", "to spec.drill.overrides of the plan"} {
			if r.code == 0 || !strings.Contains(r.stderr, want) {
				t.Errorf("%s: exit code %d, and it does not say %q:\n%s", args[0], r.code, want, r.stderr)
			}
		}
		if strings.Contains(r.stderr+r.stdout, "geheim") {
			t.Errorf("%s says a secret", args[0])
		}
	}
	assertNoClusters(t, s.name)
}

// reportsOfTwoDrills checks every format, the trend, and that the store has the reports after a run is deleted.
func reportsOfTwoDrills(t *testing.T, s *story) {
	name, out := s.name, t.TempDir()
	applyPlan(t, s.repo.plan(t, name, "  drill: {overrides: [{kind: Deployment, name: mover, action: ScaleToZero}]}\n", "state"))
	box.must(t, "drill", name, "-n", "default", "--report-dir", out)
	box.must(t, "drill", name, "-n", "default")
	assertNoClusters(t, name)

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

	box.run(t, "report", first, "-n", "default").says(t, 0, "No backup was restored. Refloat did not restore 1 volume: default/db.")
	box.run(t, "report", "--since", "2020-01-01", name, "-n", "default", "--operation", "drill").says(t, 0, first, "Median ", "2 runs: 2 succeeded")
	check(t, as(t, "ada").Delete(t.Context(), &v1beta1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: first}}))
	store, key := localsandbox.ControllerStore(box.dir)
	if r := box.must(t, "report", "--since", "2020-01-01", name, "-n", "default", "--store", store, "--store-key", key); !strings.Contains(r.stdout, first) || !strings.Contains(r.stderr, "Checked 2 reports") {
		t.Errorf("the reports in the store:\n%s%s", r.stdout, r.stderr)
	}
}
