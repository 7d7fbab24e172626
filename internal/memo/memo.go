// Package memo keeps results that are expensive to compute, within a limit of memory.
package memo

import (
	"context"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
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

// Locks lets one caller at a time compute the value of a key, so that the others find it in a Cache. The zero
// value is ready for use.
type Locks[K comparable] struct {
	mu   sync.Mutex
	held map[K]chan struct{}
}

// Lock waits until no other caller has the key. It returns the cause of ctx if that ends first.
func (l *Locks[K]) Lock(ctx context.Context, key K) (unlock func(), err error) {
	for {
		released, mine := l.take(key)
		if mine {
			return func() {
				l.mu.Lock()
				defer l.mu.Unlock()
				delete(l.held, key)
				close(released)
			}, nil
		}
		select {
		case <-released:
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

func (l *Locks[K]) take(key K) (released chan struct{}, mine bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if released = l.held[key]; released != nil {
		return released, false
	}
	if l.held == nil {
		l.held = map[K]chan struct{}{}
	}
	l.held[key] = make(chan struct{})
	return l.held[key], true
}
