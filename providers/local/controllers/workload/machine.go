package workload

import (
	"context"
	"errors"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// MachineLabel is on nodes of machines. Its value has no meaning.
const MachineLabel = "local.refloat.dev/machine"

// ErrForeignNode means that a node with this name exists and belongs to another machine.
var ErrForeignNode = errors.New("the node belongs to another machine")

// Machine describes one node that is not part of the pool.
type Machine struct {
	// Name of the node.
	Name string
	// ProviderID identifies the node.
	ProviderID string
	// Capacity overrides quantities of the default capacity.
	Capacity corev1.ResourceList
	// Labels are additional labels.
	Labels map[string]string
	// Zone of the node. It can be empty.
	Zone string
	// Containers is set by the Cluster from its options.
	Containers bool
}

func (m Machine) node() *corev1.Node {
	capacity := defaultCapacity()
	maps.Copy(capacity, m.Capacity)
	node := &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{
			Name:        m.Name,
			Labels:      nodeLabels(m.Labels, MachineLabel, "true", m.Name, m.Zone),
			Annotations: map[string]string{kwokAnnotation: "fake"},
		},
		Spec:   corev1.NodeSpec{ProviderID: m.ProviderID},
		Status: corev1.NodeStatus{Capacity: capacity, Allocatable: capacity.DeepCopy()},
	}
	if m.Containers {
		withKubelet(node)
	}
	return node
}

// EnsureNode creates the node of a machine, unless it exists.
func (c *Cluster) EnsureNode(ctx context.Context, m Machine) error {
	direct, err := c.connect()
	if err != nil {
		return err
	}
	m.Containers = c.options.Containers
	return ensureNode(ctx, direct, m)
}

// RemoveNode deletes the node of a machine, if it exists.
func (c *Cluster) RemoveNode(ctx context.Context, m Machine) error {
	direct, err := c.connect()
	if err != nil {
		return err
	}
	return removeNode(ctx, direct, m)
}

func ensureNode(ctx context.Context, c client.Client, m Machine) error {
	err := c.Create(ctx, m.node())
	if err == nil {
		return nil
	}
	if !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create node %s: %w", m.Name, err)
	}
	_, err = findNode(ctx, c, m)
	return err
}

func removeNode(ctx context.Context, c client.Client, m Machine) error {
	node, err := findNode(ctx, c, m)
	if apierrors.IsNotFound(err) || errors.Is(err, ErrForeignNode) {
		return nil
	}
	if err != nil {
		return err
	}
	err = c.Delete(ctx, node, client.Preconditions{UID: &node.UID})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete node %s: %w", m.Name, err)
	}
	return nil
}

func findNode(ctx context.Context, c client.Client, m Machine) (*corev1.Node, error) {
	node := &corev1.Node{}
	if err := c.Get(ctx, client.ObjectKey{Name: m.Name}, node); err != nil {
		return nil, fmt.Errorf("read node %s: %w", m.Name, err)
	}
	if node.Spec.ProviderID != m.ProviderID {
		return nil, fmt.Errorf("node %s: %w", m.Name, ErrForeignNode)
	}
	return node, nil
}
