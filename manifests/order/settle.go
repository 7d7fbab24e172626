package order

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
)

// settle drops soft edges that contradict the order of sync waves or units, and then soft edges
// that would close a cycle, weakest first. It reports them as warnings.
func (b *builder) settle() {
	kept := b.soft[:0]
	var against []link
	for _, l := range b.soft {
		if b.declaredBetween(l.to, l.from) != "" {
			// A unit that is declared before a webhook is not meant to be intercepted by it, so
			// there is no warning.
			if l.strength != interception || b.unit[l.from] == b.unit[l.to] {
				against = append(against, l)
			}
			continue
		}
		kept = append(kept, l)
	}
	b.soft = kept
	b.report(against, func(l link) string { return b.declaredBetween(l.to, l.from) })
	b.dropCycles()
}

// dropCycles adds the soft edges in order of strength. It drops edges that form a cycle with
// stronger ones. Usually there is no cycle, and one check is enough.
func (b *builder) dropCycles() {
	all := slices.Concat(b.strong, b.soft)
	if !cyclic(components(b.nodes(), all)) {
		return
	}
	kept := append([]link{}, b.strong...)
	for st := handover; st <= interception; st++ {
		trial := b.with(kept, st)
		comp := components(b.nodes(), trial)
		dropped, changed := b.untangle(st, kept, comp)
		if changed {
			trial = b.with(kept, st)
			comp = components(b.nodes(), trial)
		}
		next := slices.Clip(kept)
		for _, l := range trial[len(kept):] {
			if comp.id[l.from] == comp.id[l.to] {
				dropped = append(dropped, l)
				continue
			}
			next = append(next, l)
		}
		kept = next
		b.reportCycles(st, dropped)
	}
	b.soft = kept[len(b.strong):]
}

func (b *builder) with(kept []link, st strength) []link {
	out := slices.Clip(kept)
	for _, l := range b.soft {
		if l.strength == st {
			out = append(out, l)
		}
	}
	return out
}

// reportCycles does not report a webhook that would intercept objects that it needs itself.
// These objects are always applied first, and this does not violate any declared order.
func (b *builder) reportCycles(st strength, dropped []link) {
	switch {
	case st == interception || len(dropped) == 0:
		return
	case st == handover || st == nesting:
		for _, l := range dropped {
			if l.to < len(b.items) {
				b.keptInPlace(l.to)
			}
		}
		return
	}
	out := adjacency(b.nodes(), b.strong)
	b.report(dropped, func(l link) string {
		if why := b.declaredBetween(l.to, l.from); why != "" {
			return why
		}
		if last := b.lastOnPath(l.to, l.from, out); last != nil {
			return "that creates a cycle with " + b.because(last.to, last.reason)
		}
		return "that creates a cycle of inferred dependencies"
	})
}

// lastOnPath returns the last link of a path from start to end, or nil if declared and hard
// links alone do not connect them.
func (b *builder) lastOnPath(start, end int, out [][]int) *link {
	path := shortestPath(start, end, b.strong, out, func(n int) bool { return n != start })
	if path == nil {
		return nil
	}
	return &b.strong[path[0]]
}

// because returns the name of a node with a reason and its place in the repository.
func (b *builder) because(node int, reason string) string {
	if node < len(b.items) {
		if at := b.items[node].Origin.String(); at != "" {
			return fmt.Sprintf("%s (%s, %s)", b.items[node].id, reason, at)
		}
	}
	return fmt.Sprintf("%s (%s)", b.name(node), reason)
}

// report groups dropped edges by dependency and reason, and adds one warning for each group.
func (b *builder) report(dropped []link, but func(link) string) {
	type cause struct {
		from   int
		reason string
	}
	groups := map[cause][]link{}
	var causes []cause
	for _, l := range dropped {
		c := cause{l.from, l.reason}
		if len(groups[c]) == 0 {
			causes = append(causes, c)
		}
		groups[c] = append(groups[c], l)
	}
	for n, c := range causes {
		if n == maxPrinted {
			b.warn("and %s", text.Count(len(causes)-n, "more such warning"))
			return
		}
		first, others := groups[c][0], ""
		if more := len(groups[c]) - 1; more > 0 {
			others = " and " + text.Count(more, "more object")
		}
		b.warn("%s%s should wait for %s, but %s. This dependency is ignored",
			b.name(first.to), others, b.because(first.from, first.reason), but(first))
	}
}
