package order

import (
	"cmp"
	"slices"
	"strings"
)

// finish computes the levels and sets the final order of the nodes.
func (g *draft) finish(s *set) *Graph {
	links := slices.Concat(g.strong, g.soft)
	level := levels(g.nodes(), len(g.items), links)
	order := make([]int, g.nodes())
	for n := range order {
		order[n] = n
	}
	// Items are sorted by rank and ID. The barriers stay behind them, in the order of their creation.
	slices.SortStableFunc(order[:len(g.items)], func(x, y int) int { return cmp.Compare(level[x], level[y]) })
	final := make([]int, len(order))
	out := &Graph{
		Nodes:       make([]Node, len(order)),
		Warnings:    g.warnings,
		Units:       s.units.sorted(),
		LeftOut:     s.leftOut,
		Deadlocks:   g.deadlocks,
		RefusedCRDs: g.refusals,
	}
	for at, n := range order {
		final[n] = at
		node := Node{Wave: level[n]}
		if n < len(g.items) {
			node.Object = g.items[n].Object
			for len(out.Waves) < level[n] {
				out.Waves = append(out.Waves, nil)
			}
			out.Waves[level[n]-1] = append(out.Waves[level[n]-1], at)
		} else {
			node.Barrier = g.barriers[n-len(g.items)]
		}
		out.Nodes[at] = node
	}
	connect(out, links, final)
	return out
}

// levels returns the length of the longest path to each node, counted in objects. The nodes
// after the objects are barriers. The links must be acyclic.
func levels(nodes, objects int, links []link) []int {
	level, waiting := make([]int, nodes), make([]int, nodes)
	for _, l := range links {
		waiting[l.to]++
	}
	out := adjacency(nodes, links)
	queue := make([]int, 0, nodes)
	for n, w := range waiting {
		if w == 0 {
			queue = append(queue, n)
		}
	}
	for len(queue) > 0 {
		n := queue[0]
		queue = queue[1:]
		if n < objects {
			level[n]++ // until now the highest level of its dependencies
		}
		for _, k := range out[n] {
			to := links[k].to
			level[to] = max(level[to], level[n])
			if waiting[to]--; waiting[to] == 0 {
				queue = append(queue, to)
			}
		}
	}
	return level
}

// connect sets the needs of each node, with one edge for each dependency.
func connect(g *Graph, links []link, final []int) {
	for _, l := range links {
		n := &g.Nodes[final[l.to]]
		n.Needs = append(n.Needs, Edge{From: final[l.from], Gate: l.gate, Kind: l.kind, Reason: l.reason})
	}
	for n := range g.Nodes {
		g.Nodes[n].Needs = merge(g.Nodes[n].Needs)
	}
}

var (
	gateStrength = map[Gate]int{Applied: 0, Served: 1, Ready: 2}
	kindStrength = map[EdgeKind]int{Inferred: 0, Declared: 1, Hard: 2}
)

// merge combines edges with the same dependency. The result has the strictest gate, the
// strongest kind and all reasons.
func merge(edges []Edge) []Edge {
	slices.SortStableFunc(edges, func(a, b Edge) int { return cmp.Compare(a.From, b.From) })
	out := edges[:0]
	var reasons []string
	for _, e := range edges {
		if len(out) == 0 || e.From != out[len(out)-1].From {
			out, reasons = append(out, e), []string{e.Reason}
			continue
		}
		last := &out[len(out)-1]
		if gateStrength[e.Gate] > gateStrength[last.Gate] {
			last.Gate = e.Gate
		}
		if kindStrength[e.Kind] > kindStrength[last.Kind] {
			last.Kind = e.Kind
		}
		if !slices.Contains(reasons, e.Reason) {
			reasons = append(reasons, e.Reason)
			last.Reason = strings.Join(reasons, ", ")
		}
	}
	return out
}
