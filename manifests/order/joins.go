package order

import (
	"fmt"
	"slices"
	"strings"
)

// manyToMany is the maximum number of direct edges between two sets of objects. For larger
// products, a barrier connects the sets.
const manyToMany = 64

// joined is a relation between two sets that are connected by a barrier.
type joined struct {
	middle              int
	to, from            []int
	gate                Gate
	strength            strength
	description, reason string
}

// join makes each object of one set wait for each object of another set. It needs linear space.
func (b *builder) join(to, from []int, gate Gate, st strength, description, reason string) {
	if len(to)*len(from) <= manyToMany {
		for _, t := range to {
			for _, f := range from {
				b.prefer(t, f, gate, st, reason)
			}
		}
		return
	}
	from = slices.DeleteFunc(slices.Clone(from), func(f int) bool { return b.late[f] })
	if len(from) == 0 {
		return
	}
	j := joined{middle: b.barrier(description), to: to, from: from, gate: gate, strength: st, description: description, reason: reason}
	b.joins = append(b.joins, j)
	for _, f := range from {
		b.soft = append(b.soft, link{from: f, to: j.middle, gate: gate, kind: Inferred, reason: "one of them", strength: st})
	}
	for _, t := range to {
		b.soft = append(b.soft, link{from: j.middle, to: t, gate: Ready, kind: Inferred, reason: reason, strength: st})
	}
}

// maxUntangled limits the barrier members that are checked one by one.
const maxUntangled = 512

// untangle handles barriers of one strength that are part of a cycle. It removes only the
// members that close the cycle, and keeps their other edges. Otherwise, one contradiction would
// drop all edges of a barrier. It returns the dropped edges.
func (b *builder) untangle(st strength, kept []link, comp partition) (dropped []link, changed bool) {
	var before [][]int // the dependencies of each node
	for _, j := range b.joins {
		own := comp.id[j.middle]
		if j.strength != st || comp.size[own] == 1 {
			continue
		}
		if before == nil {
			before = predecessors(b.nodes(), kept)
		}
		out := map[string]*subset{}
		var keys []string
		for _, f := range j.from {
			if comp.id[f] != own || b.untangled == maxUntangled {
				continue
			}
			b.untangled++
			first := among(j.to, f, before)
			if len(first) == 0 {
				continue
			}
			key := fmt.Sprint(first)
			if out[key] == nil {
				out[key] = &subset{first: first}
				keys = append(keys, key)
			}
			out[key].from = append(out[key].from, f)
		}
		for _, key := range keys {
			changed = true
			dropped = append(dropped, b.split(j, out[key])...)
		}
	}
	return dropped, changed
}

// subset contains members of a barrier (from) that wait for the same dependents of the barrier
// (first).
type subset struct{ from, first []int }

// split removes a subset from a barrier and returns the dropped edges.
func (b *builder) split(j joined, s *subset) []link {
	gone := map[int]bool{}
	for _, f := range s.from {
		gone[f] = true
	}
	b.soft = slices.DeleteFunc(b.soft, func(l link) bool { return l.to == j.middle && gone[l.from] })
	var dropped []link
	for _, f := range s.from {
		for _, t := range s.first {
			dropped = append(dropped, link{from: f, to: t, gate: j.gate, kind: Inferred, reason: j.reason, strength: j.strength})
		}
	}
	free := slices.DeleteFunc(slices.Clone(j.to), func(t int) bool { return slices.Contains(s.first, t) })
	if len(free) > 0 {
		b.join(free, s.from, j.gate, j.strength, j.description, j.reason)
	}
	return dropped
}

// predecessors returns the dependencies of each node.
func predecessors(nodes int, links []link) [][]int {
	out := make([][]int, nodes)
	for _, l := range links {
		out[l.to] = append(out[l.to], l.from)
	}
	return out
}

// ancestors returns the direct and indirect dependencies of a node.
func ancestors(node int, before [][]int) map[int]bool {
	seen := map[int]bool{}
	queue := []int{node}
	for len(queue) > 0 {
		n := queue[0]
		queue = queue[1:]
		if n >= len(before) {
			continue
		}
		for _, p := range before[n] {
			if !seen[p] {
				seen[p] = true
				queue = append(queue, p)
			}
		}
	}
	return seen
}

// among returns the nodes of a list that come before a node.
func among(nodes []int, node int, before [][]int) []int {
	seen := ancestors(node, before)
	var out []int
	for _, n := range nodes {
		if n != node && seen[n] {
			out = append(out, n)
		}
	}
	return out
}

// declaredBetween explains why declared order puts first before second. It returns an empty
// string if neither waves nor units do.
func (b *builder) declaredBetween(first, second int) string {
	n := len(b.items)
	if first >= n || second >= n || b.late[first] {
		return ""
	}
	one, other := b.unit[first], b.unit[second]
	switch {
	case one == other && b.waved[one] && b.place[first].compare(b.place[second]) < 0:
		return puts(b.place[first], b.place[second])
	case one != other && b.counted[first] && b.units.after(other, b.items[first].Origin.Unit):
		return fmt.Sprintf("%s waits for %s", other, b.items[first].Origin.Unit)
	}
	return ""
}

func puts(first, second place) string {
	if first.phase == second.phase {
		kind, _, _ := strings.Cut(first.String(), " ")
		return fmt.Sprintf("%ss %d and %d put it first", kind, first.wave, second.wave)
	}
	return fmt.Sprintf("%s and %s put it first", first, second)
}
