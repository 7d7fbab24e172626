package controller

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// board holds what this process knows about the watched clusters. The next process starts without
// readings, so no cluster counts as dead before it was probed for as long as its policy requires.
type board struct {
	mu    sync.Mutex
	known map[client.ObjectKey]*watch
	// breakers stay open when the policy is edited or paused.
	breakers map[client.ObjectKey]*breaker
	// made holds when a run of a policy last replaced a cluster. It counts as dead for madeLately,
	// so that a spreading fault does not take one cluster after another.
	made map[client.ObjectKey]time.Time
	last detect.Fleet
}

type breaker struct {
	detect.Breaker
	most      intstr.IntOrString
	automatic bool
}

// madeLately is how long a recreated cluster counts as one that died.
const madeLately = time.Hour

// watch is the state of one policy's cluster.
type watch struct {
	// what identifies the running probes.
	what subject
	// stop stops the probes and waits until they have ended.
	stop    func()
	tracks  map[string]detect.Track
	timings map[string]detect.ProbeTiming
	// verdict is the result of the last reconcile of the policy.
	verdict detect.Verdict
	judged  bool
	// barred is true when the cluster is not expected to be up. It does not count then.
	barred bool
	// from is since when nothing blocks a run; zero while something does.
	from time.Time
	// upFrom is since when the cluster is expected to be up; zero while it is not.
	upFrom time.Time
}

// subject identifies what is probed.
type subject struct {
	policy     types.UID
	generation int64
	cluster    capi.Incarnation
}

func newBoard() *board {
	return &board{known: map[client.ObjectKey]*watch{}, breakers: map[client.ObjectKey]*breaker{}, made: map[client.ObjectKey]time.Time{}}
}

// starter starts probes and returns a function that waits for their end.
type starter func(ctx context.Context) (wait func())

// ensure starts the probes of a policy, unless they already run. It stops older ones.
func (b *board) ensure(ctx context.Context, key client.ObjectKey, what subject, timings map[string]detect.ProbeTiming, start starter) {
	b.mu.Lock()
	now := b.known[key]
	if now != nil && now.what == what {
		b.mu.Unlock()
		return
	}
	probing, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	next := &watch{what: what, tracks: map[string]detect.Track{}, timings: timings, stop: func() { cancel(); <-ended }}
	b.known[key] = next
	b.mu.Unlock()
	if now != nil {
		now.stop()
	}
	wait := start(probing)
	go func() {
		wait()
		close(ended)
	}()
}

// report stores a reading, unless it is from an older probe.
func (b *board) report(key client.ObjectKey, what subject, signal string, r detect.Reading) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if w := b.known[key]; w != nil && w.what == what {
		w.tracks[signal] = w.tracks[signal].Next(r)
	}
}

func (b *board) track(key client.ObjectKey, signal string) detect.Track {
	b.mu.Lock()
	defer b.mu.Unlock()
	if w := b.known[key]; w != nil {
		return w.tracks[signal]
	}
	return detect.Track{}
}

// rest stops the probes of a policy that has nothing to watch.
func (b *board) rest(key client.ObjectKey) {
	b.mu.Lock()
	w := b.known[key]
	delete(b.known, key)
	b.mu.Unlock()
	if w != nil {
		w.stop()
	}
}

func (b *board) forget(key client.ObjectKey) {
	b.rest(key)
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.breakers, key)
	delete(b.made, key)
}

func (b *board) clear() {
	b.mu.Lock()
	keys := slices.Collect(maps.Keys(b.known))
	b.mu.Unlock()
	for _, key := range keys {
		b.forget(key)
	}
}

// remade stores when a run of a policy replaced a cluster.
func (b *board) remade(key client.ObjectKey, at time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.made[key] = at
}

type judgment struct {
	verdict detect.Verdict
	barrier detect.Barrier
	// open is true when the breaker was open when the previous process ended.
	open  bool
	limit *intstr.IntOrString
	// automatic is true for policies whose runs need no approval.
	automatic bool
}

// judge stores the verdict about a policy's cluster. It returns the policy's breaker, and since
// when failures of the cluster count.
func (b *board) judge(key client.ObjectKey, j judgment, now time.Time) (detect.Breaker, time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	own := b.breakers[key]
	if own == nil {
		own = &breaker{}
		if j.open {
			own.Since = now
		}
		b.breakers[key] = own
	}
	own.most, own.automatic = detect.DefaultMaxUnhealthy, j.automatic
	if j.limit != nil {
		own.most = *j.limit
	}
	from := now
	if w := b.known[key]; w != nil {
		w.verdict, w.judged = j.verdict, true
		w.barred = j.barrier.Reason != "" && !j.barrier.AllPlans
		switch {
		case j.barrier.Reason != "":
			w.from = time.Time{}
		case w.from.IsZero():
			w.from = now
		}
		from = w.from
	}
	fleet := b.fleet(now)
	if fleet != b.last {
		b.last = fleet
		for other, known := range b.breakers {
			if other != key {
				known.Breaker = known.Next(fleet.For(known.automatic), known.most, now)
			}
		}
	}
	own.Breaker = own.Next(fleet.For(own.automatic), own.most, now)
	return own.Breaker, from
}

// expectedUp returns since when the cluster of a policy is expected to be up; zero if its downtime is planned.
func (b *board) expectedUp(key client.ObjectKey, planned bool, now time.Time) time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	w := b.known[key]
	switch {
	case w == nil:
		return now
	case planned:
		w.upFrom = time.Time{}
	case w.upFrom.IsZero():
		w.upFrom = now
	}
	return w.upFrom
}

// fleet counts the watched clusters, each once.
func (b *board) fleet(now time.Time) detect.Fleet {
	seen := map[capi.Incarnation]bool{}
	fleet := detect.Fleet{}
	for key, w := range b.known {
		lately := b.lately(key, now)
		if !lately && (w.barred || seen[w.what.cluster] || w.judged && !w.verdict.Known) {
			continue
		}
		seen[w.what.cluster] = true
		fleet.Watched++
		switch {
		case w.verdict.LooksDead:
			fleet.LookDead++
		case lately:
			fleet.Remade++
		case !w.judged || w.verdict.Pending || w.late(now):
			fleet.Pending++
		}
	}
	for key := range b.made {
		if b.known[key] == nil && b.lately(key, now) {
			fleet.Watched++
			fleet.Remade++
		}
	}
	return fleet
}

func (b *board) lately(key client.ObjectKey, now time.Time) bool {
	at, ok := b.made[key]
	return ok && now.Before(at.Add(madeLately))
}

// late reports whether answers are late, so that the quorum may be about to fail.
func (w *watch) late(now time.Time) bool {
	for signal, how := range w.timings {
		if how.Late(w.tracks[signal], now) {
			return true
		}
	}
	return false
}
