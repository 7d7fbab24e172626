// Package order builds a graph of the rendered objects. The graph defines what must be observed
// before an object can be applied, and why. The result does not depend on the order of the
// input.
//
// Edges have three sources:
//
//	declared  dependencies between units, sync waves, depends-on annotations
//	hard      a CustomResourceDefinition before its instances, a Namespace before its objects
//	inferred  fields of the objects, for example a ConfigMap before the Deployment that mounts it
//
// Inferred edges are dropped if they contradict the others, with a warning. A remaining cycle
// is an error. Every edge has a reason.
package order

import "github.com/refloat-dev/refloat/manifests"

// Gate is the state of a dependency that must be observed before its dependents are applied.
type Gate string

const (
	// Applied opens when the API server has accepted the object.
	Applied Gate = "Applied"
	// Served opens when a CustomResourceDefinition is established and the API server serves its
	// kind.
	Served Gate = "Served"
	// Ready opens when the object is healthy, or not provable. For a
	// barrier, it opens when all its needs are met.
	Ready Gate = "Ready"
)

// EdgeKind is the strength of an edge.
type EdgeKind string

const (
	// Hard edges are required by the API. If declared order contradicts them, the dependency is
	// applied earlier than declared.
	Hard EdgeKind = "Hard"
	// Declared edges come from the repository.
	Declared EdgeKind = "Declared"
	// Inferred edges come from the objects' fields. They are dropped if they contradict other
	// edges.
	Inferred EdgeKind = "Inferred"
)

// Edge is a dependency of a node on another node.
type Edge struct {
	// From is the dependency, as an index into Graph.Nodes.
	From int
	Gate Gate
	// Kind is the source of the edge.
	Kind EdgeKind
	// Reason explains the edge in a few words, for example "volume".
	Reason string
}

// Node is an object or a barrier.
type Node struct {
	// Object is the object to apply. Its Unstructured is nil for a barrier.
	Object manifests.Object
	// Barrier describes the set of objects that a barrier represents, for example "wave 0 of
	// apps". Barriers keep the number of edges linear. No request is sent for a barrier. It
	// opens when its needs are met.
	Barrier string
	// Wave is the level: 1 plus the longest chain of objects that the node waits for. A barrier
	// has the level of the last object that it waits for.
	Wave int
	// Needs must all be met before the object is applied. They are sorted by From.
	Needs []Edge
}

// Virtual reports whether the node is a barrier.
func (n Node) Virtual() bool { return n.Object.Unstructured == nil }

// Graph is an acyclic graph. Nodes contains the objects first, sorted by wave, rank of the kind
// and ID, and then the barriers.
type Graph struct {
	Nodes []Node
	// Waves contains the indexes of the objects in Nodes for each level. It has no barriers.
	Waves [][]int
	// Warnings describe the contradictions in the declared and inferred order, and how they
	// were resolved.
	Warnings []string
	// Units are the units from Options, sorted by dependencies.
	Units []manifests.Unit
	// LeftOut contains the objects with the rule WriteNever.
	LeftOut []manifests.Object
	// Deadlocks are the workloads that can never become ready in the declared order.
	Deadlocks []manifests.Problem
	// RefusedCRDs are the CRDs that can be applied only before an admission policy takes effect.
	RefusedCRDs []RefusedCRD
}

// Len returns the number of objects. They are Nodes[:Len()].
func (g *Graph) Len() int {
	n := 0
	for _, w := range g.Waves {
		n += len(w)
	}
	return n
}
