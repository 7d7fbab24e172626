package controller

import "sync"

// shares counts the busy workers of each namespace. The zero value is ready to use.
type shares struct {
	mu    sync.Mutex
	count map[string]int
}

// enter reports whether a namespace may have another worker. If so, the worker must call leave.
func (s *shares) enter(namespace string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.count[namespace] >= workersPerNamespace {
		return false
	}
	if s.count == nil {
		s.count = map[string]int{}
	}
	s.count[namespace]++
	return true
}

func (s *shares) leave(namespace string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.count[namespace]--; s.count[namespace] == 0 {
		delete(s.count, namespace)
	}
}
