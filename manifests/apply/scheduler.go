package apply

import (
	"container/heap"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/order"
)

// scheduler decides which objects can be sent, based on the open gates. It is a pure state
// machine: observe is the input, next is the output.
type scheduler struct {
	graph *order.Graph
	nodes []schedNode
	queue minHeap[queued]
}

type schedNode struct {
	pending    int // needs that are not met yet
	observed   gates
	dependants []dependant
	released   bool // queued, passed or adopted
	taken      bool // adopted
	weight     int
}

type dependant struct {
	node int
	gate order.Gate
	hard bool
}

type gates uint8

func bit(g order.Gate) gates {
	switch g {
	case order.Applied:
		return 1
	case order.Served:
		return 2
	default:
		return 4
	}
}

const allGates = gates(7)

// costs are rough relative times until a gate opens. They only set the order of objects that
// can be sent: the object with the longest chain goes first.
var costs = map[order.Gate]int{order.Applied: 1, order.Served: 5, order.Ready: 20}

// newScheduler rejects a graph with a cycle or an invalid edge, because the run would never
// end.
func newScheduler(g *order.Graph) (*scheduler, error) {
	s := &scheduler{graph: g, nodes: make([]schedNode, len(g.Nodes))}
	for i, n := range g.Nodes {
		s.nodes[i].pending = len(n.Needs)
		for _, e := range n.Needs {
			if e.From < 0 || e.From >= len(g.Nodes) {
				return nil, fmt.Errorf("node %d of the graph needs node %d, which does not exist", i, e.From)
			}
			s.nodes[e.From].dependants = append(s.nodes[e.From].dependants, dependant{node: i, gate: e.Gate, hard: e.Kind == order.Hard})
		}
	}
	if err := s.weigh(); err != nil {
		return nil, err
	}
	for i := range s.nodes {
		if s.nodes[i].pending == 0 {
			s.release(i)
		}
	}
	return s, nil
}

// settling contains built-in kinds that become ready only after controllers and nodes have done
// their part. A ConfigMap, for example, is ready when it is written. Most custom resources
// behave like the kinds in this list.
var settling = map[schema.GroupKind]bool{
	{Kind: "Pod"}: true, {Kind: "ReplicationController"}: true, index.Claim: true,
	index.Deployment: true, {Group: "apps", Kind: "ReplicaSet"}: true, index.StatefulSet: true,
	{Group: "apps", Kind: "DaemonSet"}: true, index.Job: true,
}

// settles returns the cost until an object is ready after its write. Slow objects start early
// even if nothing depends on them, because the run ends when the last object is ready.
func settles(n order.Node) int {
	if n.Virtual() {
		return 0
	}
	gk := n.Object.GroupVersionKind().GroupKind()
	if replicas, found, _ := unstructured.NestedInt64(n.Object.Object, "spec", "replicas"); found && replicas == 0 {
		return 0
	}
	if settling[gk] || builtin.Lookup(gk) == nil {
		return costs[order.Ready]
	}
	return 0
}

// weigh sets the weight of each node to the cost of the longest chain that starts with it.
func (s *scheduler) weigh() error {
	pending, sequence := make([]int, len(s.nodes)), make([]int, 0, len(s.nodes))
	for i := range s.nodes {
		if pending[i] = s.nodes[i].pending; pending[i] == 0 {
			sequence = append(sequence, i)
		}
	}
	for at := 0; at < len(sequence); at++ {
		for _, d := range s.nodes[sequence[at]].dependants {
			if pending[d.node]--; pending[d.node] == 0 {
				sequence = append(sequence, d.node)
			}
		}
	}
	if len(sequence) != len(s.nodes) {
		return fmt.Errorf("the graph has a cycle: only %d of its %d nodes can be reached", len(sequence), len(s.nodes))
	}
	for _, s0 := range slices.Backward(sequence) {
		n := &s.nodes[s0]
		n.weight = settles(s.graph.Nodes[s0])
		for _, d := range n.dependants {
			n.weight = max(n.weight, s.nodes[d.node].weight+costs[d.gate])
		}
	}
	return nil
}

// release queues an object, or opens a barrier for the nodes that wait for it.
func (s *scheduler) release(i int) {
	if s.nodes[i].released {
		return
	}
	s.nodes[i].released = true
	if !s.graph.Nodes[i].Virtual() {
		heap.Push(&s.queue, queued{node: i, weight: s.nodes[i].weight})
		return
	}
	s.open(i, allGates)
}

// take marks an object that does not need to be sent. next does not return it, even if it was
// queued.
func (s *scheduler) take(i int) { s.nodes[i].released, s.nodes[i].taken = true, true }

// next returns the object to send now. The second result is false if there is none.
func (s *scheduler) next() (int, bool) {
	for len(s.queue) > 0 {
		if i := heap.Pop(&s.queue).(queued).node; !s.nodes[i].taken {
			return i, true
		}
	}
	return 0, false
}

func (s *scheduler) again(i int) {
	heap.Push(&s.queue, queued{node: i, weight: s.nodes[i].weight})
}

// observe opens a gate of an object. It can be called repeatedly.
func (s *scheduler) observe(i int, g order.Gate) { s.open(i, bit(g)) }

func (s *scheduler) open(i int, set gates) {
	n := &s.nodes[i]
	fresh := set &^ n.observed
	if fresh == 0 {
		return
	}
	n.observed |= fresh
	for _, d := range n.dependants {
		if bit(d.gate)&fresh != 0 {
			s.meet(d.node)
		}
	}
}

// meet counts one need of a node as met, and releases the node after the last.
func (s *scheduler) meet(i int) {
	if s.nodes[i].pending--; s.nodes[i].pending == 0 {
		s.release(i)
	}
}

// giveUp releases the nodes that wait for an object that will not become ready. It returns the
// nodes that cannot exist without the object and does not release them.
func (s *scheduler) giveUp(i int) (stranded []int) {
	n := &s.nodes[i]
	before := n.observed
	n.observed = allGates
	for _, d := range n.dependants {
		switch {
		case bit(d.gate)&before != 0:
		case d.hard:
			stranded = append(stranded, d.node)
		default:
			s.meet(d.node)
		}
	}
	return stranded
}

// unmet returns the first need of a node that is not met. The second result is false if all are
// met.
func (s *scheduler) unmet(i int) (order.Edge, bool) {
	for _, e := range s.graph.Nodes[i].Needs {
		if s.nodes[e.From].observed&bit(e.Gate) == 0 {
			return e, true
		}
	}
	return order.Edge{}, false
}

type queued struct{ node, weight int }

// Before puts the longest chain first, and then follows the order of the graph.
func (q queued) Before(other queued) bool {
	if q.weight != other.weight {
		return q.weight > other.weight
	}
	return q.node < other.node
}
