package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// scripted is an API server for one kind.
type scripted struct {
	client.WithWatch
	// state returns the resource version and the number of objects, which are all at that version.
	state func(limit int64) (version, count int)
	// firstAt is the version of the object on a page of one, if it is not 10. uncounted pages have no remainingItemCount.
	firstAt   int
	uncounted bool
	// events are those of a watch. One that ends early has only the first of them, and one that hangs stays open.
	events           []watch.Event
	endsEarly, hangs bool
	// listErr is returned after the time of state.
	listErr  error
	watchErr error
}

func (s *scripted) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	o, into := (&client.ListOptions{}).ApplyOptions(options).AsListOptions(), list.(*metav1.PartialObjectMetadataList)
	if o.ResourceVersion != "" {
		return errors.New("a list with a resource version may be stale")
	}
	version, count := s.state(o.Limit)
	into.ResourceVersion = strconv.Itoa(version)
	if o.Limit == 1 {
		if into.Continue = "more"; !s.uncounted {
			into.RemainingItemCount = new(int64(count - 1))
		}
		count, version = 1, cmp.Or(s.firstAt, 10)
	}
	for i := range count {
		into.Items = append(into.Items, *numbered(i, version))
	}
	return s.listErr
}

func (s *scripted) Watch(ctx context.Context, _ client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
	o := (&client.ListOptions{}).ApplyOptions(options).AsListOptions()
	if o.ResourceVersion == "" || !o.AllowWatchBookmarks || o.TimeoutSeconds == nil {
		return nil, errors.New("this watch would not get its bookmark in time")
	}
	w := watch.NewRaceFreeFake()
	for _, event := range s.events {
		if item, ok := event.Object.(metav1.Object); ok && item.GetResourceVersion() <= o.ResourceVersion { // all have two digits
			continue
		}
		if w.Action(event.Type, event.Object); s.endsEarly {
			break
		}
	}
	if context.AfterFunc(ctx, w.Stop); !s.hangs {
		w.Stop()
	}
	return w, s.watchErr
}

func numbered(i, version int) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{Name: fmt.Sprintf("%04d", i), ResourceVersion: strconv.Itoa(version)}
}

// pass waits on the clock of synctest.
func pass(d time.Duration) { <-time.After(d) }

// TestSharedReadsAreFresh has requests that take a second. Their resource version is the millisecond of their beginning.
func TestSharedReadsAreFresh(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, began := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}}, time.Now()
		var requests []time.Duration
		server := &scripted{state: func(int64) (int, int) {
			requests = append(requests, time.Since(began))
			defer pass(time.Second)
			return int(time.Since(began).Milliseconds()), 1
		}}
		read := func(ctx context.Context) time.Duration {
			got, _ := c.Catalog().listShared(ctx, server, query{})
			at, _ := time.ParseDuration(got[0].ResourceVersion + "ms")
			return at
		}
		var callers sync.WaitGroup
		for range 10 {
			callers.Go(func() {
				if called := time.Since(began); read(t.Context()) < called {
					t.Errorf("the call after %s got an older list", called)
				}
			})
			pass(90 * time.Millisecond)
		}
		callers.Wait()
		read(Advisory(t.Context(), began))
		read(Advisory(t.Context(), began.Add(time.Second)))
		read(Advisory(t.Context(), time.Time{}))
		pass(adviceLasts)
		read(Advisory(t.Context(), began))
		if want := []time.Duration{0, time.Second, 2 * time.Second, 3 * time.Second, 4*time.Second + adviceLasts}; !slices.Equal(requests, want) {
			t.Errorf("requests were sent after %v, want %v", requests, want)
		}
	})
}

// TestChangesCountOnlyIfNoneIsMissing lists at resource version 10, and reads again at another one. The version of the
// second object shows where it comes from: 10 from the first list, 15 from the watch, and the new one from a second list.
func TestChangesCountOnlyIfNoneIsMissing(t *testing.T) {
	change := watch.Event{Type: watch.Modified, Object: numbered(1, 15)}
	bookmark := func(version int) watch.Event {
		return watch.Event{Type: watch.Bookmark, Object: numbered(9999, version)}
	}
	complete := scripted{events: []watch.Event{change, bookmark(20)}}
	for name, test := range map[string]struct {
		server                        scripted
		urgent                        bool
		age, idle                     time.Duration
		objects, added, version, want int
	}{
		"a bookmark at the version":     {server: complete, objects: longList, version: 20, want: 15},
		"a change at the version":       {server: scripted{events: []watch.Event{change}}, objects: longList, version: 15, want: 15},
		"a change after the version":    {server: scripted{events: []watch.Event{change}}, objects: longList, version: 12, want: 10},
		"a bookmark before the version": {server: complete, objects: longList, version: 21, want: 21},
		"no bookmark":                   {server: scripted{events: []watch.Event{change}}, objects: longList, version: 20, want: 20},
		"a watch that ends early":       {server: scripted{events: complete.events, endsEarly: true}, objects: longList, version: 20, want: 15},
		"a watch that hangs":            {server: scripted{events: []watch.Event{change}, hangs: true}, objects: longList, version: 20, want: 20},
		"an error before the bookmark":  {server: scripted{events: []watch.Event{{Type: watch.Error, Object: &metav1.Status{}}, bookmark(20)}}, objects: longList, version: 20, want: 20},
		"no right to watch":             {server: scripted{events: complete.events, watchErr: errors.New("forbidden")}, objects: longList, version: 20, want: 20},
		"an etcd that was restored":     {server: complete, objects: longList, version: 9, want: 9},
		"an object that no event has":   {server: complete, objects: longList, added: 1, version: 20, want: 20},
		"a short list":                  {server: complete, objects: longList - 1, version: 20, want: 20},
		"a change that no event has":    {server: scripted{events: complete.events, firstAt: 12}, objects: longList, version: 20, want: 20},
		"a server that does not count":  {server: scripted{events: complete.events, uncounted: true}, objects: longList, version: 20, want: 15},
		"the same version":              {server: complete, objects: longList, version: 10, want: 10},
		"an old read":                   {server: complete, objects: longList, idle: readLasts, version: 20, want: 20},
		"an old list":                   {server: complete, objects: longList, age: listLasts, version: 20, want: 20},
		"a caller in a hurry":           {server: complete, objects: slowList - 1, urgent: true, version: 20, want: 20},
		"a hurry and a slow list":       {server: complete, objects: slowList, urgent: true, version: 20, want: 15},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}, LowPriority: !test.urgent}
			test.server.state = func(int64) (int, int) { return 10, test.objects }
			before, _ := c.Catalog().listShared(t.Context(), &test.server, query{})
			for range test.age / time.Second { // catching up does not make the list younger
				_, _ = c.Catalog().listShared(t.Context(), &test.server, query{})
				pass(time.Second)
			}
			pass(test.idle)
			test.server.state = func(int64) (int, int) { return test.version, test.objects + test.added }
			got, err := c.Catalog().listShared(t.Context(), &test.server, query{})
			if err != nil || len(got) != test.objects+test.added || got[1].ResourceVersion != strconv.Itoa(test.want) {
				t.Fatalf("%s: got %d objects and %v; the second has version %s, want %d", name, len(got), err, got[1].ResourceVersion, test.want)
			}
			if before[1].ResourceVersion != "10" {
				t.Errorf("%s: the answer to the first caller has changed", name)
			}
		})
	}
}

// TestCallersDuringACatchUp arrive while another caller reads version 10, which takes a second.
func TestCallersDuringACatchUp(t *testing.T) {
	for _, failure := range []error{nil, errors.New("down")} {
		synctest.Test(t, func(t *testing.T) {
			c, version := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}}, &atomic.Int64{}
			version.Store(10)
			server := &scripted{events: []watch.Event{{Type: watch.Modified, Object: numbered(1, 15)}}, state: func(int64) (int, int) {
				defer pass(time.Second)
				return int(version.Load()), longList
			}}
			ctx := Advisory(t.Context(), time.Time{})
			_, _ = c.Catalog().listShared(ctx, server, query{})
			server.listErr = failure
			var callers sync.WaitGroup
			callers.Go(func() { _, _ = c.Catalog().listShared(ctx, server, query{}) })
			synctest.Wait()
			version.Store(15)
			for range 3 {
				callers.Go(func() {
					got, err := c.Catalog().listShared(ctx, server, query{})
					if !errors.Is(err, failure) || err == nil && (got[0].ResourceVersion != "10" || got[1].ResourceVersion != "15") {
						t.Errorf("got %v, want %v, or objects that lack the change", err, failure)
					}
				})
			}
			callers.Wait()
			if _, kept := c.Shared.last.Get(query{}); kept != (failure == nil) {
				t.Errorf("after the error %v, the list is kept: %t", failure, kept)
			}
		})
	}
}

// TestCallerKeepsTimeForItsOwnRequest has a caller with a second, while a watch hangs.
func TestCallerKeepsTimeForItsOwnRequest(t *testing.T) {
	for lowPriority, want := range map[bool]time.Duration{true: time.Second / 4, false: 0} {
		synctest.Test(t, func(t *testing.T) {
			first, version := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}, LowPriority: true}, 0
			server := &scripted{hangs: true, state: func(int64) (int, int) { version++; return version, longList }}
			_, _ = first.Catalog().listShared(t.Context(), server, query{})
			go func() { _, _ = first.Catalog().listShared(t.Context(), server, query{}) }()
			synctest.Wait()
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			second, began := &Clusters{Shared: first.Shared, Clock: first.Clock, LowPriority: lowPriority}, time.Now()
			if _, err := second.Catalog().listShared(ctx, server, query{}); err != nil || time.Since(began) != want {
				t.Errorf("the caller waited %s, want %s, and got %v", time.Since(began), want, err)
			}
		})
	}
}

// TestSlowListIsNotRepeatedByEachCaller is the start of a large night: all runs want a list that takes longer than they wait.
func TestSlowListIsNotRepeatedByEachCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}}
		var requests atomic.Int64
		server := &scripted{state: func(int64) (int, int) {
			defer pass(sharedWaitTimeout * 3 / 2)
			return int(requests.Add(1)), 1
		}}
		var callers sync.WaitGroup
		for caller := range 20 {
			callers.Go(func() {
				if got, err := c.Catalog().listShared(t.Context(), server, query{}); err != nil || len(got) != 1 {
					t.Errorf("got %d objects and %v", len(got), err)
				} else if caller > 0 && got[0].ResourceVersion == "1" {
					t.Errorf("caller %d got the list that was requested before its call", caller)
				}
			})
			synctest.Wait()
		}
		callers.Wait()
		if requests.Load() > 3 {
			t.Errorf("20 callers sent %d requests, want one for each time that they gave up, and the first", requests.Load())
		}
	})
}

// TestChangesKeepNamespacesApart has a list of all namespaces, in which two objects have the same name.
func TestChangesKeepNamespacesApart(t *testing.T) {
	in := func(namespace string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: namespace, Name: "dev"} }
	var l listing
	for _, namespace := range []string{"a-b", "b", "a"} {
		l.objects = applyChange(l.objects, &proof.Object{ObjectMeta: in(namespace)}, false)
	}
	l.objects = applyChange(l.objects, &proof.Object{ObjectMeta: in("b")}, true)
	page := &metav1.PartialObjectMetadataList{Items: []metav1.PartialObjectMetadata{{ObjectMeta: in("a-b")}, {ObjectMeta: in("a")}}}
	if !l.agreesWith(page) {
		t.Errorf("got %v", l.objects)
	}
	if page.Items = page.Items[:1]; l.agreesWith(page) {
		t.Error("two objects agree with a last page of one")
	}
}
