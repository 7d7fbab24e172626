package prefetch

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply/order"
	"github.com/refloat-dev/refloat/manifests/cluster/builtin"
	"github.com/refloat-dev/refloat/manifests/workload"
)

// plan is what the manifests alone say about prefetching.
type plan struct {
	graph *order.Graph
	// sequence has the nodes of the graph, each after those that it needs.
	sequence []int
	// slow is true for objects that are ready only after pods have started or an operator has worked.
	slow []bool
	// consumers are in the order of the critical path.
	consumers []consumer
}

// consumer is a workload that starts pods during the run.
type consumer struct {
	object    int // index in the graph
	namespace string
	template  corev1.PodTemplateSpec
	// pods is the number of its pods. A DaemonSet has one on each node instead.
	pods    int
	daemons bool
	// images may be prefetched, with these pull Secrets of the namespace.
	images  []string
	secrets []corev1.LocalObjectReference
}

// home returns the namespace of the prefetch pods. The workload's own namespace usually does not
// exist yet, so it is used only for its pull Secrets.
func (c *consumer) home() string {
	if len(c.secrets) > 0 {
		return c.namespace
	}
	return metav1.NamespaceSystem
}

func newPlan(g *order.Graph) *plan {
	p := &plan{graph: g, sequence: sequenceOf(g), slow: make([]bool, len(g.Nodes))}
	quotas, accounts := map[string]bool{}, map[manifests.ID]manifests.Object{}
	for _, n := range g.Nodes[:g.Len()] {
		switch id := n.Object.ID(); id.GroupKind().String() {
		case "ResourceQuota":
			quotas[id.Namespace] = true
		case "ServiceAccount":
			accounts[id] = n.Object
		}
	}
	for i, n := range g.Nodes[:g.Len()] {
		c, ok := consumerOf(n.Object, accounts)
		p.slow[i] = ok || builtin.Lookup(n.Object.ID().GroupKind()) == nil
		if !ok {
			continue
		}
		// A prefetch pod must not use up the quota of a real one. The pull of an optional image may
		// hang, and would block the required ones.
		if rules := n.Object.Rules; quotas[c.home()] || rules != nil && rules.Optional {
			c.images = nil
		}
		c.object = i
		p.consumers = append(p.consumers, c)
	}
	chain := p.chains()
	slices.SortStableFunc(p.consumers, func(a, b consumer) int { return cmp.Compare(chain[b.object], chain[a.object]) })
	return p
}

// consumerOf returns false if an object starts no pods when it is applied.
func consumerOf(o manifests.Object, accounts map[manifests.ID]manifests.Object) (consumer, bool) {
	id := o.ID()
	templates := workload.Templates(o.Unstructured)
	c := consumer{namespace: id.Namespace, pods: podsOf(o), daemons: id.Kind == "DaemonSet"}
	if _, plain := workload.Path(id.GroupKind()); !plain || id.Kind == "CronJob" || len(templates) != 1 || c.pods <= 0 {
		return c, false
	}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(templates[0], &c.template) != nil {
		return c, false // applying it reports the error
	}
	spec := &c.template.Spec
	c.secrets = spec.ImagePullSecrets
	name := cmp.Or(spec.ServiceAccountName, spec.DeprecatedServiceAccount, "default")
	if o, ok := accounts[manifests.ID{Kind: "ServiceAccount", Namespace: id.Namespace, Name: name}]; ok && len(c.secrets) == 0 {
		var account corev1.ServiceAccount
		if runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &account) == nil {
			c.secrets = account.ImagePullSecrets
		}
	}
	if spec.RuntimeClassName != nil {
		return c, true // the class selects nodes, and its runtime may have its own images
	}
	for _, container := range slices.Concat(spec.InitContainers, spec.Containers) {
		if container.Image != "" && container.ImagePullPolicy != corev1.PullNever && !slices.Contains(c.images, container.Image) {
			c.images = append(c.images, container.Image)
		}
	}
	return c, true
}

// podsOf returns how many pods a workload starts at once.
func podsOf(o manifests.Object) int {
	for _, field := range []string{"suspend", "paused"} {
		if stopped, _, _ := unstructured.NestedBool(o.Object, "spec", field); stopped {
			return 0
		}
	}
	for _, field := range []string{"replicas", "parallelism"} {
		if n, found, _ := unstructured.NestedInt64(o.Object, "spec", field); found {
			return int(min(n, maxPods))
		}
	}
	return 1
}

func sequenceOf(g *order.Graph) []int {
	sequence, visited := make([]int, 0, len(g.Nodes)), make([]bool, len(g.Nodes))
	var visit func(int)
	visit = func(i int) {
		if visited[i] {
			return
		}
		visited[i] = true
		for _, e := range g.Nodes[i].Needs {
			visit(e.From)
		}
		sequence = append(sequence, i)
	}
	for i := range g.Nodes {
		visit(i)
	}
	return sequence
}

// chains returns, for each node, the most slow objects that must become ready one after another
// from there on.
func (p *plan) chains() []int {
	chain := make([]int, len(p.slow))
	for _, i := range slices.Backward(p.sequence) {
		if p.slow[i] {
			chain[i] = max(chain[i], 1)
		}
		for _, e := range p.graph.Nodes[i].Needs {
			length := chain[i]
			if e.Gate == order.Ready && p.slow[e.From] {
				length++
			}
			chain[e.From] = max(chain[e.From], length)
		}
	}
	return chain
}

// split returns the workloads that are not done yet. The later ones wait for a slow object. The
// current ones are applied, or will be in a moment.
func (p *plan) split(done map[int]bool) (current, later []*consumer) {
	waits := make([]bool, len(p.slow))
	for _, i := range p.sequence {
		waits[i] = !done[i] && slices.ContainsFunc(p.graph.Nodes[i].Needs, func(e order.Edge) bool {
			return waits[e.From] || e.Gate == order.Ready && p.slow[e.From] && !done[e.From]
		})
	}
	for i := range p.consumers {
		switch c := &p.consumers[i]; {
		case done[c.object]:
		case !waits[c.object]:
			current = append(current, c)
		case len(c.images) > 0:
			later = append(later, c)
		}
	}
	return current, later
}
