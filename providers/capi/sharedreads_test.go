package capi

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/utils/clock"
)

// TestSharedReadsAreFresh has requests that take a second, and return the state at their beginning.
func TestSharedReadsAreFresh(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, began := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}}, time.Now()
		pass := func(d time.Duration) { <-time.After(d) } // on the clock of synctest
		var requests []time.Duration
		read := func(ctx context.Context) time.Duration {
			got, _ := listShared(ctx, c, readKey{}, func() ([]time.Duration, error) {
				requests = append(requests, time.Since(began))
				defer pass(time.Second)
				return []time.Duration{time.Since(began)}, nil
			})
			return got[0]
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

// TestPatientCallersGather has a caller every 101 ms, and requests that take no time.
func TestPatientCallersGather(t *testing.T) {
	for _, test := range []struct {
		patient           bool
		objects, requests int
	}{{true, 5000, 6}, {true, 475, 12}, {true, longList - 1, 100}, {false, 5000, 100}} {
		synctest.Test(t, func(t *testing.T) {
			c, requests := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}, Patient: test.patient}, 0
			var callers sync.WaitGroup
			for range 100 {
				callers.Go(func() {
					called := time.Now()
					got, _ := listShared(t.Context(), c, readKey{}, func() ([]time.Time, error) {
						requests++
						return slices.Repeat([]time.Time{time.Now()}, test.objects), nil
					})
					if got[0].Before(called) || time.Since(called) > longestGap {
						t.Errorf("%+v: the call at %s got the list of %s", test, called, got[0])
					}
				})
				<-time.After(101 * time.Millisecond) // on the clock of synctest
			}
			if callers.Wait(); requests != test.requests {
				t.Errorf("%+v: got %d requests", test, requests)
			}
		})
	}
}

// TestCallerKeepsTimeForItsOwnRequest has a caller with a second, after a long list and during a request that hangs.
func TestCallerKeepsTimeForItsOwnRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &Clusters{Shared: NewSharedReads(), Clock: clock.RealClock{}}
		list := func() ([]int, error) { return make([]int, 5000), nil }
		_, _ = listShared(t.Context(), c, readKey{}, list)
		go func() {
			_, _ = listShared(t.Context(), c, readKey{}, func() ([]int, error) { <-t.Context().Done(); return nil, t.Context().Err() })
		}()
		synctest.Wait()
		ctx, cancel := context.WithTimeout(Advisory(t.Context(), time.Time{}), time.Second)
		defer cancel()
		began := time.Now()
		if _, err := listShared(ctx, c, readKey{}, list); err != nil || time.Since(began) > time.Second/2 {
			t.Errorf("the caller waited %s, and got %v", time.Since(began), err)
		}
	})
}
