//go:build real

package stories

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// week is a team with one cluster, a chat channel and a pager.
type week struct {
	*testing.T
	plan        string
	chat, pager *inbox
	developer   *member
}

// TestWeekOfATeam plays five nights with a bad commit, an outage and a drill. The team gets exactly the
// messages that the test names, and uses one kubeconfig every morning.
func TestWeekOfATeam(t *testing.T) {
	if os.Getenv("ALERTMANAGER") == "" {
		t.Fatal("set ALERTMANAGER=$(sh hack/alertmanager.sh), as make test-real SUITE=scenarios does")
	}
	parallel(t)
	w := &week{T: t, plan: "week"}
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, w.plan, "  check: {every: 0s}\n  access: [{group: developers, clusterRole: view}]\n", "state"), "--confirm", w.plan)
	w.developer = newMember(t, "wendy", "refloat-viewer", "developers")
	w.developer.kubeconfig(0, "refloat/default/"+w.plan, w.plan)
	w.chat = notified(t, w.plan, v1beta1.EventUnrecoverable)
	w.pager = paged(t, w.plan, v1beta1.EventOutage, v1beta1.EventWatchdog)
	w.pager.gets(t, "RefloatWatchdog firing")

	w.night("Monday", nil)
	w.night("Tuesday", func() {
		repo.commit(t, map[string]string{"state/a.yaml": aNamespace + "\n  broken: ["})
		box.run(t, "check", w.plan, "--now").says(t, 1, "state/a.yaml")
		w.chat.gets(t, "Unrecoverable open")
	})
	w.chat.gets(t, "FellBack once")
	repo.commit(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "check", w.plan, "--now")
	w.chat.gets(t, "Unrecoverable closed")
	w.night("Wednesday", nil)
	w.outage()
	w.night("Thursday", nil)
	w.drill()
	w.night("Friday", nil)

	box.must(t, "teardown", w.plan, "--confirm", w.plan)
	if n := len(w.chat.got) + len(w.pager.got); n > 0 {
		t.Errorf("the team got %d more messages", n)
	}
}

// night lets a schedule delete the cluster and bring it back. meanwhile may be nil.
func (w *week) night(day string, meanwhile func()) {
	t := w.T
	t.Helper()
	w.Log(day, "night")
	down := evening(t, w.plan)
	w.developer.kubectl(w.plan, false, "is not running", "get", "namespaces")
	if meanwhile != nil {
		meanwhile()
	}
	if up := morning(t, w.plan, 1)[0]; !succeeded(down) || !succeeded(up) {
		w.Fatalf("%s: %+v, %+v", day, down.Status.Failure, up.Status.Failure)
	}
	w.developer.kubectl(w.plan, true, "fine", "get", "namespaces")
}

// outage kills the cluster under a policy that cannot act by itself. The page must stay open until the new cluster is verified.
func (w *week) outage() {
	t := w.T
	policy := &v1beta1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: w.plan}, Spec: v1beta1.FailoverPolicySpec{
		PlanRef: v1beta1.PlanReference{Name: w.plan}, Mode: v1beta1.FailoverAutomatic,
		MaxUnhealthyClusters: noBreaker,
	}}
	check(t, managementClient(t).Create(t.Context(), policy))
	awaitPolicy(t, w.plan, "a healthy cluster", reason(v1beta1.ConditionClusterHealthy, v1beta1.ReasonAsExpected))
	box.run(t, "get", "policies", w.plan).says(t, 0, "Watching", "its runs wait for approval", "spec.teardown.loss.unreachable")
	box.run(t, "status", w.plan).says(t, 0, "failover policy week: its runs wait for approval")

	box.must(t, "sandbox", "break", w.plan)
	opened := w.chat.gets(t, "Outage open", "ApprovalWaiting open")
	w.pager.gets(t, "RefloatOutage firing")
	outage := awaitPolicy(t, w.plan, "a proposal", proposes).Status.LastOutage()
	t.Logf("the first message came %s after the first failed probe", opened.at.Sub(outage.Since.Time).Round(10*time.Millisecond))
	box.must(t, "run", "approve", outage.Run, "--confirm", w.plan, "--reason", "it is dead")
	run := await(t, outage.Run, "its end", finished)
	if !succeeded(run) {
		t.Fatalf("the rebuild failed: %+v", run.Status.Failure)
	}
	for _, end := range []message{w.chat.gets(t, "Outage closed", "ApprovalWaiting closed"), w.pager.gets(t, "RefloatOutage resolved")} {
		if end.at.Before(run.Status.RecoveredAt.Time) || !strings.Contains(end.text, "is verified after rebuild "+run.Name+". The downtime was ") {
			t.Errorf("the cluster was verified at %s, and the outage closed at %s: %s", run.Status.RecoveredAt, end.at, end.text)
		}
	}
	box.run(t, "report", run.Name, "-v").says(t, 0, "recovery time", "downtime", "from the first failed probe at "+outage.Since.UTC().Format(time.RFC3339))
}

// paged starts a real Alertmanager for a plan, and returns what that sends on, such as "RefloatOutage firing".
func paged(t *testing.T, plan string, events ...v1beta1.EventType) *inbox {
	t.Helper()
	in, url := newInbox(t, func(body *json.Decoder) (messages []message, err error) {
		var page struct {
			Alerts []struct {
				Status              string
				Labels, Annotations map[string]string
			}
		}
		err = body.Decode(&page)
		for _, a := range page.Alerts {
			messages = append(messages, message{what: a.Labels["alertname"] + " " + a.Status, text: a.Annotations["description"]})
		}
		return messages, err
	})
	dir, address := t.TempDir(), testenv.Address(t)
	config := fmt.Sprintf(`{route: {receiver: pager, group_by: ["..."], group_wait: 0s, group_interval: 1s}, receivers: [{name: pager, webhook_configs: [{url: %q}]}]}`, url)
	check(t, os.WriteFile(filepath.Join(dir, "config.yaml"), []byte(config), 0o600))
	cmd := exec.CommandContext(t.Context(), "usr/bin/prometheus-alertmanager", "--config.file="+dir+"/config.yaml", "--storage.path="+dir,
		"--web.listen-address="+address, "--cluster.listen-address=")
	cmd.Dir = os.Getenv("ALERTMANAGER")
	check(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test kills it
	notify(t, plan, v1beta1.ReceiverAlertmanager, "http://"+address, events...)
	return in
}

// drill writes a report with a script in its reason, and reads it in a browser.
func (w *week) drill() {
	out := w.TempDir()
	box.must(w.T, "drill", w.plan, "--reason", `<script>alert("monthly")</script>`, "--report-dir", out)
	pages, err := filepath.Glob(filepath.Join(out, "*.html"))
	if err != nil || len(pages) != 1 {
		w.Fatalf("pages %v, %v", pages, err)
	}
	opensInBrowser(w.T, pages[0])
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
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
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
