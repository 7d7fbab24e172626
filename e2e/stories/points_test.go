//go:build real

package stories

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/charttest"
	localsandbox "github.com/refloat-dev/refloat/providers/local/sandbox"
)

// TestMorningAlwaysComes takes a cluster through three nights: Git and the chart server fail and the
// controller is replaced, a commit does not render, and a commit fails in Waves.
func TestMorningAlwaysComes(t *testing.T) {
	const name = "morning"
	charts := charttest.New(t)
	charts.Add(charttest.Pack(map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n", "templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web, namespace: default}\n",
	}))
	state := fmt.Sprintf("helmCharts: [{name: web, releaseName: web, version: 1.x, repo: %q}]\n", charts.Repository())
	repo := newRepository(t, map[string]string{"state/kustomization.yaml": state})
	good := repo.git(t, "rev-parse", "HEAD")
	box.must(t, "rebuild", "-f", repo.plan(t, name, "  waves: {timeout: 20s}\n", "state"), "--confirm", name)
	var points []v1beta1.RecoveryPoint
	if err := json.Unmarshal([]byte(box.must(t, "get", "points", name, "-o", "json").stdout), &points); err != nil || len(points) != 1 || points[0].Commit != good || points[0].Rank != v1beta1.RankRebuilt {
		t.Fatalf("the points are %+v: %v", points, err)
	}
	box.must(t, "teardown", name, "--confirm", name)
	fellBack := func(run *v1beta1.RecoveryRun, says ...string) {
		t.Helper()
		c := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionFromPoint)
		if !succeeded(run) || run.Status.Pinned.Commit != good || c == nil || c.Reason != v1beta1.ReasonFellBack {
			t.Fatalf("run %s: %+v", run.Name, run.Status)
		}
		for _, command := range []string{"why", "report"} {
			box.run(t, command, run.Name).says(t, 0, append(says, "uses recovery point")...)
		}
	}

	charts.Answer(http.StatusServiceUnavailable)
	gone := repo.dir + "-gone"
	if err := os.Rename(repo.dir, gone); err != nil {
		t.Fatal(err)
	}
	replaceController(t)
	mostlyWaits(t) // only now, because the other tests share the controller
	fellBack(morning(t, name, 1)[0])
	box.must(t, "verify", name)
	box.must(t, "drill", name, "--point", points[0].Name)
	if err := os.Rename(gone, repo.dir); err != nil {
		t.Fatal(err)
	}
	charts.Answer(0)

	box.must(t, "teardown", name, "--confirm", name)
	bad := repo.commit(t, map[string]string{"state/kustomization.yaml": state + "resources: [payments.yaml]\n"})
	box.run(t, "wake", name).says(t, 5, "succeeded from a recovery point", "payments.yaml")
	box.must(t, "teardown", name, "--confirm", name)
	box.run(t, "wake", name, "--before", "2020-01-01T00:00:00Z").says(t, 1, "has no recovery point from before 2020")
	fellBack(morning(t, name, 1)[0], "commit "+bad[:12]+" by test cannot be used", "payments.yaml")

	repo.commit(t, map[string]string{"state/kustomization.yaml": state})
	box.must(t, "teardown", name, "--confirm", name)
	bad = repo.commit(t, map[string]string{
		"state/kustomization.yaml": state + "resources: [payments.yaml]\n",
		"state/payments.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: payments, namespace: default}\n---\n" +
			"apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: payments, namespace: default}\nspec:\n  selector: {matchLabels: {a: b}}\n" +
			"  template:\n    metadata: {labels: {a: b}}\n    spec: {nodeSelector: {no-such: node}, containers: [{name: a, image: example.com/a:1}]}\n",
	})
	runs := morning(t, name, 2)
	if f := runs[0].Status.Failure; f == nil || f.Phase != v1beta1.PhaseWaves || runs[0].Status.Pinned.Commit != bad {
		t.Fatalf("run %s: %+v", runs[0].Name, runs[0].Status)
	}
	fellBack(runs[1], "commit "+bad[:12]+" by test cannot be used")
	box.must(t, "teardown", name, "--confirm", name) // the bad commit does not keep a cluster that came from a point
}

// TestBadCommitInTheClusterPath asks for a version of Kubernetes that the provider does not have.
func TestBadCommitInTheClusterPath(t *testing.T) {
	mostlyWaits(t)
	const name = "version"
	repo := newRepository(t, map[string]string{"state/a.yaml": oneConfigMap})
	good := repo.git(t, "rev-parse", "HEAD")
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	box.must(t, "teardown", name, "--confirm", name)
	repo.commit(t, map[string]string{"cluster/cluster.yaml": regexp.MustCompile(`version: v1\.\d+\.\d+`).ReplaceAllString(cluster, "${0}0")})

	// A run copies the plan at its start, so only the first one gets the short timeout.
	c, plan := managementClient(t), &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	setTimeout := func(timeout string) {
		patch := fmt.Appendf(nil, `{"spec": {"cluster": {"ready": {"timeout": %q}}}}`, timeout)
		if err := c.Patch(t.Context(), plan, client.RawPatch(types.MergePatchType, patch)); err != nil {
			t.Fatal(err)
		}
	}
	setTimeout("1m")
	schedule := createSchedule(t, c, name, func(schedule *v1beta1.RecoverySchedule, next time.Time) {
		schedule.Spec = timetable(name, next.Add(6*time.Hour), next)
	})
	first := await(t, nextOf(t, c, schedule, nil).Name, "its start", func(run *v1beta1.RecoveryRun) bool { return run.Status.Pinned != nil })
	setTimeout("6m")
	if f := await(t, first.Name, "its end", finished).Status.Failure; f == nil || f.Phase != v1beta1.PhaseProvision {
		t.Fatalf("run %s has the failure %+v", first.Name, f)
	}
	second := await(t, nextOf(t, c, schedule, []*v1beta1.RecoveryRun{first}).Name, "its end", finished)
	if !succeeded(second) || second.Status.Pinned.Commit != good {
		t.Fatalf("run %s: %+v", second.Name, second.Status)
	}
	if err := c.Delete(t.Context(), schedule); err != nil {
		t.Fatal(err)
	}
	box.must(t, "teardown", name, "--confirm", name)
}

// TestForgetACluster removes a cluster from the store, but only after its plan and its record are gone.
func TestForgetACluster(t *testing.T) {
	parallel(t)
	const name = "forgotten"
	repo := newRepository(t, map[string]string{"state/a.yaml": oneConfigMap})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	box.must(t, "teardown", name, "--confirm", name)
	forget := []string{
		"cluster", "forget", name, "--confirm", name, "--store", filepath.Join(box.dir, "store"), "--store-key", filepath.Join(box.dir, "store.key"),
	}
	box.run(t, forget...).says(t, 1, "still exists")
	deleteByHand(t, planAPI, "RecoveryPlan", name)
	deleteByHand(t, planAPI, "ClusterRecord", name)
	box.run(t, forget...).says(t, 0, "the store has forgotten cluster "+name)
	box.run(t, forget...).says(t, 1, "the store has no recovery point")
}

// replaceController leaves the controller with nothing but its store, as in a new pod.
func replaceController(t *testing.T) {
	t.Helper()
	cache := localsandbox.ControllerCache(box.dir)
	// The controller may be writing to the cache, so that it cannot be removed in place.
	if err := os.Rename(cache, cache+"-old"); err != nil {
		t.Fatal(err)
	}
	killProcesses(t, "controller")
}

// TestFallbackSuspendsGitOps keeps a bad commit for two mornings, and then pushes the fix.
func TestFallbackSuspendsGitOps(t *testing.T) {
	mostlyWaits(t)
	const name = "suspended"
	repo := newRepository(t, map[string]string{"state/flux.yaml": followsGit})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	box.must(t, "teardown", name, "--confirm", name)
	repo.commit(t, map[string]string{"state/more.yaml": "kind: ["})
	box.run(t, "wake", name, "--last-verified").says(t, 0, "GitOps is suspended")
	box.must(t, "verify", name)
	box.run(t, "cluster", "release", name).says(t, 1, "it is unknown what the newest commit would delete")
	box.must(t, "teardown", name, "--confirm", name)

	box.run(t, "why", morning(t, name, 1)[0].Name).says(t, 0, "GitOps is suspended")
	box.run(t, "check", name, "--now").says(t, 1, "state/more.yaml")
	if shown := box.run(t, "status").stdout; !strings.Contains(shown, "GitOps is suspended") || !suspended(t, workload(t, name)) {
		t.Errorf("Flux follows the branch, or refloat status does not say otherwise:\n%s", shown)
	}

	repo.commit(t, map[string]string{"state/more.yaml": "# fixed\n"})
	box.must(t, "check", name, "--now")
	if suspended(t, workload(t, name)) {
		t.Error("Flux is still suspended")
	}
	box.must(t, "verify", name)
	box.must(t, "teardown", name, "--confirm", name)
}
