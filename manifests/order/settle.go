package order

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/internal/text"
)

// settler removes the contradictions from a graph.
type settler struct {
	*draft
	declared *declaredOrder
	// untangled is limited by maxUntangled.
	untangled int
}

// settle drops soft edges that contradict the order of sync waves or units, and then soft edges
// that would close a cycle, weakest first. It reports them as warnings.
func (s *settler) settle() {
	kept := s.soft[:0]
	var against []link
	for _, l := range s.soft {
		if s.declared.whyBefore(l.to, l.from) != "" {
			// A unit that is declared before a webhook is not meant to be intercepted by it, so
			// there is no warning.
			if l.strength != interception || s.declared.unit[l.from] == s.declared.unit[l.to] {
				against = append(against, l)
			}
			continue
		}
		kept = append(kept, l)
	}
	s.soft = kept
	s.report(against, func(l link) string { return s.declared.whyBefore(l.to, l.from) })
	s.dropCycles()
}

// dropCycles adds the soft edges in order of strength. It drops edges that form a cycle with
// stronger ones. Usually there is no cycle, and one check is enough.
func (s *settler) dropCycles() {
	all := slices.Concat(s.strong, s.soft)
	if !slices.ContainsFunc(all, components(s.nodes(), all).onCycle) {
		return
	}
	kept := append([]link{}, s.strong...)
	for st := handover; st <= interception; st++ {
		trial := s.with(kept, st)
		comp := components(s.nodes(), trial)
		dropped, changed := s.untangle(st, kept, comp)
		if changed {
			trial = s.with(kept, st)
			comp = components(s.nodes(), trial)
		}
		next := slices.Clip(kept)
		for _, l := range trial[len(kept):] {
			if comp.onCycle(l) {
				dropped = append(dropped, l)
				continue
			}
			next = append(next, l)
		}
		kept = next
		s.reportCycles(st, dropped)
	}
	s.soft = kept[len(s.strong):]
}

// reportCycles does not report a webhook that would intercept objects that it needs itself.
// These objects are always applied first, and this does not violate any declared order.
func (s *settler) reportCycles(st strength, dropped []link) {
	switch {
	case st == interception || st == network || st == startup || len(dropped) == 0:
		return
	case st == handover || st == nesting:
		for _, l := range dropped {
			if l.to < len(s.items) {
				s.warn("%s is not applied last in its unit, because other objects of the unit need it", s.name(l.to))
			}
		}
		return
	}
	out := adjacency(s.nodes(), s.strong)
	s.report(dropped, func(l link) string {
		if why := s.declared.whyBefore(l.to, l.from); why != "" {
			return why
		}
		if last := s.lastOnPath(l.to, l.from, out); last != nil {
			return "that creates a cycle with " + s.because(last.to, last.reason)
		}
		return "that creates a cycle of inferred dependencies"
	})
}

// report groups dropped edges by dependency and reason, and adds one warning for each group.
func (s *settler) report(dropped []link, but func(link) string) {
	type cause struct {
		from   int
		reason string
	}
	groups := text.Group(dropped, func(l link) cause { return cause{l.from, l.reason} })
	for n, group := range groups {
		if n == maxPrinted {
			s.warn("and %s", text.Count(len(groups)-n, "more such warning"))
			return
		}
		first := group[0]
		s.warn("%s should wait for %s, but %s. This dependency is ignored",
			text.AndMore(s.name(first.to), len(group)), s.because(first.from, first.reason), but(first))
	}
}

// maxUntangled limits the barrier members that are checked one by one.
const maxUntangled = 512

// untangle handles barriers of one strength that are part of a cycle. It removes only the
// members that close the cycle, and keeps their other edges. Otherwise, one contradiction would
// drop all edges of a barrier. It returns the dropped edges.
func (s *settler) untangle(st strength, kept []link, comp partition) (dropped []link, changed bool) {
	var before [][]int // the dependencies of each node
	for _, j := range s.joins {
		if j.strength != st || len(comp[j.middle]) == 1 {
			continue
		}
		if before == nil {
			before = predecessors(s.nodes(), kept)
		}
		awaited := map[int][]int{} // the dependents of the barrier that each member waits for
		var tangled []int
		for _, f := range j.from {
			if !comp.together(f, j.middle) || s.untangled == maxUntangled {
				continue
			}
			s.untangled++
			awaited[f] = among(j.to, f, before)
			if len(awaited[f]) > 0 {
				tangled = append(tangled, f)
			}
		}
		for _, members := range text.Group(tangled, func(f int) string { return fmt.Sprint(awaited[f]) }) {
			changed = true
			dropped = append(dropped, s.split(j, members, awaited[members[0]])...)
		}
	}
	return dropped, changed
}

// split removes members from a barrier that wait for the same dependents of it (first). It returns the dropped edges.
func (s *settler) split(j joined, members, first []int) []link {
	gone := sets.New(members...)
	s.soft = slices.DeleteFunc(s.soft, func(l link) bool { return l.to == j.middle && gone.Has(l.from) })
	var dropped []link
	for _, f := range members {
		for _, t := range first {
			dropped = append(dropped, link{from: f, to: t, gate: j.gate, kind: Inferred, reason: j.reason, strength: j.strength})
		}
	}
	free := slices.DeleteFunc(slices.Clone(j.to), func(t int) bool { return slices.Contains(first, t) })
	if len(free) > 0 {
		s.join(free, members, j.gate, j.strength, j.description, j.reason)
	}
	return dropped
}
