package order

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// strength ranks edges from strongest to weakest. When edges contradict each other, the weaker
// one is dropped. Firm edges are never dropped.
type strength int

const (
	firm strength = iota
	handover
	nesting
	network
	reference
	startup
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

// draft is a graph under construction. Its first nodes are the items, and the others are barriers.
type draft struct {
	items    []*index.Item
	barriers []string
	strong   []link
	soft     []link
	joins    []joined
	// intercepted has the items that each webhook configuration matches, also those that cannot wait for it.
	intercepted map[int][]int

	warnings  []string
	deadlocks []manifests.Problem
	refusals  []RefusedCRD
}

func (g *draft) barrier(description string) int {
	g.barriers = append(g.barriers, description)
	return len(g.items) + len(g.barriers) - 1
}

func (g *draft) name(node int) string {
	if node >= len(g.items) {
		return g.barriers[node-len(g.items)]
	}
	return g.items[node].Where()
}

func (g *draft) nodes() int { return len(g.items) + len(g.barriers) }

func (g *draft) need(to, from int, gate Gate, kind EdgeKind, reason string) {
	g.strong = append(g.strong, link{from: from, to: to, gate: gate, kind: kind, reason: reason})
}

// prefer adds a soft edge. It ignores a missing object (-1) and the object itself.
func (g *draft) prefer(to, from int, gate Gate, st strength, reason string) {
	if from < 0 || from == to {
		return
	}
	g.soft = append(g.soft, link{from: from, to: to, gate: gate, kind: Inferred, reason: reason, strength: st})
}

// handOver adds a declared edge of a handover to Flux or Argo CD. It is soft, because the unit can need its own definition.
func (g *draft) handOver(to, from int, gate Gate, st strength, reason string) {
	g.soft = append(g.soft, link{from: from, to: to, gate: gate, kind: Declared, reason: reason, strength: st})
}

func (g *draft) warn(format string, args ...any) {
	g.warnings = append(g.warnings, fmt.Sprintf(format, args...))
}

// join makes each object of one set wait for each object of another set. It needs linear space.
func (g *draft) join(to, from []int, gate Gate, st strength, description, reason string) {
	if len(to)*len(from) <= manyToMany {
		for _, t := range to {
			for _, f := range from {
				g.prefer(t, f, gate, st, reason)
			}
		}
		return
	}
	j := joined{middle: g.barrier(description), to: to, from: from, gate: gate, strength: st, description: description, reason: reason}
	g.joins = append(g.joins, j)
	for _, f := range from {
		g.prefer(j.middle, f, gate, st, "one of them")
	}
	for _, t := range to {
		g.prefer(t, j.middle, Ready, st, reason)
	}
}

func (g *draft) with(kept []link, st strength) []link {
	out := slices.Clip(kept)
	for _, l := range g.soft {
		if l.strength == st {
			out = append(out, l)
		}
	}
	return out
}

// because returns the name of a node with a reason and its place in the repository.
func (g *draft) because(node int, reason string) string {
	if node < len(g.items) {
		if at := g.items[node].Origin.String(); at != "" {
			return fmt.Sprintf("%s (%s, %s)", g.items[node].ID, reason, at)
		}
	}
	return fmt.Sprintf("%s (%s)", g.name(node), reason)
}

// lastOnPath returns the last link of a path from start to end, or nil if declared and hard
// links alone do not connect them.
func (g *draft) lastOnPath(start, end int, out [][]int) *link {
	path := shortestPath(start, end, g.strong, out, func(n int) bool { return n != start })
	if path == nil {
		return nil
	}
	return &g.strong[path[0]]
}

// awaits reports whether declared and hard edges make a node wait until an object is ready.
func (g *draft) awaits(node, object int, out [][]int) bool {
	return slices.ContainsFunc(out[object], func(k int) bool {
		l := g.strong[k]
		return l.gate == Ready && (l.to == node || g.lastOnPath(l.to, node, out) != nil)
	})
}

// cycles returns a shortest cycle for each component of the firm edges.
func (g *draft) cycles() manifests.Problems {
	var faults manifests.Problems
	for _, path := range shortestCycles(g.nodes(), g.strong) {
		faults = append(faults, g.cycleError(path).problem())
	}
	return faults
}

func (g *draft) cycleError(path []int) *CycleError {
	c := &CycleError{}
	for _, k := range path {
		l := g.strong[k]
		step := CycleStep{Kind: l.kind, Gate: l.gate, Reason: l.reason}
		if l.to < len(g.items) {
			step.ID, step.Origin = g.items[l.to].ID, g.items[l.to].Origin
		} else {
			step.Barrier = g.name(l.to)
		}
		c.Steps = append(c.Steps, step)
	}
	return c
}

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
