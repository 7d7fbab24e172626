package capi

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/memo"
)

// SharedReads lets callers that list the same kind at the same time share one request. The proof of a deletion reads a
// whole namespace, so the work for a fleet would otherwise grow with the square of its size.
//
// It is no cache: a caller gets only an answer to a request that began after its own call, which is as fresh as a
// request of its own. The exception is a context of Advisory.
type SharedReads struct {
	turns memo.Locks[readKey]
	last  *memo.Cache[readKey, sharedRead]

	mu sync.Mutex
	// ticks orders calls and requests, because two can have the same time.
	ticks uint64
}

type readKey struct {
	kind         schema.GroupVersionKind
	namespace    string
	onlyMetadata bool
}

type sharedRead struct {
	tick    uint64
	at      time.Time
	objects any
	count   int
}

// NewSharedReads returns SharedReads for one management cluster and one set of credentials.
func NewSharedReads() *SharedReads {
	const most, perObject = 64 << 20, 3 << 10
	return &SharedReads{last: memo.New[readKey]("lists", most, func(r sharedRead, _ bool) int { return perObject * (1 + r.count) })}
}

func (s *SharedReads) tick() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ticks++
	return s.ticks
}

type advisoryKey struct{}

// adviceLasts is the maximum age of a list for Advisory.
const adviceLasts = time.Minute

// Advisory returns a context for checks on which no deletion depends. They accept lists that were requested after
// since, and in the last minute. With a zero time, they accept none.
func Advisory(ctx context.Context, since time.Time) context.Context {
	return context.WithValue(ctx, advisoryKey{}, since)
}

// turnPatience is how long a caller waits for the request of another, whose connection may hang.
const turnPatience = 10 * time.Second

// listShared returns the result of list, or of the same request by another caller. It must not be changed.
func listShared[T any](ctx context.Context, c *Clusters, key readKey, list func() ([]T, error)) ([]T, error) {
	s := c.Shared
	if s == nil {
		return list()
	}
	called := s.tick()
	bounded, cancel := context.WithTimeout(ctx, turnPatience)
	defer cancel()
	unlock, err := s.turns.Lock(bounded, key)
	if err != nil {
		return list()
	}
	defer unlock()
	since, _ := ctx.Value(advisoryKey{}).(time.Time)
	now := c.Clock.Now()
	if last, found := s.last.Get(key); found && (last.tick > called || !since.IsZero() && last.at.After(since) && now.Sub(last.at).Abs() < adviceLasts) {
		return last.objects.([]T), nil
	}
	began := s.tick()
	objects, err := list()
	if err == nil {
		s.last.Add(key, sharedRead{tick: began, at: now, objects: objects, count: len(objects)})
	}
	return objects, err
}

// sharedKind is listKind with a shared request, and without managedFields. The items must not be changed.
func (c *Clusters) sharedKind(ctx context.Context, gvk schema.GroupVersionKind, namespace string) (all metav1.PartialObjectMetadataList, err error) {
	all.Items, err = listShared(ctx, c, readKey{gvk, namespace, true}, func() ([]metav1.PartialObjectMetadata, error) {
		list, err := c.listKind(ctx, gvk, namespace)
		for i := range list.Items {
			list.Items[i].ManagedFields = nil
		}
		return list.Items, err
	})
	return all, err
}
