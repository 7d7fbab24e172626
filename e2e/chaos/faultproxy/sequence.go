package faultproxy

import (
	"context"
	"sync"
	"time"
)

// Sequence numbers the writes of one test over all of its proxies and injects the faults of a Plan.
type Sequence struct {
	plan Plan

	mu     sync.Mutex
	k      int
	hits   []Hit
	seen   []Request
	at     []time.Time
	action func()
	kill   func(from *Front)
	icy    func(from *Front)
}

// Hit is a write with a fault.
type Hit struct {
	K       int
	Request Request
}

// NewSequence returns a sequence that starts with number 1.
func NewSequence(plan Plan) *Sequence {
	return &Sequence{plan: plan}
}

// Do sets the functions for faults that affect more than one request. kill must kill the client of
// a proxy. When it returns, none of the client's requests may reach a server any more. freeze must
// freeze the client. hand is called for an Event, before the write continues. The functions must
// not wait for other requests.
func (s *Sequence) Do(kill, freeze func(from *Front), action func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kill, s.icy, s.action = kill, freeze, action
}

// next returns the number and the verdict of a write.
func (s *Sequence) next(r Request) (int, Verdict) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.k++
	s.seen, s.at = append(s.seen, r), append(s.at, time.Now())
	v := s.plan.On(s.k, r)
	if v != (Verdict{}) {
		s.hits = append(s.hits, Hit{K: s.k, Request: r})
	}
	return s.k, v
}

// Writes returns all writes so far in order.
func (s *Sequence) Writes() []Request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Request(nil), s.seen...)
}

// FirstAfter returns when the first write after a time arrived. It returns false if there is none.
func (s *Sequence) FirstAfter(moment time.Time) (time.Time, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, at := range s.at {
		if at.After(moment) {
			return at, true
		}
	}
	return time.Time{}, false
}

// Hits returns the writes with a fault.
func (s *Sequence) Hits() []Hit {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Hit(nil), s.hits...)
}

func (s *Sequence) killed(from *Front) {
	s.mu.Lock()
	kill := s.kill
	s.mu.Unlock()
	if kill != nil {
		kill(from)
	}
}

func (s *Sequence) frozen(from *Front) {
	s.mu.Lock()
	freeze := s.icy
	s.mu.Unlock()
	if freeze != nil {
		freeze(from)
	}
}

func (s *Sequence) called() {
	s.mu.Lock()
	action := s.action
	s.mu.Unlock()
	if action != nil {
		action()
	}
}

// gate blocks requests while it is closed.
type gate struct {
	mu     sync.Mutex
	closed chan struct{} // nil while open
}

func (g *gate) close() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed == nil {
		g.closed = make(chan struct{})
	}
}

func (g *gate) open() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed != nil {
		close(g.closed)
		g.closed = nil
	}
}

// pass waits until the gate is open or the context ends.
func (g *gate) pass(ctx context.Context) bool {
	g.mu.Lock()
	closed := g.closed
	g.mu.Unlock()
	if closed == nil {
		return true
	}
	select {
	case <-closed:
		return true
	case <-ctx.Done():
		return false
	}
}
