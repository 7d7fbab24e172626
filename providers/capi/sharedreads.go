package capi

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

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
	specs *memo.Cache[specKey, keptSpec]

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
	// count is the number of objects, and size estimates their bytes.
	count, size int
}

// These estimate the bytes of one object.
const metadataSize, specSize = 1 << 10, 2 << 10

// NewSharedReads returns SharedReads for one management cluster and one set of credentials.
func NewSharedReads() *SharedReads {
	const most = 64 << 20
	return &SharedReads{
		last:  memo.New[readKey]("lists", most, func(r sharedRead, _ bool) int { return r.size }),
		specs: memo.New[specKey]("specs", most, func(keptSpec, bool) int { return specSize }),
	}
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
// since, and in the last minute. With a zero time, they accept none. They are also patient.
func Advisory(ctx context.Context, since time.Time) context.Context {
	return context.WithValue(ctx, advisoryKey{}, since)
}

// notAdvisory undoes Advisory, for a check whose result is stored.
func notAdvisory(ctx context.Context) context.Context {
	return context.WithValue(ctx, advisoryKey{}, nil)
}

// turnPatience is how long a caller waits for the request of another, whose connection may hang.
const turnPatience = 10 * time.Second

const (
	// longList is the number of objects from which a list costs much more than a request for one.
	longList = 50
	// gapPerObject and longestGap give the time between two long lists for patient callers.
	gapPerObject, longestGap = 2 * time.Millisecond, 2 * time.Second
)

// gather delays a patient caller after a long list, so that others can share its request. So the cost of such lists
// follows the time that a fleet takes, and not the square of its size.
func (c *Clusters) gather(ctx context.Context, last sharedRead) {
	gap := min(time.Duration(last.count)*gapPerObject, longestGap)
	left := min(gap-c.Clock.Since(last.at), gap) // the clock may have been set back
	if patient := c.Patient || ctx.Value(advisoryKey{}) != nil; !patient || last.count < longList || left <= 0 {
		return
	}
	select {
	case <-time.After(spare(ctx, left)):
	case <-ctx.Done(): // the request returns the error
	}
}

// spare shortens a wait, so that most of the time of ctx is left for a request of the caller's own.
func spare(ctx context.Context, wait time.Duration) time.Duration {
	if deadline, bounded := ctx.Deadline(); bounded {
		return min(wait, time.Until(deadline)/4)
	}
	return wait
}

// listShared returns the result of list, or of the same request by another caller. It must not be changed.
func listShared[T any](ctx context.Context, c *Clusters, key readKey, list func() ([]T, error)) ([]T, error) {
	s := c.Shared
	if s == nil {
		return list()
	}
	called := s.tick()
	since, _ := ctx.Value(advisoryKey{}).(time.Time)
	serves := func(r sharedRead) bool {
		return r.tick > called || !since.IsZero() && r.at.After(since) && c.Clock.Since(r.at).Abs() < adviceLasts
	}
	if last, found := s.last.Get(key); found && serves(last) {
		return last.objects.([]T), nil
	} else if found {
		c.gather(ctx, last)
	}
	bounded, cancel := context.WithTimeout(ctx, spare(ctx, turnPatience))
	defer cancel()
	unlock, err := s.turns.Lock(bounded, key)
	if err != nil {
		return list()
	}
	defer unlock()
	if last, found := s.last.Get(key); found && serves(last) {
		return last.objects.([]T), nil
	}
	began, now := s.tick(), c.Clock.Now()
	objects, err := list()
	if err == nil {
		each := metadataSize
		if !key.onlyMetadata {
			each += specSize
		}
		s.last.Add(key, sharedRead{tick: began, at: now, objects: objects, count: len(objects), size: each * (1 + len(objects))})
	}
	return objects, err
}

// sharedKind is listKind with a shared request, and without managedFields. The items must not be changed.
func (c *Clusters) sharedKind(ctx context.Context, gvk schema.GroupVersionKind, namespace string) (metav1.PartialObjectMetadataList, error) {
	return c.sharedKindBy(ctx, c.lister(), gvk, namespace)
}

func (c *Clusters) sharedKindBy(ctx context.Context, lister client.Reader, gvk schema.GroupVersionKind, namespace string) (all metav1.PartialObjectMetadataList, err error) {
	all.Items, err = listShared(ctx, c, readKey{gvk, namespace, true}, func() ([]metav1.PartialObjectMetadata, error) {
		list, err := listKind(ctx, lister, gvk, namespace)
		for i := range list.Items {
			list.Items[i].ManagedFields = nil
		}
		return list.Items, err
	})
	return all, err
}
