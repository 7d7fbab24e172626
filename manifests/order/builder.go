package order

import "fmt"

// strength ranks edges from strongest to weakest. When edges contradict each other, the weaker
// one is dropped. Firm edges are never dropped.
type strength int

const (
	firm strength = iota
	handover
	nesting
	reference
	backend
	governance
	conversion
	restoration
	interception
)

// link is an edge before the nodes have their final indexes. Nodes from len(items) on are
// barriers.
type link struct {
	from, to int
	gate     Gate
	kind     EdgeKind
	reason   string
	strength strength
}

// builder collects links. Build calls its methods in a fixed order.
type builder struct {
	*set
	simulated bool
	// late items are applied last. Only objects of the kinds that they serve wait for them.
	late     []bool
	barriers []string
	strong   []link
	soft     []link
	joins    []joined
	// untangled is limited by maxUntangled.
	untangled int
	// unit and place set where each item is applied: as declared, or earlier if another item
	// needs it. See pullForward.
	unit  []string
	place []place
	// ahead contains items that a unit applies first. See manifests.Unit.First.
	ahead map[int]bool
	// waved units have more than one place.
	waved map[string]bool
	// whole contains definitions that are part of the unit that they define.
	whole []int
	// counted items must be ready before their unit is ready.
	counted   []bool
	deadlocks []Deadlock
	refusals  []Refusal
	// intercepted has the items that each webhook configuration matches, also those that cannot wait for it.
	intercepted map[int][]int
}

func newBuilder(s *set, o Options) *builder {
	b := &builder{
		set:       s,
		simulated: o.Simulated,
		late:      make([]bool, len(s.items)),
		waved:     map[string]bool{},
		ahead:     map[int]bool{},
		counted:   make([]bool, len(s.items)),
	}
	if !o.Simulated {
		return b
	}
	for i, it := range s.items {
		switch it.id.GroupKind() {
		case mutatingKind, validatingKind, apiServiceKind:
			b.late[i] = true
		default:
			_, aggregated := s.servedBy(i)
			b.late[i] = aggregated
		}
	}
	return b
}

// servedBy returns the APIService that serves the item's kind. The second result is false if
// there is none.
func (s *set) servedBy(i int) (int, bool) {
	api, ok := s.aggregated[s.items[i].gvk.GroupVersion()]
	return api, ok
}

func (b *builder) barrier(description string) int {
	b.barriers = append(b.barriers, description)
	return len(b.items) + len(b.barriers) - 1
}

func (b *builder) name(node int) string {
	if node >= len(b.items) {
		return b.barriers[node-len(b.items)]
	}
	return b.items[node].where()
}

func (b *builder) nodes() int { return len(b.items) + len(b.barriers) }

func (b *builder) need(to, from int, gate Gate, kind EdgeKind, reason string) {
	b.strong = append(b.strong, link{from: from, to: to, gate: gate, kind: kind, reason: reason})
}

// prefer adds a soft edge. It ignores a missing object (-1) and the object itself.
func (b *builder) prefer(to, from int, gate Gate, st strength, reason string) {
	if from < 0 || from == to || b.late[from] {
		return
	}
	b.soft = append(b.soft, link{from: from, to: to, gate: gate, kind: Inferred, reason: reason, strength: st})
}

func (b *builder) warn(format string, args ...any) {
	b.warnings = append(b.warnings, fmt.Sprintf(format, args...))
}
