package memo

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
)

func TestCacheKeepsWhatWasUsedLast(t *testing.T) {
	held := 0
	c := New[string]("test", 10, func(size int, added bool) int {
		if held -= size; added {
			held += 2 * size
		}
		return size
	})
	c.Add("a", 4)
	c.Add("b", 4)
	c.Get("a")
	c.Add("too large", 11)
	c.Add("c", 1)
	c.Add("c", 4)
	for key, want := range map[string]bool{"a": true, "b": false, "c": true, "too large": false} {
		if _, found := c.Get(key); found != want {
			t.Errorf("%s is kept: %t", key, found)
		}
	}
	if c.Remove("a"); held != 4 || c.Len() != 1 {
		t.Errorf("%d values with %d bytes are counted, want 1 with 4", c.Len(), held)
	}
}

func TestLocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l Locks[string]
		unlock, _ := l.Lock(t.Context(), "a")
		if _, err := l.Lock(t.Context(), "b"); err != nil {
			t.Fatal(err)
		}
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := l.Lock(ended, "a"); !errors.Is(err, context.Canceled) {
			t.Errorf("a second caller got %v", err)
		}
		got := make(chan bool, 1)
		go func() { _, err := l.Lock(t.Context(), "a"); got <- err == nil }()
		if synctest.Wait(); len(got) > 0 {
			t.Error("two callers have the key")
		}
		if unlock(); !<-got {
			t.Error("the key was not passed on")
		}
	})
}
