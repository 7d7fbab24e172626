package order

import (
	"slices"

	"github.com/refloat-dev/refloat/manifests"
)

// partition has, for each node, the sorted members of its strongly connected component.
type partition [][]int

// together reports whether two nodes are in the same component.
func (p partition) together(a, b int) bool { return p[a][0] == p[b][0] }

// onCycle reports whether a link is part of a cycle.
func (p partition) onCycle(l link) bool { return p.together(l.from, l.to) }

// adjacency returns the outgoing links of each node.
func adjacency(nodes int, links []link) [][]int {
	out := make([][]int, nodes)
	for k, l := range links {
		out[l.from] = append(out[l.from], k)
	}
	return out
}

// components uses Kosaraju's algorithm: one search along the links, and one against them.
func components(nodes int, links []link) partition {
	after := successors(nodes, links)
	seen := make([]bool, nodes)
	var finished []int
	for n := range nodes {
		finished = appendReached(finished, n, after, seen)
	}
	clear(seen)
	before := predecessors(nodes, links)
	p := make(partition, nodes)
	for _, root := range slices.Backward(finished) {
		members := appendReached(nil, root, before, seen)
		slices.Sort(members)
		for _, n := range members {
			p[n] = members
		}
	}
	return p
}

// appendReached searches depth first, and appends each new node when its search is finished. The recursion is as deep
// as the longest chain of objects. The stack of a goroutine has room for millions of them.
func appendReached(reached []int, node int, next [][]int, seen []bool) []int {
	if seen[node] {
		return reached
	}
	seen[node] = true
	for _, n := range next[node] {
		reached = appendReached(reached, n, next, seen)
	}
	return append(reached, node)
}

// maxStarts limits the nodes of a component from which the shortest cycle is searched.
const maxStarts = 256

// shortestCycles returns a shortest cycle for each component, as links.
func shortestCycles(nodes int, links []link) (paths [][]int) {
	comp := components(nodes, links)
	out := adjacency(nodes, links)
	for node, members := range comp {
		if len(members) == 1 || node != members[0] { // each component is searched once
			continue
		}
		var best []int
		inComponent := func(n int) bool { return comp.together(n, node) }
		for _, start := range members[:min(len(members), maxStarts)] {
			if path := shortestPath(start, start, links, out, inComponent); best == nil || len(path) < len(best) {
				best = path
			}
		}
		paths = append(paths, best)
	}
	return paths
}

// shortestPath returns the links of a shortest path over allowed nodes, last link first; nil if there is none.
// If start is end, the path is a cycle.
func shortestPath(start, end int, links []link, out [][]int, allowed func(node int) bool) []int {
	via := map[int]int{} // node -> link that reached it
	queue := []int{start}
	for len(queue) > 0 {
		n := queue[0]
		queue = queue[1:]
		for _, k := range out[n] {
			to := links[k].to
			if _, seen := via[to]; seen || !allowed(to) {
				continue
			}
			via[to] = k
			if to == end {
				path := []int{k}
				for at := n; at != start; at = links[via[at]].from {
					path = append(path, via[at])
				}
				return path
			}
			queue = append(queue, to)
		}
	}
	return nil
}

// predecessors returns the dependencies of each node.
func predecessors(nodes int, links []link) [][]int {
	out := make([][]int, nodes)
	for _, l := range links {
		out[l.to] = append(out[l.to], l.from)
	}
	return out
}

// successors returns the nodes that depend on each node.
func successors(nodes int, links []link) [][]int {
	out := make([][]int, nodes)
	for _, l := range links {
		out[l.from] = append(out[l.from], l.to)
	}
	return out
}

// ancestors returns the direct and indirect dependencies of a node.
func ancestors(node int, before [][]int) map[int]bool {
	if node >= len(before) { // a barrier that was added later
		return nil
	}
	return manifests.Reachable(before[node], func(n int) []int { return before[n] })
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
