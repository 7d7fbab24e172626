package sandbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/providers/local/api"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Fault is a way to break a cluster.
type Fault string

// These are the faults.
const (
	APIServerFault Fault = "api-server"
	NetworkFault   Fault = "network"
	NodeFault      Fault = "node"
)

// running has the annotations by which kwok and package nodes select their nodes, with the value of a
// node that runs.
var running = map[string]string{"kwok.x-k8s.io/node": "fake", api.KubeletAnnotation: api.KubeletRunning}

const lost = "lost"

// Break causes a fault in a cluster of the sandbox in dir until Repair, and describes the effect.
func Break(ctx context.Context, dir, cluster string, fault Fault) (string, error) {
	plane, err := findPlane(dir, cluster)
	if err != nil {
		return "", err
	}
	switch fault {
	case APIServerFault:
		return "the API server is stopped", controlplane.Break(ctx, plane, false)
	case NetworkFault:
		return "requests to the API server get no answer", controlplane.Break(ctx, plane, true)
	}
	client, nodes, err := nodesOf(ctx, plane, false)
	if err != nil || len(nodes) == 0 {
		return "", cmp.Or(err, errors.New("all nodes are already lost"))
	}
	// Kubernetes would set the same condition when the heartbeats have been missing for a minute.
	const patch = `{"metadata":{"annotations":{%q:%q}},` +
		`"status":{"conditions":[{"type":"Ready","status":"Unknown","reason":"NodeStatusUnknown"}]}}`
	_, err = client.PatchStatus(ctx, nodes[0].name, fmt.Appendf(nil, patch, nodes[0].annotation, lost))
	return "node " + nodes[0].name + " is lost", err
}

// Repair ends all faults of a cluster, and waits until its API server answers.
func Repair(ctx context.Context, dir, cluster string) error {
	plane, err := findPlane(dir, cluster)
	if err != nil {
		return err
	}
	if err := controlplane.Repair(ctx, plane); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	return controlplane.AwaitAPIServer(ctx, func(ctx context.Context) error {
		client, nodes, failed := nodesOf(ctx, plane, true)
		for _, n := range nodes {
			_, err := client.PatchStatus(ctx, n.name, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, n.annotation, running[n.annotation]))
			failed = errors.Join(failed, err)
		}
		return failed
	})
}

// node is a Node with the key of running that applies to it.
type node struct{ name, annotation string }

// nodesOf returns the nodes that are lost, or those that are not.
func nodesOf(ctx context.Context, plane string, areLost bool) (client corev1client.NodeInterface, found []node, err error) {
	config, err := clientcmd.BuildConfigFromFlags("", controlplane.NodesKubeconfig(plane))
	if err != nil {
		return nil, nil, err
	}
	config.Timeout = 10 * time.Second
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, nil, err
	}
	list, err := core.Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, nil, err
	}
	for _, n := range list.Items {
		for key := range running {
			if value, ok := n.Annotations[key]; ok && (value == lost) == areLost {
				found = append(found, node{n.Name, key})
			}
		}
	}
	return core.Nodes(), found, nil
}

func findPlane(dir, cluster string) (string, error) {
	dir, err := process.Canonical(dir)
	if err != nil {
		return "", err
	}
	planes, err := layout(dir).clusterPlanes()
	planes = slices.DeleteFunc(planes, func(plane string) bool {
		status, err := controlplane.Inspect(plane)
		return err != nil || status.Name != cluster
	})
	if len(planes) != 1 {
		return "", cmp.Or(err, fmt.Errorf("the sandbox in %s has %d clusters with this name. List clusters: refloat sandbox status",
			dir, len(planes)))
	}
	return planes[0], nil
}
