// Package memo keeps results that are expensive to compute, within a limit of memory.
package memo

import (
	"context"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/semaphore"
	"k8s.io/utils/lru"
)

var (
	requests = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "refloat_cache_requests_total", Help: "Requests to a cache in memory, by result: hit or miss.",
	}, []string{"cache", "result"})
	used = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_cache_bytes", Help: "Estimated memory of a cache.",
	}, []string{"cache"})
)

// Metrics returns the metrics of all caches.
func Metrics() []prometheus.Collector { return []prometheus.Collector{requests, used} }

// Cache keeps the values that were used last. It is safe for concurrent use.
type Cache[K comparable, V any] struct {
	hits, misses prometheus.Counter
	used         prometheus.Gauge
	limit        int
	size         func(value V, added bool) int

	mu     sync.Mutex
	values *lru.Cache
	bytes  int
}

// New returns a Cache for up to limit bytes. name is the label of its metrics. size returns the bytes that a value
// takes when it is added, and frees when it is removed. The two differ if values share memory. size is never
// called concurrently.
func New[K comparable, V any](name string, limit int, size func(value V, added bool) int) *Cache[K, V] {
	c := &Cache[K, V]{
		hits: requests.WithLabelValues(name, "hit"), misses: requests.WithLabelValues(name, "miss"), used: used.WithLabelValues(name),
		limit: limit, size: size,
	}
	c.values = lru.NewWithEvictionFunc(0, func(_ lru.Key, value any) { c.grow(-size(value.(V), false)) })
	return c
}

func (c *Cache[K, V]) grow(bytes int) {
	c.bytes += bytes
	c.used.Add(float64(bytes))
}

// Get returns the value of a key, if the cache has it.
func (c *Cache[K, V]) Get(key K) (V, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	held, _ := c.values.Get(key)
	value, found := held.(V)
	if found {
		c.hits.Inc()
	} else {
		c.misses.Inc()
	}
	return value, found
}

// Add sets the value of a key. A value that exceeds the limit by itself is not kept, and displaces no other.
func (c *Cache[K, V]) Add(key K, value V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.values.Remove(key)
	size := c.size(value, true)
	if size > c.limit {
		c.size(value, false)
		return
	}
	c.grow(size)
	c.values.Add(key, value)
	for c.bytes > c.limit {
		c.values.RemoveOldest()
	}
}

// Remove forgets a key.
func (c *Cache[K, V]) Remove(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.values.Remove(key)
}

// Len returns the number of values.
func (c *Cache[K, V]) Len() int { return c.values.Len() }

// Locks limits the callers that work on a key at a time. With Lock, one computes the value of a key, so that the
// others find it in a Cache. The zero value is ready for use.
type Locks[K comparable] struct {
	mu    sync.Mutex
	inUse map[K]*slots
}

type slots struct {
	free *semaphore.Weighted
	// users have a slot or wait for one.
	users int
}

// Lock waits until no other caller has the key. It returns the cause of ctx if that ends first.
func (l *Locks[K]) Lock(ctx context.Context, key K) (unlock func(), err error) {
	return l.Share(ctx, key, 1)
}

// Share is like Lock, for up to limit callers at a time. All callers must pass the same limit for a key.
func (l *Locks[K]) Share(ctx context.Context, key K, limit int64) (unlock func(), err error) {
	s := l.join(key, limit)
	if !s.free.TryAcquire(1) && s.free.Acquire(ctx, 1) != nil {
		l.leave(key)
		return nil, context.Cause(ctx)
	}
	return func() { s.free.Release(1); l.leave(key) }, nil
}

func (l *Locks[K]) join(key K, limit int64) *slots {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.inUse == nil {
		l.inUse = map[K]*slots{}
	}
	if l.inUse[key] == nil {
		l.inUse[key] = &slots{free: semaphore.NewWeighted(limit)}
	}
	l.inUse[key].users++
	return l.inUse[key]
}

func (l *Locks[K]) leave(key K) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.inUse[key].users--; l.inUse[key].users == 0 {
		delete(l.inUse, key)
	}
}
