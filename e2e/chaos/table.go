package chaos

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
)

// cell counts the points of one fault and operation.
type cell struct{ passed, failed, missed int }

func (c cell) String() string {
	s := fmt.Sprint(c.passed)
	if c.failed > 0 {
		s += fmt.Sprintf(", %d FAILED", c.failed)
	}
	if c.missed > 0 {
		s += fmt.Sprintf(" (%d missed)", c.missed)
	}
	return s
}

// table has the results by fault and operation.
type table struct {
	points                 int
	passed, failed, missed int
	hits                   int // writes with a fault
	cells                  map[string]map[v1beta1.Operation]cell
	breaches               map[string]int
	resumed                []time.Duration // times from a kill to the first write of the next controller
	led                    []time.Duration // the same with leader election, after the Lease has expired
}

func newTable(points []Point) *table {
	return &table{points: len(points), cells: map[string]map[v1beta1.Operation]cell{}, breaches: map[string]int{}}
}

func (t *table) done() int { return t.passed + t.failed + t.missed }

// add adds a result. If the run ended before the write with the fault, the point proves nothing and
// counts as missed, unless it failed.
func (t *table) add(r Result) {
	row := t.cells[r.Fault.Name]
	if row == nil {
		row = map[v1beta1.Operation]cell{}
		t.cells[r.Fault.Name] = row
	}
	c := row[r.Operation]
	switch {
	case len(r.Breaches) > 0:
		c.failed++
		t.failed++
	case r.Hit == "":
		c.missed++
		t.missed++
	default:
		c.passed++
		t.passed++
	}
	row[r.Operation] = c
	t.hits += r.Hits
	if r.Resumed > 0 {
		if r.Fault.Elect {
			t.led = append(t.led, r.Resumed)
		} else {
			t.resumed = append(t.resumed, r.Resumed)
		}
	}
	for _, b := range r.Breaches {
		t.breaches[b.Rule]++
	}
}

func (t *table) print(out io.Writer, took time.Duration) {
	w := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	fmt.Fprint(w, "fault")
	for _, operation := range operations {
		fmt.Fprintf(w, "\t%s", operation)
	}
	fmt.Fprintln(w)
	for _, fault := range Faults() {
		row, ran := t.cells[fault.Name]
		if !ran {
			continue
		}
		fmt.Fprint(w, fault.Name)
		for _, operation := range operations {
			fmt.Fprintf(w, "\t%s", row[operation])
		}
		fmt.Fprintln(w)
	}
	_ = w.Flush()
	fmt.Fprintf(out, "\n%d rules were checked at each point: ", len(auditlog.Rules())+4)
	if len(t.breaches) == 0 {
		fmt.Fprintln(out, "none was broken, and every end was that of a run without faults")
	} else {
		fmt.Fprintln(out, "broken were")
		for _, rule := range slices.Sorted(maps.Keys(t.breaches)) {
			fmt.Fprintf(out, "  %s: %d times\n", rule, t.breaches[rule])
		}
	}
	if t.missed > 0 {
		fmt.Fprintf(out, "%d points were missed: the run made fewer writes than without faults\n", t.missed)
	}
	within(out, "after a kill the next controller, started at once, made its first write", t.resumed)
	within(out, fmt.Sprintf("where the lease of the killed leader, of %s, had to run out first, it did", leaderLease), t.led)
	fmt.Fprintf(out, "took %s, %d writes with a fault\n%d passed, %d failed\n", took.Round(time.Second), t.hits, t.passed, t.failed)
}

// within prints the median and the maximum of durations.
func within(out io.Writer, what string, took []time.Duration) {
	n := len(took)
	if n == 0 {
		return
	}
	slices.Sort(took)
	fmt.Fprintf(out, "%s within %s (median) and %s (longest of %d)\n",
		what, took[n/2].Round(10*time.Millisecond), took[n-1].Round(10*time.Millisecond), n)
}
