package controller

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/calendar"
)

const (
	// fetchTimeout is the timeout for one calendar, including redirects and retries.
	fetchTimeout = 30 * time.Second
	// fetchAgain is when a failed download is retried.
	fetchAgain = 5 * time.Minute
	// fetchAtOnce limits how many calendars are downloaded at the same time.
	fetchAtOnce = 4
	// fetchEvery is how often a calendar is fetched.
	fetchEvery = 6 * time.Hour
)

// fetched keeps the last valid copy of each calendar with a URL.
type fetched struct {
	read  func(ctx context.Context, address string) ([]byte, error)
	now   func() time.Time
	done  func(client.ObjectKey)
	slots chan struct{}

	mu    sync.Mutex
	byKey map[client.ObjectKey]*copied
}

type copied struct {
	address  string
	asked    time.Time // first request
	calendar *calendar.Calendar
	version  int // counts the finished downloads
	err      error
	next     time.Time // when to download again
	under    bool      // in progress
}

func newFetched(get func(ctx context.Context, address string) ([]byte, error), now func() time.Time, done func(client.ObjectKey)) *fetched {
	return &fetched{read: get, now: now, done: done, slots: make(chan struct{}, fetchAtOnce), byKey: map[client.ObjectKey]*copied{}}
}

var errBeingFetched = errors.New("the calendar is being downloaded")

// get returns the last valid copy, which may be nil, its version, and when to ask again. A download
// that is due runs in the background and then calls done. Before the first one has finished, the
// error is errBeingFetched, for a limited time.
func (f *fetched) get(
	key client.ObjectKey, spec *v1beta1.ExceptionCalendar, now time.Time,
) (*calendar.Calendar, string, time.Time, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	c := f.byKey[key]
	if c == nil || c.address != spec.URL {
		c = &copied{address: spec.URL, asked: now}
		f.byKey[key] = c
	}
	if !c.under && !now.Before(c.next) {
		c.under = true
		go f.fetch(key, c)
	}
	version := fmt.Sprintf("%s %d", c.address, c.version)
	if c.version > 0 {
		return c.calendar, version, c.next, c.err
	}
	if until := c.asked.Add(fetchTimeout); now.Before(until) && !now.Before(c.asked) {
		return nil, version, until, errBeingFetched
	}
	return nil, version, c.next, fmt.Errorf("spec.calendar: %s has not answered yet", public(c.address))
}

func (f *fetched) forget(key client.ObjectKey) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.byKey, key)
}

func (f *fetched) fetch(key client.ObjectKey, c *copied) {
	f.slots <- struct{}{}
	defer func() { <-f.slots }()
	ctx, cancel := context.WithTimeout(context.Background(), fetchTimeout)
	defer cancel()
	data, err := f.read(ctx, c.address)
	var parsed *calendar.Calendar
	if err == nil {
		parsed, err = calendar.Parse(data)
	}
	f.mu.Lock()
	c.under, c.err, c.next = false, nil, f.now().Add(fetchEvery)
	c.version++
	if err == nil {
		c.calendar = parsed
	} else {
		c.err, c.next = fmt.Errorf("spec.calendar: %s: %w", public(c.address), err), f.now().Add(fetchAgain)
	}
	f.mu.Unlock()
	f.done(key)
}

// public returns a URL without its path, because the URLs of private calendars contain a secret
// there.
func public(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return "the address"
	}
	return u.Scheme + "://" + u.Host
}
