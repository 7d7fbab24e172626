package chaos

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// operations are the tested operations.
var operations = []v1beta1.Operation{
	v1beta1.OperationRebuild,
	v1beta1.OperationTeardown,
	v1beta1.OperationDrill,
	v1beta1.OperationFailover,
	v1beta1.OperationFailback,
}

// learn runs every operation twice without faults. The second run checks that two runs have the
// same end, so that differences are caused by faults.
func (w *World) learn(ctx context.Context) ([]Result, error) {
	var out []Result
	for range 2 {
		w.longest = 0 // the first runs are slower
		for _, operation := range operations {
			r := w.lanes[0].run(ctx, Point{Operation: operation})
			if len(r.Breaches) > 0 {
				return append(out, r), fmt.Errorf("without faults, a %s breaks rules: %v\n%s", operation, r.Breaches, r.Log)
			}
			// The first run also creates objects in the existing cluster that later runs find.
			w.references[string(operation)].writes = r.Writes
			w.longest = max(w.longest, r.Took)
			out = append(out, r)
		}
	}
	return out, nil
}

// Writes returns the number of writes of an operation without faults.
func (w *World) Writes(operation v1beta1.Operation) int {
	if reference := w.references[string(operation)]; reference != nil {
		return len(reference.writes)
	}
	return 0
}

// Run runs the points, in parallel where possible, and calls tell with each result.
func (w *World) Run(ctx context.Context, points []Point, tell func(Result)) {
	var together, alone []Point
	for _, p := range points {
		if p.Fault.Alone {
			alone = append(alone, p)
		} else {
			together = append(together, p)
		}
	}
	queue := make(chan Point)
	var mu sync.Mutex
	var working sync.WaitGroup
	for _, l := range w.lanes {
		working.Go(func() {
			for p := range queue {
				r := l.run(ctx, p)
				mu.Lock()
				if ctx.Err() == nil { // the result of an interrupted point is meaningless
					tell(r)
				}
				mu.Unlock()
			}
		})
	}
	for _, p := range together {
		select {
		case queue <- p:
		case <-ctx.Done():
		}
	}
	close(queue)
	working.Wait()
	for _, p := range alone {
		if r := w.lanes[0].run(ctx, p); ctx.Err() == nil {
			tell(r)
		}
	}
}

// Options configure Chaos.
type Options struct {
	// Lanes is the number of points to run in parallel.
	Lanes int
	// Full runs every fault at every write.
	Full bool
	// Only is a comma-separated list of points to run, such as Rebuild:kill-after:17.
	Only string
	// Faults is a comma-separated list of faults to run.
	Faults string
	// Part selects a part of the points. 2/4 is the second of four. Empty means all.
	Part string
	Out  io.Writer
	Log  io.Writer
}

// ErrFailed means that a rule was violated.
var ErrFailed = errors.New("the fault harness found breaches")

// Chaos runs the harness: runs without faults, points, and the table of results.
func Chaos(ctx context.Context, o Options) (err error) {
	if _, err := part(nil, o.Part); err != nil {
		return err
	}
	if o.Part != "" && o.Only != "" {
		return errors.New("use either POINT or PART")
	}
	began := time.Now()
	w, err := NewWorld(ctx, o.Lanes, o.Log)
	defer func() {
		err = errors.Join(err, w.Close(context.WithoutCancel(ctx)))
	}()
	if err != nil {
		return err
	}
	references, err := w.learn(ctx)
	if err != nil {
		return err
	}
	for _, r := range references[len(operations):] {
		fmt.Fprintf(o.Log, "%s without faults: %d writes in %s\n", r.Operation, len(r.Writes), r.Took.Round(time.Millisecond))
		for i, write := range r.Writes {
			fmt.Fprintf(o.Log, "  %3d %s\n", i+1, write)
		}
	}
	points, err := w.choose(o)
	if err != nil {
		return err
	}
	fmt.Fprintf(o.Log, "%d points\n", len(points))
	t := newTable(points)
	w.Run(ctx, points, func(r Result) {
		t.add(r)
		if len(r.Breaches) > 0 {
			explain(o.Log, r)
		}
		if n := t.done(); n%50 == 0 {
			fmt.Fprintf(o.Log, "%d of %d points in %s\n", n, len(points), time.Since(began).Round(time.Second))
		}
	})
	t.print(o.Out, time.Since(began))
	if t.failed > 0 {
		return ErrFailed
	}
	return ctx.Err()
}

// choose returns the points that the options select.
func (w *World) choose(o Options) ([]Point, error) {
	if o.Only != "" {
		var points []Point
		for _, text := range strings.Split(o.Only, ",") {
			p, err := ParsePoint(text)
			if err != nil {
				return nil, err
			}
			points = append(points, p)
		}
		return points, w.locate(points)
	}
	points := w.Matrix(o.Full)
	if o.Faults != "" {
		names := strings.Split(o.Faults, ",")
		for _, name := range names {
			if _, known := faultNamed(name); !known {
				return nil, fmt.Errorf("unknown fault %q", name)
			}
		}
		points = slices.DeleteFunc(points, func(p Point) bool { return !slices.Contains(names, p.Fault.Name) })
	}
	return part(points, o.Part)
}

// part returns a part of the points. 2/4 starts with the second point and takes every fourth, so
// that every part has all faults, at different writes.
func part(points []Point, which string) ([]Point, error) {
	if which == "" {
		return points, nil
	}
	first, of, _ := strings.Cut(which, "/")
	k, err := strconv.Atoi(first)
	n, err2 := strconv.Atoi(of)
	if err != nil || err2 != nil || k < 1 || k > n {
		return nil, fmt.Errorf("part %q: want one such as 2/4, the second of four", which)
	}
	var out []Point
	for i := k - 1; i < len(points); i += n {
		out = append(out, points[i])
	}
	return out, nil
}

// explain prints the details of a failed point.
func explain(out io.Writer, r Result) {
	fmt.Fprintf(out, "FAILED %s\n  hit: %s\n", r.Point, r.Hit)
	for _, b := range r.Breaches {
		fmt.Fprintf(out, "  %s\n", b)
	}
	const lines = 15
	log := strings.Split(strings.TrimSpace(r.Log), "\n")
	for _, line := range log[max(0, len(log)-lines):] {
		fmt.Fprintf(out, "  | %s\n", brief(line, 400))
	}
	fmt.Fprintf(out, "  repeat it with: make test-real SUITE=chaos POINT=%s\n", r.Point)
}
