//go:build e2e

package stories

import (
	"os"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// week is a team with one cluster, a chat channel and a pager.
type week struct {
	*testing.T
	plan        string
	chat, pager *inbox
	developer   *member
}

// TestExtendedWeekOfATeam plays five nights with a bad commit, an outage and a drill. The team gets exactly the
// messages that the test names, and uses one kubeconfig every morning.
func TestExtendedWeekOfATeam(t *testing.T) {
	if os.Getenv("ALERTMANAGER") == "" {
		t.Fatal("set ALERTMANAGER=$(sh hack/alertmanager.sh), as make test-real SUITE=scenarios does")
	}
	parallel(t)
	w := &week{T: t, plan: "week"}
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, w.plan, "  evaluate: {every: 0s}\n  access: [{group: developers, clusterRole: view}]\n", "state"), "--confirm", w.plan)
	w.developer = newMember(t, "wendy", "refloat-viewer", "developers")
	w.developer.kubeconfig(0, "refloat/default/"+w.plan, w.plan)
	w.chat = notified(t, w.plan, v1alpha1.EventUnrecoverable)
	w.pager = paged(t, w.plan, v1alpha1.EventOutage, v1alpha1.EventWatchdog)
	w.pager.gets("RefloatWatchdog firing")

	w.night("Monday", nil)
	w.night("Tuesday", func() {
		repo.commit(t, map[string]string{"state/a.yaml": aNamespace + "\n  broken: ["})
		box.run(t, "check", w.plan, "--now").says(t, 1, "state/a.yaml")
		w.chat.gets("Unrecoverable open")
	})
	w.chat.gets("FellBack once")
	repo.commit(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "check", w.plan, "--now")
	w.chat.gets("Unrecoverable closed")
	w.night("Wednesday", nil)
	w.outage()
	w.night("Thursday", nil)
	box.must(t, "drill", w.plan)
	w.night("Friday", nil)

	box.must(t, "teardown", w.plan, "--confirm", w.plan)
	if n := len(w.chat.got) + len(w.pager.got); n > 0 {
		t.Errorf("the team got %d more messages", n)
	}
}

// night lets a schedule delete the cluster and bring it back. meanwhile may be nil.
func (w *week) night(day string, meanwhile func()) {
	w.Helper()
	w.Log(day, "night")
	down := scheduled(w.T, w.plan, soon, 6*time.Hour, 1)[0]
	w.developer.kubectl(w.plan, false, "is not running", "get", "namespaces")
	if meanwhile != nil {
		meanwhile()
	}
	if up := morning(w.T, w.plan, 1)[0]; !succeeded(down) || !succeeded(up) {
		w.Fatalf("%s: %+v, %+v", day, down.Status.Failure, up.Status.Failure)
	}
	w.developer.kubectl(w.plan, true, "fine", "get", "namespaces")
}

// outage kills the cluster under a policy that cannot act by itself. The page must stay open until the new cluster is verified.
func (w *week) outage() {
	t := w.T
	policy := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: w.plan}, Spec: v1alpha1.FailoverPolicySpec{
		PlanRef: v1alpha1.PlanReference{Name: w.plan}, Mode: v1alpha1.FailoverAutomatic, Action: v1alpha1.FailoverAction{Operation: v1alpha1.FailoverByRebuild},
		Breaker: noBreaker,
	}}
	noError(t, managementClient(t).Create(t.Context(), policy))
	awaitPolicy(t, w.plan, "a healthy cluster", reason(v1alpha1.ConditionClusterHealthy, v1alpha1.ReasonAlive))
	box.run(t, "get", "policies", w.plan).says(t, 0, "Watching", "its runs wait for approval", "spec.teardown.loss.unreachable")
	box.run(t, "status", w.plan).says(t, 0, "failover policy week: its runs wait for approval")

	box.must(t, "sandbox", "break", w.plan)
	opened := w.chat.gets("Outage open", "ApprovalWaiting open")
	w.pager.gets("RefloatOutage firing")
	outage := awaitPolicy(t, w.plan, "a proposal", proposes).Status.Outage
	t.Logf("the first message came %s after the first failed probe", opened.at.Sub(outage.Since.Time).Round(10*time.Millisecond))
	box.must(t, "run", "approve", outage.Run, "--reason", "it is dead")
	run := await(t, outage.Run, "its end", finished)
	if !succeeded(run) {
		t.Fatalf("the rebuild failed: %+v", run.Status.Failure)
	}
	for _, end := range []message{w.chat.gets("Outage closed", "ApprovalWaiting closed"), w.pager.gets("RefloatOutage resolved")} {
		if end.at.Before(run.Status.RecoveredAt.Time) || !strings.Contains(end.text, "is verified after rebuild "+run.Name+". The downtime was ") {
			t.Errorf("the cluster was verified at %s, and the outage closed at %s: %s", run.Status.RecoveredAt, end.at, end.text)
		}
	}
	box.run(t, "report", run.Name).says(t, 0, "recovery time", "downtime", "from the first failed probe at "+outage.Since.UTC().Format(time.RFC3339))
}
