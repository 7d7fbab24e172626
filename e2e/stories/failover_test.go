//go:build e2e

package stories

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// switchboard is a hook that records its messages.
type switchboard struct {
	*httptest.Server
	mu    sync.Mutex
	calls []string
	keys  map[string]int
	// addresses has the load balancers of each call.
	addresses []map[string][]string
	// ring receives the first message of each key, if it is set. The test sends the answer, or
	// false for none.
	ring chan chan bool
	// refuse is the kind of messages to answer with 403.
	refuse string
}

func newSwitchboard(t *testing.T) *switchboard {
	t.Helper()
	s := &switchboard{keys: map[string]int{}}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body struct {
			Kind  string
			Epoch int
			To    struct {
				Cluster, Endpoint string
				LoadBalancers     map[string][]string
			}
		}
		raw, _ := io.ReadAll(r.Body)
		if err := json.Unmarshal(raw, &body); err != nil || body.Kind == "Switch" && body.To.Endpoint == "" {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		key := r.Header.Get("Idempotency-Key")
		s.mu.Lock()
		s.keys[key]++
		first, ring, refuse := s.keys[key] == 1, s.ring, s.refuse
		if first {
			s.calls = append(s.calls, fmt.Sprintf("%s to %s at %d", body.Kind, body.To.Cluster, body.Epoch))
			s.addresses = append(s.addresses, body.To.LoadBalancers)
		}
		s.mu.Unlock()
		if body.Kind == refuse {
			w.WriteHeader(http.StatusForbidden)
		}
		if ring == nil || !first {
			return
		}
		answer := make(chan bool)
		ring <- answer
		if !<-answer {
			w.WriteHeader(http.StatusBadGateway)
		}
	}))
	t.Cleanup(s.Close)
	return s
}

// TestFailover kills the control plane of a cluster, fails over to another one, and fails back.
// Each Cluster must be deleted once, each switch hook must be called once, and a rebuild must not
// bring the old cluster back.
func TestFailover(t *testing.T) {
	parallel(t)
	const primary, spare = "harbour", "haven"
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n---\n" +
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: a}\ndata: {a: b}\n---\n" +
		"apiVersion: v1\nkind: Service\nmetadata: {name: door, namespace: a}\nspec: {type: LoadBalancer, ports: [{port: 443}]}\n",
		"names/record.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: record-of-the-harbour}\ndata: {to: \"${CLUSTER_NAME}\"}\n"})
	board := newSwitchboard(t)
	plan := repo.plan(t, primary, fmt.Sprintf("  failover: {switch: [{name: dns, url: %q}, {name: record, apply: names}]}\n", board.URL), "state")
	box.must(t, "rebuild", "-f", plan, "--confirm", primary)
	c := managementClient(t)
	likewise(t, c, primary, spare)

	stop := keepDead(t, primary)
	if r := box.run(t, "failover", primary, "-n", "default", "--to", primary); r.code != 2 || !strings.Contains(r.stderr, "cannot take over from itself") {
		t.Errorf("a failover to itself: exit code %d\n%s", r.code, r.stderr)
	}
	if r := box.run(t, "failover", primary, "-n", "default", "--to", spare, "--ungraceful"); r.code != 2 || !strings.Contains(r.stderr, "--confirm "+primary) {
		t.Errorf("a failover without a confirmation: exit code %d\n%s", r.code, r.stderr)
	}
	out := box.must(t, "failover", primary, "-n", "default", "--to", spare, "--ungraceful", "--confirm", primary, "--reason", "the control plane is dead", "-o", "json").stdout
	assertVerified(t, parseReport(t, out))
	stop()
	runs := &v1beta1.RecoveryRunList{}
	if err := c.List(t.Context(), runs, client.InNamespace("default")); err != nil {
		t.Fatal(err)
	}
	for _, run := range runs.Items {
		for _, p := range run.Status.Phases {
			if run.Spec.PlanRef.Name == primary {
				t.Logf("%s: %s took %s: %s", run.Spec.Operation, p.Name, p.FinishedAt.Sub(p.StartedAt.Time).Round(time.Millisecond), p.Message)
			}
		}
	}
	assertGone(t, primary)
	if s := served(t, c, primary); s.Plan != spare || s.Epoch != 1 {
		t.Errorf("the plan says %+v", s)
	}
	if to := record(t); to != spare {
		t.Errorf("the record leads to %s", to)
	}

	if r := box.run(t, "rebuild", primary, "-n", "default", "--confirm", primary); r.code != 1 || !strings.Contains(r.stdout+r.stderr, "refloat failover back "+primary) {
		t.Errorf("a rebuild of what was fenced: exit code %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	assertGone(t, primary)

	box.must(t, "verify", spare, "-n", "default")
	box.must(t, "failover", "back", primary, "-n", "default", "--confirm", spare)
	box.must(t, "verify", primary, "-n", "default")
	assertGone(t, spare)
	if s := served(t, c, primary); s.Plan != primary || s.Epoch != 2 {
		t.Errorf("the plan says %+v", s)
	}
	if to := record(t); to != primary {
		t.Errorf("the record leads to %s", to)
	}
	box.must(t, "teardown", primary, "-n", "default", "--confirm", primary)

	board.mu.Lock()
	defer board.mu.Unlock()
	if got, want := strings.Join(board.calls, "; "), "Switch to "+spare+" at 1; Switch to "+primary+" at 2"; got != want || len(board.keys) != 2 {
		t.Errorf("the hook was told %s (keys %v), want %s", got, board.keys, want)
	}
	for _, addresses := range board.addresses {
		if door := addresses["a/door"]; len(addresses) != 1 || len(door) != 1 || net.ParseIP(door[0]) == nil {
			t.Errorf("the hook got the load balancers %v, want the address of a/door", addresses)
		}
	}
	// The primary cluster was deleted by the fence and by the last teardown.
	audit := readAudit(t, filepath.Join(box.dir, "management"))
	if p, s := deletionsOf(audit, primary), deletionsOf(audit, spare); p != 2 || s != 1 {
		t.Errorf("Clusters were deleted %d and %d times, want twice and once", p, s)
	}
}

// record returns the DNS record that the switch applied from the repository.
func record(t *testing.T) string {
	t.Helper()
	held, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().ConfigMaps("default").Get(t.Context(), "record-of-the-harbour", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return held.Data["to"]
}
