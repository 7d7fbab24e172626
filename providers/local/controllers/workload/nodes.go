package workload

import (
	"fmt"
	"maps"
	"runtime"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/cluster-api/util"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/providers/local/api"
)

// PoolLabel is on every node that this package created for a pool.
const PoolLabel = "local.refloat.dev/pool"

const poolName = "default"

// kwokAnnotation makes kwok simulate a node.
const kwokAnnotation = "kwok.x-k8s.io/node"

// region is the region of all zones.
const region = "local"

// Pool describes a number of identical nodes.
type Pool struct {
	// Cluster is namespace/name of the cluster, for provider IDs.
	Cluster string
	// Count is the number of nodes. They are named node-1 to node-<Count>.
	Count int
	// Capacity overrides quantities of the default capacity.
	Capacity corev1.ResourceList
	// Labels are additional labels.
	Labels map[string]string
	// Zones that the nodes are spread over. It can be empty.
	Zones []string
	// Containers is set by the Cluster from its options.
	Containers bool
}

// NodeCount is the number of nodes of the pool.
type NodeCount struct {
	// Desired is the size of the pool.
	Desired int
	// Ready is the number of ready nodes.
	Ready int
}

func poolSelector() labels.Selector {
	return labels.SelectorFromSet(labels.Set{PoolLabel: poolName})
}

func defaultCapacity() corev1.ResourceList {
	return corev1.ResourceList{
		corev1.ResourceCPU:              resource.MustParse("32"),
		corev1.ResourceMemory:           resource.MustParse("256Gi"),
		corev1.ResourceEphemeralStorage: resource.MustParse("1Ti"),
		corev1.ResourcePods:             resource.MustParse("110"),
	}
}

// nodes returns the desired nodes of a pool.
func (p *Pool) nodes() []*corev1.Node {
	capacity := defaultCapacity()
	maps.Copy(capacity, p.Capacity)
	nodes := make([]*corev1.Node, 0, p.Count)
	for i := range p.Count {
		name := "node-" + strconv.Itoa(i+1)
		nodes = append(nodes, &corev1.Node{
			Name:        name,
			Labels:      p.nodeLabels(name, i),
			Annotations: map[string]string{kwokAnnotation: "fake"},
			Spec:        corev1.NodeSpec{ProviderID: fmt.Sprintf("local://%s/%s", p.Cluster, name)},
			// The status is set on creation, as a kubelet does. Otherwise, the scheduler would see
			// a node without capacity.
			Status: corev1.NodeStatus{Capacity: capacity.DeepCopy(), Allocatable: capacity.DeepCopy()},
		})
		if p.Containers {
			withKubelet(nodes[i])
		}
	}
	return nodes
}

// withKubelet turns a simulated node into one that runs containers. Its kubelet writes the status.
func withKubelet(node *corev1.Node) {
	delete(node.Labels, "type")
	node.Labels[keys.LabelSimulated], node.Labels[corev1.LabelArchStable] = "false", runtime.GOARCH
	node.Annotations = map[string]string{api.KubeletAnnotation: api.KubeletRunning}
	node.Status = corev1.NodeStatus{}
}

// nodeLabels returns the labels of a node: those from the user, and those that every node has. User
// labels have the lowest priority.
func (p *Pool) nodeLabels(name string, index int) map[string]string {
	all := labels.Merge(p.Labels, map[string]string{
		PoolLabel:                      poolName,
		keys.LabelSimulated:            api.SimulatedValue,
		"type":                         "kwok",
		corev1.LabelHostname:           name,
		corev1.LabelOSStable:           "linux",
		corev1.LabelArchStable:         "amd64",
		corev1.LabelInstanceTypeStable: "local",
	})
	if len(p.Zones) > 0 {
		all[corev1.LabelTopologyZone] = p.Zones[index%len(p.Zones)]
		all[corev1.LabelTopologyRegion] = region
	}
	return all
}

// nodeChanges are the changes to get the desired nodes.
type nodeChanges struct {
	create, relabel, resize, remove []*corev1.Node
	count                           NodeCount
}

// compareNodes returns the changes from the existing nodes with PoolLabel to those of the pool.
// Labels of others remain.
func compareNodes(pool *Pool, existing []corev1.Node) nodeChanges {
	have := make(map[string]*corev1.Node, len(existing))
	for i := range existing {
		have[existing[i].Name] = &existing[i]
	}
	changes := nodeChanges{count: NodeCount{Desired: pool.Count}}
	for _, want := range pool.nodes() {
		node, ok := have[want.Name]
		delete(have, want.Name)
		if !ok {
			changes.create = append(changes.create, want)
			continue
		}
		if util.IsNodeReady(node) && node.DeletionTimestamp.IsZero() {
			changes.count.Ready++
		}
		annotations := labels.Merge(want.Annotations, node.Annotations) // "refloat sandbox break" sets other values
		if !contains(node.Labels, want.Labels) || !contains(node.Annotations, annotations) {
			changed := node.DeepCopy()
			changed.Labels = labels.Merge(node.Labels, want.Labels)
			changed.Annotations = annotations
			changes.relabel = append(changes.relabel, changed)
		}
		if !pool.Containers && !equality.Semantic.DeepEqual(node.Status.Capacity, want.Status.Capacity) {
			changed := node.DeepCopy()
			changed.Status.Capacity, changed.Status.Allocatable = want.Status.Capacity, want.Status.Allocatable
			changes.resize = append(changes.resize, changed)
		}
	}
	for _, node := range sortedmap.All(have) {
		changes.remove = append(changes.remove, node)
	}
	return changes
}

func contains(have, want map[string]string) bool {
	for key, value := range want {
		if have[key] != value {
			return false
		}
	}
	return true
}
