package helm

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/metrics"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/refloat-dev/refloat/internal/defect"
)

var (
	errRenderTime = errors.New("rendering the chart took too long")
	// errBusy means that other work used the CPU during a rendering. A retry may succeed.
	errBusy = errors.New("the machine is too busy to render the chart")
	// errMemory means that the memory of the process grew too much. Other work may be the reason.
	errMemory = fmt.Errorf("%w", ErrLimit)
)

const (
	// sampleEvery is how often a running template checks memory and time.
	sampleEvery = time.Millisecond
	// mostFrames limits the stack depth, which is about 600 nested templates. The engine has a
	// limit of 1,000, but it counts each name separately and does not count text that is passed to
	// tpl. An error from such a depth grows with every level.
	mostFrames = 10_000
	// depthEvery is the number of templates between two measurements of the stack. The depth cannot
	// grow by more than that in between.
	depthEvery = 64
	// mostCalls limits the calls of named templates in one rendering. Large charts make about ten
	// thousand. If each template includes the next one twice, the number doubles with every
	// template.
	mostCalls = 200_000
	// textCalls is the number of calls that one call of tpl counts for, because it copies and
	// parses the text.
	textCalls = 10
	// mostTemplate limits the text for tpl, in bytes. No object may be larger.
	mostTemplate = 2 << 20
	// grace is how long to wait for a stopped rendering to end. Most end at the next tick.
	grace = 2 * time.Second
	// patience limits the wall-clock time of a rendering that gets little CPU time, as a multiple
	// of the time limit.
	patience = 20
)

// guard stops a rendering that uses too much time or memory. Templates call its methods from one
// goroutine.
type guard struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	limits Limits
	start  uint64 // live heap in bytes
	// ceiling is the heap size, including garbage, above which the guard runs the garbage
	// collector.
	ceiling uint64
	last    time.Time
	calls   int
	depthAt int

	marks marks
	// at is the last location that a template passed.
	at atomic.Pointer[mark]

	mu    sync.Mutex
	cause error
}

// heap returns a memory metric of the process: the live heap after the last garbage collection, or
// the whole heap with garbage.
func heap(metric string) uint64 {
	sample := []metrics.Sample{{Name: metric}}
	metrics.Read(sample)
	if sample[0].Value.Kind() != metrics.KindUint64 {
		return 0
	}
	return sample[0].Value.Uint64()
}

const (
	liveHeap  = "/gc/heap/live:bytes"
	wholeHeap = "/memory/classes/heap/objects:bytes"
)

func newGuard(ctx context.Context, limits Limits) *guard {
	start := heap(liveHeap)
	ctx, cancel := context.WithCancelCause(ctx)
	return &guard{ctx: ctx, cancel: cancel, limits: limits, start: start, ceiling: start + uint64(limits.Memory)}
}

// tick is called from templates with the number of the location.
func (g *guard) tick(n int) string {
	if m := g.marks.get(n); m != nil {
		g.at.Store(m)
		if m.template {
			g.called(1)
		}
	}
	g.sample()
	return ""
}

// called counts calls of templates and measures their nesting.
func (g *guard) called(weight int) {
	if g.calls += weight; g.calls > mostCalls {
		g.end(fmt.Errorf("templates are included more than %d times: %w", mostCalls, ErrLimit))
	}
	if g.depthAt++; g.depthAt%depthEvery == 0 {
		var frame [1]uintptr
		if runtime.Callers(mostFrames, frame[:]) > 0 {
			g.end(fmt.Errorf("templates include each other too deeply: %w", ErrLimit))
		}
	}
}

// sample checks time and memory at most once per interval.
func (g *guard) sample() {
	now := time.Now()
	if now.Sub(g.last) < sampleEvery {
		return
	}
	g.last = now
	if g.ctx.Err() != nil {
		g.end(context.Cause(g.ctx))
	}
	if heap(wholeHeap) <= g.ceiling {
		return
	}
	// Otherwise the garbage collector would wait until the heap has doubled.
	runtime.GC()
	live, most := heap(liveHeap), g.start+uint64(g.limits.Memory)
	if live > most {
		g.end(fmt.Errorf("it needs more than %d MiB of memory: %w", g.limits.Memory>>20, errMemory))
	}
	g.ceiling = max(most, live+live/4)
}

// count stops the rendering if a function would create more than most items.
func (g *guard) count(name string, n, most int64) {
	if n > most {
		g.end(fmt.Errorf("%s requests %d, more than %d: %w", name, n, most, ErrLimit))
	}
	g.sample()
}

// text adds ticks to the text that a template passes to tpl. They report the location of the call.
func (g *guard) text(n int, text string) string {
	m := g.marks.get(n)
	if m == nil || !strings.Contains(text, "{{") {
		return text
	}
	g.at.Store(m)
	g.called(textCalls)
	g.count("tpl", int64(len(text)), mostTemplate)
	return ticking("text", text, func(_ int, template bool) int { return g.marks.add(mark{m.file, m.line, template}) })
}

// end stops the rendering immediately. A returned error would pass through every active template,
// and each would copy and extend it.
func (g *guard) end(cause error) {
	_ = g.stop(cause)
	runtime.Goexit()
}

func (g *guard) stop(cause error) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.cause == nil {
		g.cause = cause
	}
	return g.cause
}

// stopped returns the reason why the guard stopped the rendering; nil if it did not.
func (g *guard) stopped() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.cause
}

// run calls f and returns when f ends or the time is over. If f is still running, it ends at its
// next tick. A single function call that never returns cannot be stopped and keeps running.
func (g *guard) run(f func() error) error {
	defer g.cancel(nil)
	done, clock := make(chan error, 1), make(chan func() time.Duration, 1)
	go func() {
		runtime.LockOSThread() // its CPU time is measured
		defer runtime.UnlockOSThread()
		clock <- threadClock()
		var err error // stays nil if the guard stopped the rendering: see stopped
		defer func() {
			if p := recover(); p != nil {
				err = fmt.Errorf("rendering failed: %s", defect.Words(p))
			}
			done <- err
		}()
		err = f()
	}()
	ended := make(chan struct{})
	defer close(ended)
	go g.watch(<-clock, ended)
	select {
	case err := <-done:
		return err
	case <-g.ctx.Done():
	}
	timer := time.NewTimer(grace)
	defer timer.Stop()
	select {
	case err := <-done:
		return err
	case <-timer.C:
		return g.stop(context.Cause(g.ctx))
	}
}

// watch stops the rendering when it has used its CPU time. On a busy machine, a rendering that gets
// little CPU time is therefore not mistaken for an endless one.
func (g *guard) watch(taken func() time.Duration, ended <-chan struct{}) {
	limit, began := g.limits.RenderTime, time.Now()
	timer := time.NewTimer(limit)
	defer timer.Stop()
	for {
		select {
		case <-ended:
			return
		case <-g.ctx.Done():
			return
		case <-timer.C:
		}
		left := limit - taken()
		switch {
		case left <= 0:
			g.cancel(errRenderTime)
		case time.Since(began) > patience*limit:
			g.cancel(errBusy)
		}
		timer.Reset(max(left, limit/100))
	}
}

// wallClock measures wall-clock time, for systems where the CPU time of a thread is unknown.
func wallClock() func() time.Duration {
	start := time.Now()
	return func() time.Duration { return time.Since(start) }
}
