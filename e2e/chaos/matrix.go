package chaos

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
)

// every selects the writes for a fault: every nth write, starting with from. The faults have
// different starts, so that together they cover more writes.
type every struct {
	n, from int
}

var (
	everyWrite = every{1, 1}
	// onlyFirst selects the first write of a run, before it reads its cluster.
	onlyFirst = every{1 << 20, 1}
)

// apart is the number of writes between two faults of a run in the full matrix, where a run has
// the same fault several times. That is a sixth of the runs, and each write still gets the fault.
const apart = 10

// density has the selected writes of each fault for the default and the full matrix. The full
// matrix uses every write for faults that one run can have several times. The others need a run for
// each write, so they share the writes: each write of a run gets several of them.
var density = map[string]struct{ usual, full every }{
	"drop-request":   {every{10, 2}, everyWrite},
	"drop-response":  {every{6, 1}, everyWrite},
	"delay":          {every{20, 5}, everyWrite},
	"409":            {every{10, 3}, everyWrite},
	"429":            {every{20, 4}, everyWrite},
	"500":            {every{10, 4}, everyWrite},
	"cut-watches":    {every{14, 3}, everyWrite},
	"stale-watches":  {every{20, 1}, everyWrite},
	"stale-reads":    {every{12, 5}, every{3, 1}},
	"kill-before":    {every{1, 1}, everyWrite},
	"kill-after":     {every{1, 1}, everyWrite},
	"kill-leader":    {every{25, 10}, every{3, 1}},
	"freeze":         {every{6, 6}, every{2, 1}},
	"freeze-late":    {every{14, 7}, every{2, 2}},
	"freeze-leader":  {every{25, 8}, every{3, 2}},
	"kill-shard":     {every{25, 5}, every{6, 1}},
	"freeze-shard":   {every{25, 12}, every{6, 4}},
	"storm":          {every{20, 1}, every{4, 1}},
	"workload-gone":  {every{20, 6}, every{3, 1}},
	"api-restart":    {every{50, 8}, every{8, 1}},
	"git-gone":       {every{25, 8}, every{6, 1}},
	"git-forced":     {every{25, 12}, every{6, 3}},
	"git-corrupt":    {every{25, 14}, every{6, 5}},
	"clock+1m":       {every{25, 9}, every{6, 1}},
	"clock-1m":       {every{25, 6}, every{6, 4}},
	"clock+1d":       {every{25, 10}, every{4, 1}},
	"second-request": {every{25, 11}, every{6, 1}},
	"applied-again":  {every{25, 1}, every{6, 1}},
	"cancel":         {every{20, 9}, every{3, 1}},
	// These faults exist before the run starts.
	"wrong-kubeconfig":  {onlyFirst, onlyFirst},
	"copied-cluster":    {onlyFirst, onlyFirst},
	"other-plan":        {onlyFirst, onlyFirst},
	"object-of-another": {onlyFirst, onlyFirst},
	"store-gone":        {onlyFirst, onlyFirst},
	// This one follows the run.
	"disguised": {onlyFirst, onlyFirst},
}

// rarer reduces the number of points for failovers, in the default matrix by these factors, because most of a
// failover is the same as a rebuild. Kills before and after a write alternate.
var rarer = map[v1beta1.Operation]struct{ kills, others int }{
	v1beta1.OperationFailover: {2, 3}, v1beta1.OperationFailback: {24, 24},
}

// usual returns the selected writes of a fault for an operation.
func usual(fault Fault, operation v1beta1.Operation) every {
	step := density[fault.Name].usual
	less, known := rarer[operation]
	switch {
	case !known:
	case fault.Kind == faultproxy.KillBefore:
		return every{step.n * less.kills, step.from + less.kills/2}
	case fault.Kind == faultproxy.KillAfter:
		return every{step.n * less.kills, step.from}
	default:
		step.n *= less.others
	}
	return step
}

// whole returns the selected writes of a fault in the full matrix. A failover has the faults that
// need a run each at every third write.
func whole(fault Fault, operation v1beta1.Operation) every {
	step := density[fault.Name].full
	if _, known := rarer[operation]; known && !fault.repeats() {
		step.n *= 3
	}
	return step
}

// Matrix returns the points for all writes of runs without faults.
func (w *World) Matrix(full bool) []Point {
	var points []Point
	for _, fault := range Faults() {
		for _, operation := range operations {
			if fault.misses(operation) {
				continue
			}
			step, last, again := usual(fault, operation), w.Writes(operation), 0
			if full {
				step = whole(fault, operation)
			}
			if full && fault.repeats() {
				last, again = min(last, apart), apart
			}
			for k := step.from; k <= last; k += step.n {
				points = append(points, Point{Operation: operation, Fault: fault, At: k, Every: again})
			}
		}
	}
	// Leases and preconditions must protect against a leader that is frozen just before a deletion.
	deposed, _ := faultNamed("freeze-leader")
	deletions := []Point{
		{Operation: v1beta1.OperationTeardown, Fault: deposed, Where: "DELETE.clusters"},
		{Operation: v1beta1.OperationRebuild, Fault: deposed, Where: "DELETE.clusters"},
	}
	if w.locate(deletions) == nil {
		points = append(points, deletions...)
	}
	return points
}

// ParsePoint parses the result of Point.String.
func ParsePoint(text string) (Point, error) {
	parts := strings.Split(text, ":")
	if len(parts) != 3 {
		return Point{}, fmt.Errorf("point %q: want OPERATION:FAULT:WRITE, such as Rebuild:kill-after:17", text)
	}
	operation := v1beta1.Operation(parts[0])
	fault, known := faultNamed(parts[1])
	first, every, repeated := strings.Cut(parts[2], "+")
	at, err := strconv.Atoi(first)
	again := 0
	if repeated && err == nil {
		again, err = strconv.Atoi(every)
	}
	if symbolic.MatchString(parts[2]) {
		at, err = 0, nil
	}
	switch {
	case !slices.Contains(operations, operation):
		return Point{}, fmt.Errorf("point %q: unknown operation %q; use one of %v", text, parts[0], operations)
	case !known:
		return Point{}, fmt.Errorf("point %q: unknown fault %q", text, parts[1])
	case err != nil || at < 1 && !symbolic.MatchString(parts[2]) || repeated && (again < 1 || !fault.repeats()):
		return Point{}, fmt.Errorf("point %q: write %q is neither a number from 1, nor a kind of write such as DELETE.clusters, "+
			"nor every 10th write, such as 2+10, of a fault that can be repeated", text, parts[2])
	case at == 0:
		return Point{Operation: operation, Fault: fault, Where: parts[2]}, nil
	}
	return Point{Operation: operation, Fault: fault, At: at, Every: again}, nil
}

var symbolic = regexp.MustCompile(`^[A-Z]+\.[a-z]+(/[a-z]+)?(\.[1-9][0-9]*)?$`)

// placed injects a fault at the nth write of a kind.
type placed struct {
	kind             faultproxy.Kind
	method, resource string
	left             int // number of writes of the kind up to the selected one
}

func newPlaced(p Point) *placed {
	parts := strings.Split(p.Where, ".")
	nth := 1
	if len(parts) == 3 {
		nth, _ = strconv.Atoi(parts[2]) // the pattern allows only numbers
	}
	return &placed{p.Fault.Kind, parts[0], parts[1], nth}
}

func (p *placed) here(write faultproxy.Request) bool {
	resource := write.Target.Resource
	if write.Target.Subresource != "" {
		resource += "/" + write.Target.Subresource
	}
	if write.Method != p.method || resource != p.resource {
		return false
	}
	p.left--
	return p.left == 0
}

// On implements faultproxy.Plan. A Sequence calls it for one write at a time.
func (p *placed) On(k int, write faultproxy.Request) faultproxy.Verdict {
	if !p.here(write) {
		return faultproxy.Verdict{}
	}
	return faultproxy.Fault{Kind: p.kind, At: k}.On(k, write)
}

// locate sets the number of the write for points that name a kind of write.
func (w *World) locate(points []Point) error {
	for i, p := range points {
		if p.Where == "" {
			continue
		}
		plan := newPlaced(p)
		for k, write := range w.references[string(p.Operation)].writes {
			if plan.here(write) {
				points[i].At = k + 1
				break
			}
		}
		if points[i].At == 0 {
			return fmt.Errorf("point %s: a run without faults makes no such write", p)
		}
	}
	return nil
}
