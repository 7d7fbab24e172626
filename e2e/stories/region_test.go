//go:build real

package stories

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	runreport "github.com/refloat-dev/refloat/recovery/report"
)

// inOrder checks that a command succeeded for two plans, and that the second run started after the first had its result.
func inOrder(t *testing.T, first, second string, args ...string) {
	t.Helper()
	var all runreport.Combined
	check(t, json.Unmarshal([]byte(box.must(t, append(args, "-o", "json")...).stdout), &all))
	if len(all.Reports) != 2 || all.Result != v1beta1.ResultSucceeded || all.Reports[0].Plan != first || all.Reports[1].Plan != second {
		t.Fatalf("%v: %+v", args, all)
	}
	done := *all.Reports[0].FinishedAt
	if took := all.Reports[0].RecoveryTimeSeconds; took != nil {
		done = all.Reports[0].StartedAt.Add(time.Duration(*took * float64(time.Second)))
	}
	if started := all.Reports[1].StartedAt; started.Before(done) {
		t.Errorf("%v: the run of %s started at %s, before that of %s was done at %s", args, second, started, first, done)
	}
}

// TestRegionInOrder brings up shared services and then an application, rehearses their failover, fails over
// and deletes them in reverse. The names are such that their alphabetical order is wrong.
func TestRegionInOrder(t *testing.T) {
	parallel(t)
	const shared, app, both = "eu-shared", "eu-app", "eu-app,eu-shared"
	repo, real, drill := newRepository(t, map[string]string{"state/a.yaml": aNamespace}), newSwitchboard(t), newSwitchboard(t)
	applyPlan(t, repo.plan(t, shared, "", "no-such-path"))
	applyPlan(t, repo.plan(t, app, "  after: [{name: eu-shared}]\n", "state"))
	for _, name := range []string{shared, app} {
		standby := strings.Replace(name, "eu", "us", 1)
		applyPlan(t, repo.plan(t, standby, "", "state"))
		patchPlan(t, standby, `{"metadata": {"labels": {"region": "us"}}}`)
		patchPlan(t, name, fmt.Sprintf(`{"metadata": {"labels": {"region": "eu"}}, "spec": {"failover": {"to": {"name": %q}, "fence": {"method": "DeleteAfterHook",
			"hook": {"url": %[2]q}, "drillURL": %[3]q}, "switch": [{"name": "dns", "url": %[2]q, "drillURL": %[3]q}]}}}`, standby, real.URL, drill.URL))
	}
	patchPlan(t, "us-app", `{"spec": {"after": [{"name": "us-shared"}]}}`)

	failed := box.run(t, "rebuild", "-l", "region=eu")
	failed.says(t, 1, "no-such-path", "eu-app: nothing was done, because the run needs plan eu-shared to be up (spec.after): its ", "0 of 2 runs succeeded")
	patchPlan(t, shared, `{"spec": {"state": [{"path": "state"}], "after": [{"name": "eu-app"}]}}`)
	box.run(t, "rebuild", "-l", "region=eu").says(t, 2, "eu-app waits for eu-shared waits for eu-app")
	box.run(t, "rebuild", app).says(t, 1, "plans wait for each other")
	box.run(t, "check", app, "--now").says(t, 1, "plans wait for each other")
	patchPlan(t, shared, `{"spec": {"after": null}}`)
	inOrder(t, shared, app, "rebuild", "-l", "region=eu")
	box.run(t, "report", "-l", "region=eu").says(t, 0, "2 of 2 runs succeeded; the recovery time of all clusters together was")
	box.run(t, "teardown", shared, "--confirm", shared).says(t, 1, "plan eu-app to be down")

	before := []string{clusterUID(t, shared), clusterUID(t, app)}
	inOrder(t, "us-shared", "us-app", "drill", "--failover", "-l", "region=eu")
	if after := []string{clusterUID(t, shared), clusterUID(t, app)}; !slices.Equal(before, after) || len(real.calls) > 0 || len(drill.calls) != 4 ||
		!strings.HasPrefix(drill.calls[0], "Fence to us-shared-drill-") || !strings.HasPrefix(drill.calls[3], "Switch to us-app-drill-") {
		t.Errorf("after the rehearsal, the clusters are %v, not %v; the real hooks got %v, and those for drills %v", after, before, real.calls, drill.calls)
	}

	chat := notified(t, app, v1beta1.EventSwitched)
	box.run(t, "failover", "-l", "region=eu", "--graceful", "--confirm", app).says(t, 2, "--confirm does not name eu-shared")
	inOrder(t, shared, app, "failover", "-l", "region=eu", "--graceful", "--confirm", both)
	chat.gets(t, "Switched once")
	inOrder(t, "us-app", "us-shared", "teardown", "-l", "region=us", "--confirm", "us-app,us-shared", "--override=holds", "--reason", "the test is over")
}

// TestKeptDrill fails a drill with a check of the plan. The copy must stay without blocking the plan, and must
// be deleted when its time is over or the run is cancelled, also by another controller.
func TestKeptDrill(t *testing.T) {
	const name = "lingering"
	shop := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/up/lingering-drill-") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer shop.Close()
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	applyPlan(t, repo.plan(t, name, "", "state"))
	patchPlan(t, name, fmt.Sprintf(`{"spec": {"verify": {"checks": [
		{"name": "front", "url": "%[1]s/up/${CLUSTER_NAME}"},
		{"name": "orders", "url": "%[1]s/down/${CLUSTER_NAME}", "timeout": "1s"},
		{"name": "inside", "namespace": "a", "service": {"name": "web", "port": 80}}]}}}`, shop.URL))
	kept := box.run(t, "drill", name, "--keep", "2h")
	kept.says(t, 1, "check orders failed: no request succeeded within 1s; the last one: 503", "stays until", "refloat kubeconfig lingering-drill-")
	first := runNamed(t, kept.stderr)
	killProcesses(t, "controller")
	mostlyWaits(t) // only now, because the other tests share the controller
	box.run(t, "report", first, "-v").says(t, 0, "Failed", "front: Passed", "orders: Failed", "inside: NotProvable")

	patchPlan(t, name, `{"spec": {"verify": null}}`)
	second := start(t, "drill", name, "--keep", "1s")
	run := await(t, second, "its end", finished)
	if !succeeded(run) {
		t.Errorf("the drill beside the kept one failed: %+v", run.Status.Failure)
	}
	assertGone(t, run.Status.Target.Name)
	copied := await(t, first, "the phase Keep", inPhase(v1beta1.PhaseKeep)).Status.Target.Name
	clusterUID(t, copied)
	box.must(t, "run", "cancel", first, "--reason", "we have seen enough")
	if f := await(t, first, "its end", finished).Status.Failure; f == nil || f.Reason != v1beta1.ReasonCheckFailed {
		t.Errorf("the result of the drill is %+v", f)
	}
	assertGone(t, copied)
}
