//go:build real

package stories

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestFailoverSurvives kills the controller while it waits for the answer of a hook. The next
// controller must send the same key again, and the Cluster must be deleted once. Then a hook
// refuses the fence, and the run waits for a user.
func TestFailoverSurvives(t *testing.T) {
	const primary, spare = "quay", "jetty"
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\ndata: {a: b}\n"})
	board := newSwitchboard(t)
	board.ring = make(chan chan bool)
	plan := repo.plan(t, primary, fmt.Sprintf("  failover: {fence: {method: DeleteAfterHook, hook: {url: %q}}, switch: [{name: dns, url: %q}]}\n", board.URL, board.URL), "state")
	box.must(t, "rebuild", "-f", plan, "--confirm", primary)
	c := managementClient(t)
	likewise(t, c, primary, spare)

	id := start(t, "failover", primary, "-n", "default", "--to", spare, "--ungraceful", "--confirm", primary)
	for range 2 { // for the fence and for the switch
		select {
		case answer := <-board.ring:
			killController(t)
			answer <- false
		case <-time.After(testenv.Timeout):
			t.Fatalf("no hook was called: %+v", await(t, id, "anything", func(*v1beta1.RecoveryRun) bool { return true }).Status)
		}
	}
	if run := await(t, id, "the end", finished); !succeeded(run) {
		t.Fatalf("the failover: %+v", run.Status.Failure)
	}
	board.mu.Lock()
	if got, want := strings.Join(board.calls, "; "), "Fence to "+spare+" at 1; Switch to "+spare+" at 1"; got != want {
		t.Errorf("the hooks were told %s, want %s", got, want)
	}
	for key, n := range board.keys {
		if n < 2 {
			t.Errorf("%s was sent %d times, want again after the kill", key, n)
		}
	}
	board.ring, board.refuse = nil, "Fence"
	board.mu.Unlock()
	assertGone(t, primary)
	audit := filepath.Join(box.dir, "management")
	if n := deletionsOf(readAudit(t, audit), primary); n != 1 {
		t.Errorf("the Cluster was deleted %d times, want once", n)
	}

	id = start(t, "failover", "back", primary, "-n", "default", "--confirm", spare)
	await(t, id, "the question", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "403 Forbidden") && strings.Contains(run.Status.Waiting.For, "--unfenced")
	})
	for _, args := range [][]string{{"run", "approve", id}, {"run", "approve", id, "--unfenced"}} {
		if r := box.run(t, append(args, "-n", "default")...); r.code != 2 {
			t.Errorf("%v: exit code %d\n%s", args, r.code, r.stderr)
		}
	}
	box.must(t, "run", "approve", id, "-n", "default", "--unfenced", "--reason", "I pulled the plug")
	if run := await(t, id, "the end", finished); !succeeded(run) {
		t.Fatalf("the failback: %+v", run.Status.Failure)
	}
	if s := served(t, c, primary); s.Plan != primary || s.Epoch != 2 {
		t.Errorf("the plan says %+v", s)
	}
	if n := deletionsOf(readAudit(t, audit), spare); n != 0 {
		t.Errorf("what was not fenced was deleted %d times", n)
	}
	box.must(t, "teardown", spare, "-n", "default", "--confirm", spare)
	box.must(t, "teardown", primary, "-n", "default", "--confirm", primary)
}
