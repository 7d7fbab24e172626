package capi

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// SharedReads lets callers that list the same kind at the same time share one request, and reads only the changes of a
// long list. The proof of a deletion reads a whole namespace, so the work for a fleet would otherwise grow with the
// square of its size.
//
// A caller gets only an answer to requests that began after its own call, which is as fresh as a list of its own. The
// exception is a context of Advisory.
type SharedReads struct {
	turns memo.Locks[turnKey]
	last  *memo.Cache[query, sharedRead]
	// ticks orders calls and requests, because two can have the same time.
	ticks atomic.Uint64
}

// turnKey keeps a caller that lists from waiting behind one that catches up, or behind a request that hangs.
type turnKey struct {
	query
	catchesUp bool
	attempt   int
}

type sharedRead struct {
	listing
	tick uint64
	// at is when the read began, and listedAt when the last complete list did.
	at, listedAt time.Time
	// size estimates the bytes of the objects.
	size int
}

// These estimate the bytes of one object.
const metadataSize, specSize = 1 << 10, 2 << 10

// NewSharedReads returns SharedReads for one management cluster and one set of credentials.
func NewSharedReads() *SharedReads {
	const most = 128 << 20
	return &SharedReads{last: memo.New[query]("lists", most, func(r sharedRead, _ bool) int { return r.size })}
}

type advisoryKey struct{}

// adviceLasts is the maximum age of a list for Advisory.
const adviceLasts = time.Minute

// Advisory returns a context for checks on which no deletion depends. They accept lists that were requested after
// since, and in the last minute. With a zero time, they accept none. They also count as LowPriority.
func Advisory(ctx context.Context, since time.Time) context.Context {
	return context.WithValue(ctx, advisoryKey{}, since)
}

// notAdvisory undoes Advisory, for a check whose result is stored.
func notAdvisory(ctx context.Context) context.Context {
	return context.WithValue(ctx, advisoryKey{}, nil)
}

const (
	// sharedWaitTimeout is how long a caller waits for each request of another, or for a watch. Their connection may hang.
	sharedWaitTimeout = 10 * time.Second
	// longList is the number of objects from which a list costs more than the requests for its changes.
	longList = 50
	// slowList is the number of objects from which a list takes about as long as the wait for its changes.
	slowList = 2000
	// A restore of etcd can undo changes without any event. readLasts is too short for one to fit between two reads,
	// and listLasts is how long changes are added to one list.
	readLasts, listLasts = 20 * time.Second, 5 * time.Minute
)

// worthCatchingUp reports whether a caller reads the changes since the last read, which takes a second or two.
func (c *Catalog) worthCatchingUp(ctx context.Context, last sharedRead) bool {
	lowPriority := c.lowPriority || ctx.Value(advisoryKey{}) != nil
	return len(last.objects) >= slowList || lowPriority && len(last.objects) >= longList
}

// withSharedWaitTimeout limits a wait to a quarter of the time that ctx has left, so that another request can follow.
func withSharedWaitTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	wait := sharedWaitTimeout
	if deadline, bounded := ctx.Deadline(); bounded {
		wait = min(wait, time.Until(deadline)/4)
	}
	return context.WithTimeout(ctx, wait)
}

// metadataOfKind lists the metadata of one kind, without managedFields. The objects must not be changed.
func (c *Catalog) metadataOfKind(ctx context.Context, gvk schema.GroupVersionKind, namespace string) ([]*proof.Object, error) {
	return c.listShared(ctx, c.lister, query{kind: gvk, namespace: namespace})
}

// listShared answers a query, possibly with the request of another caller. The objects must not be changed.
func (c *Catalog) listShared(ctx context.Context, lister client.Reader, q query) ([]*proof.Object, error) {
	s := c.shared
	if s == nil {
		all, err := q.list(ctx, lister)
		return all.objects, err
	}
	called := s.ticks.Add(1)
	since, _ := ctx.Value(advisoryKey{}).(time.Time)
	serves := func(r sharedRead) bool {
		return r.tick > called || !since.IsZero() && r.at.After(since) && c.clock.Since(r.at).Abs() < adviceLasts
	}
	last, _ := s.last.Get(q)
	turn := turnKey{query: q, catchesUp: c.worthCatchingUp(ctx, last)}
	for !serves(last) {
		bounded, cancel := withSharedWaitTimeout(ctx)
		unlock, err := s.turns.Lock(bounded, turn)
		cancel()
		last, _ = s.last.Get(q)
		if err == nil {
			defer unlock()
			break
		}
		if ctx.Err() != nil {
			return nil, fmt.Errorf("wait for the list of %s: %w", q.kind.Kind, err)
		}
		// A list is slow when the API server is overloaded, so the callers that give up share the next request, too.
		turn = turnKey{query: q, attempt: turn.attempt + 1}
	}
	if serves(last) {
		return last.objects, nil
	}
	if !turn.catchesUp {
		last = sharedRead{}
	}
	next, err := c.readAgain(ctx, lister, q, last)
	if err != nil {
		s.last.Remove(q) // the API server may be down for a restore
		return nil, err
	}
	s.last.Add(q, next)
	return next.objects, nil
}

// readAgain catches up with an earlier read. If that is empty or too old, or if anything goes wrong, it lists the objects.
func (c *Catalog) readAgain(ctx context.Context, lister client.Reader, q query, earlier sharedRead) (next sharedRead, err error) {
	next.tick, next.at, next.listedAt = c.shared.ticks.Add(1), c.clock.Now(), earlier.listedAt
	if earlier.version != "" && next.at.Sub(earlier.at).Abs() < readLasts && next.at.Sub(earlier.listedAt).Abs() < listLasts {
		bounded, cancel := withSharedWaitTimeout(ctx)
		defer cancel()
		if next.listing, err = q.catchUp(bounded, lister, earlier.listing); err != nil {
			log.FromContext(ctx).V(1).Info("cannot read the changes of a kind, so all its objects are listed",
				"kind", q.kind.Kind, "detail", err.Error())
		}
	}
	if next.version == "" {
		next.tick, next.at = c.shared.ticks.Add(1), c.clock.Now() // callers that came during the watch can share the list
		next.listedAt = next.at
		next.listing, err = q.list(ctx, lister)
	}
	each := metadataSize
	if q.specs {
		each += specSize
	}
	next.size = each * (1 + len(next.objects))
	return next, err
}
