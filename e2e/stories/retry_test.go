//go:build e2e

package stories

import (
	"encoding/json"
	"strings"
	"testing"
)

// TestExtendedRetry fixes the repository after a failed rebuild and continues with its cluster.
func TestExtendedRetry(t *testing.T) {
	parallel(t)
	const name = "retried"
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace, "state/b.yaml": `
apiVersion: v1
kind: Service
metadata: {name: broken, namespace: default}
spec: {ports: [{port: 70000}]}
`})
	r := box.run(t, "rebuild", "-f", repo.plan(t, name, "", "state")) // there is no cluster, so nothing to confirm
	if r.code != 1 || !strings.Contains(r.stderr, "refloat run retry "+name) && !strings.Contains(r.stderr, "Service default/broken") {
		t.Fatalf("exit code %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	failed := box.must(t, "get", "runs", "-n", "default", "-o", "json").stdout
	id := runOf(t, failed, name)
	before := clusterUID(t, name)
	if why := box.run(t, "why", id, "-n", "default").stdout; !strings.Contains(why, "refloat run retry "+id) {
		t.Errorf("why does not speak of a retry:\n%s", why)
	}

	commit := repo.commit(t, map[string]string{"state/b.yaml": `
apiVersion: v1
kind: Service
metadata: {name: broken, namespace: default}
spec: {ports: [{port: 7000}]}
`})
	again := box.must(t, "run", "retry", id, "-n", "default")
	if after := clusterUID(t, name); after != before {
		t.Errorf("the retry made another cluster: %s, then %s", before, after)
	}
	if !strings.Contains(again.stdout+again.stderr, commit[:12]) {
		t.Errorf("it does not speak of commit %s:\n%s%s", commit, again.stdout, again.stderr)
	}
	box.must(t, "verify", name, "-n", "default")
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
	box.run(t, "run", "retry", id, "-n", "default").says(t, 2, "its cluster no longer exists")
	box.run(t, "teardown", name, "-n", "default").says(t, 0, "does not exist; nothing was changed")
}

// TestExtendedRetryFixesAWorkload fixes a Deployment that no node can run. The retry must update it
// and leave unchanged objects alone.
func TestExtendedRetryFixesAWorkload(t *testing.T) {
	mostlyWaits(t)
	const name = "mended"
	web := func(selector string) string {
		return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web, namespace: default}\n" +
			"spec:\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n" +
			"    spec:\n      containers: [{name: web, image: web}]\n" + selector
	}
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace, "state/web.yaml": web("      nodeSelector: {no: such-node}\n")})
	r := box.run(t, "rebuild", "-f", repo.plan(t, name, "  waves: {timeout: 30s}\n", "state"), "--confirm", name)
	if r.code != 1 || !strings.Contains(r.stderr, "Deployment.apps default/web") {
		t.Fatalf("exit code %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	id := runOf(t, box.must(t, "get", "runs", "-n", "default", "-o", "json").stdout, name)
	if r := box.run(t, "verify", name, "-n", "default"); r.code != 1 || !strings.Contains(r.stderr, "run "+id+", which failed in Waves") {
		t.Errorf("verify before a run succeeded: exit code %d\n%s%s", r.code, r.stdout, r.stderr)
	}

	repo.commit(t, map[string]string{"state/web.yaml": web("")})
	again := box.must(t, "run", "retry", id, "-n", "default", "-o", "json").stdout
	report := parseReport(t, again)
	assertVerified(t, report)
	for _, wave := range report.Waves {
		for _, o := range wave.Objects {
			if changed := strings.Contains(o.ID, "web"); o.Adopted == changed {
				t.Errorf("%s: adopted %t", o.ID, o.Adopted)
			}
		}
	}
	box.must(t, "verify", name, "-n", "default")
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}

// runOf returns the run of a plan from the output of refloat get runs.
func runOf(t *testing.T, list, plan string) string {
	t.Helper()
	var runs struct {
		Items []struct {
			Metadata struct{ Name string }
			Spec     struct{ PlanRef struct{ Name string } }
		}
	}
	if err := json.Unmarshal([]byte(list), &runs); err != nil {
		t.Fatal(err)
	}
	for _, run := range runs.Items {
		if run.Spec.PlanRef.Name == plan {
			return run.Metadata.Name
		}
	}
	t.Fatalf("no run of plan %s in %s", plan, list)
	return ""
}
