package order

import "github.com/refloat-dev/refloat/manifests"

// partition contains the strongly connected components of a graph.
type partition struct {
	id   []int // component of each node
	size []int // number of nodes in each component
	self bool  // true if an edge connects a node to itself
}

func cyclic(p partition) bool {
	return p.self || len(p.size) < len(p.id) // some nodes share a component
}

// adjacency returns the outgoing links of each node.
func adjacency(nodes int, links []link) [][]int {
	out := make([][]int, nodes)
	for k, l := range links {
		out[l.from] = append(out[l.from], k)
	}
	return out
}

// components uses Tarjan's algorithm. Its recursion is as deep as the longest chain of objects.
// The stack of a goroutine has room for millions of them.
func components(nodes int, links []link) partition {
	t := tarjan{
		links: links, out: adjacency(nodes, links),
		order: make([]int, nodes), low: make([]int, nodes), onStack: make([]bool, nodes),
		p: partition{id: make([]int, nodes)},
	}
	for _, l := range links {
		t.p.self = t.p.self || l.from == l.to
	}
	for n := range nodes {
		if t.order[n] == 0 {
			t.visit(n)
		}
	}
	return t.p
}

type tarjan struct {
	links   []link
	out     [][]int
	order   []int // starting at 1; 0 means not visited
	low     []int
	onStack []bool
	stack   []int
	count   int
	p       partition
}

func (t *tarjan) visit(n int) {
	t.count++
	t.order[n], t.low[n] = t.count, t.count
	t.stack = append(t.stack, n)
	t.onStack[n] = true
	for _, k := range t.out[n] {
		to := t.links[k].to
		if t.order[to] == 0 {
			t.visit(to)
			t.low[n] = min(t.low[n], t.low[to])
		} else if t.onStack[to] {
			t.low[n] = min(t.low[n], t.order[to])
		}
	}
	if t.low[n] == t.order[n] {
		t.close(n)
	}
}

// close removes a finished component from the stack.
func (t *tarjan) close(root int) {
	size := 0
	for {
		n := t.stack[len(t.stack)-1]
		t.stack = t.stack[:len(t.stack)-1]
		t.onStack[n] = false
		t.p.id[n] = len(t.p.size)
		size++
		if n == root {
			break
		}
	}
	t.p.size = append(t.p.size, size)
}

// maxStarts limits the nodes of a component from which the shortest cycle is searched.
const maxStarts = 256

// shortestCycles returns a shortest cycle for each component, as links.
func shortestCycles(nodes int, links []link) [][]int {
	comp := components(nodes, links)
	members := map[int][]int{}
	var found []int
	for n, c := range comp.id {
		if comp.size[c] > 1 {
			if len(members[c]) == 0 {
				found = append(found, c)
			}
			members[c] = append(members[c], n)
		}
	}
	out := adjacency(nodes, links)
	paths := make([][]int, 0, len(found))
	for _, c := range found {
		var best []int
		inComponent := func(n int) bool { return comp.id[n] == c }
		for _, start := range members[c][:min(len(members[c]), maxStarts)] {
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
