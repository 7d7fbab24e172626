package chaos

import (
	"go/parser"
	"go/token"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
)

func TestMain(m *testing.M) {
	if was, err := Process(); was {
		if err != nil {
			os.Stderr.WriteString(err.Error() + "\n")
			os.Exit(1)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// TestBugsFit checks the seeded bugs against the current source: each patch applies, uses its own
// name, results in a file that parses, and names existing rules.
func TestBugsFit(t *testing.T) {
	const root, atLeast = "../..", 20
	bugs, err := Bugs(root)
	if err != nil {
		t.Fatal(err)
	}
	if len(bugs) < atLeast {
		t.Errorf("%d seeded bugs, want at least %d", len(bugs), atLeast)
	}
	known := map[string]bool{sameEnd: true, endsInTime: true, runsOn: true, onlyOnce: true, leftAlone: true, pointFirst: true, namesProveNothing: true}
	for _, rule := range auditlog.Rules() {
		known[rule.Name] = true
	}
	for _, b := range bugs {
		for _, rule := range b.Rules {
			if !known[rule] {
				t.Errorf("bug %s: unknown rule %s", b.Name, rule)
			}
		}
		if !slices.ContainsFunc(b.edits, func(e edit) bool { return strings.Contains(e.new, `seeded.Is("`+b.Name+`")`) }) {
			t.Errorf("bug %s is not switched by its name", b.Name)
		}
	}
	changed, err := mutate(root, bugs)
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range changed {
		if _, err := parser.ParseFile(token.NewFileSet(), name, text, parser.AllErrors); err != nil {
			t.Error(err)
		}
	}
	bugs[0].edits[0].old += "something else"
	if _, err := mutate(root, bugs); err == nil || !strings.Contains(err.Error(), bugs[0].Name) {
		t.Errorf("a patch that does not fit: %v", err)
	}
}

func TestParsePoint(t *testing.T) {
	for _, text := range []string{"Rebuild:kill-after:17", "Drill:storm:1", "Teardown:429:3", "Rebuild:freeze:DELETE.clusters", "Drill:409:PUT.recoveryruns/status.12", "Failover:kill-after:POST.hooks", "Failback:freeze:PUT.leases", "Drill:409:2+15"} {
		if p, err := ParsePoint(text); err != nil || p.String() != text {
			t.Errorf("%s: %s, %v", text, p, err)
		}
	}
	for _, text := range []string{"", "Rebuild", "Rebuild:kill-after", "Rebuild:kill-after:0", "Rebuild:kill-after:x", "Rebuild:sneeze:1", "Failover:sneeze:1", "Rebuild:409:1:2", "Rebuild:409:clusters", "Rebuild:409:DELETE.clusters.0", "Rebuild:409:2+", "Rebuild:409:2+0", "Rebuild:freeze:2+15"} {
		if p, err := ParsePoint(text); err == nil {
			t.Errorf("%q is read as %s", text, p)
		}
	}
}

// TestMatrixIsBigEnough checks that the matrix has the documented number of points.
func TestMatrixIsBigEnough(t *testing.T) {
	w := &World{references: map[string]*outcome{}}
	for operation, writes := range map[v1beta1.Operation]int{v1beta1.OperationRebuild: 56, v1beta1.OperationTeardown: 18, v1beta1.OperationDrill: 55,
		v1beta1.OperationFailover: 71, v1beta1.OperationFailback: 71} {
		w.references[string(operation)] = &outcome{writes: make([]faultproxy.Request, writes)}
	}
	const usual, full, more = 400, 1250, 4
	if n := len(w.Matrix(false)); n < usual {
		t.Errorf("%d points, want at least %d", n, usual)
	}
	if n := len(w.Matrix(true)); n < full {
		t.Errorf("%d points in a full matrix, want at least %d", n, full)
	}
	takeovers := 0
	for _, p := range w.Matrix(false) {
		if takesOver(p.Operation) {
			takeovers++
		}
	}
	if n := len(w.Matrix(false)); takeovers < 100 || takeovers*more > n {
		t.Errorf("%d of %d points are of failovers, want at most one in %d, since they take longest", takeovers, n, more)
	}
	names := map[string]bool{}
	for _, p := range w.Matrix(true) {
		if names[p.String()] {
			t.Errorf("point %s is there twice", p)
		}
		names[p.String()] = true
	}
}

// TestParts checks that the parts together have all points.
func TestParts(t *testing.T) {
	all := make([]Point, 10)
	for i := range all {
		all[i].At = i + 1
	}
	seen := map[int]int{}
	for _, which := range []string{"1/3", "2/3", "3/3"} {
		points, err := part(all, which)
		if err != nil || len(points) < 3 {
			t.Errorf("%s: %v, %v", which, points, err)
		}
		for _, p := range points {
			seen[p.At]++
		}
	}
	if len(seen) != len(all) {
		t.Errorf("the parts have %v", seen)
	}
	for _, which := range []string{"0/3", "4/3", "1", "x/3", "1/x", "1/0"} {
		if _, err := part(all, which); err == nil {
			t.Errorf("%q is a part", which)
		}
	}
}
