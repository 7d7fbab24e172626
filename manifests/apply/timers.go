package apply

import (
	"container/heap"
	"time"
)

// timers is a heap of times at which an item may be due. Outdated entries are not removed, so
// the caller of pop must check the item.
type timers struct{ heap minHeap[timerEntry] }

type timerEntry struct {
	at   time.Time
	item int
}

func (e timerEntry) Before(other timerEntry) bool { return e.at.Before(other.at) }

func (t *timers) add(at time.Time, item int) { heap.Push(&t.heap, timerEntry{at: at, item: item}) }

func (t *timers) next() (time.Time, bool) {
	if len(t.heap) == 0 {
		return time.Time{}, false
	}
	return t.heap[0].at, true
}

// pop returns the earliest item if it is due.
func (t *timers) pop(now time.Time) (int, bool) {
	if len(t.heap) == 0 || t.heap[0].at.After(now) {
		return 0, false
	}
	return heap.Pop(&t.heap).(timerEntry).item, true
}
