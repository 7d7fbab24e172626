package failover

import (
	"cmp"
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/recovery"
)

const (
	// addressTimeout limits how long a switch waits for the addresses of load balancers.
	addressTimeout = 10 * time.Second
	// maxLoadBalancers limits the size of a message.
	maxLoadBalancers = 500
)

// loadBalancers returns the addresses of the Services of type LoadBalancer in the cluster of a run, by namespace/name.
// Ingress controllers and gateways have such a Service.
func (c *Caller) loadBalancers(ctx context.Context, o recovery.Observation) (map[string][]string, error) {
	ctx, cancel := context.WithTimeout(ctx, addressTimeout)
	defer cancel()
	config, err := c.Target(ctx, o)
	if err != nil {
		return nil, err
	}
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	options := metav1.ListOptions{FieldSelector: "spec.type=LoadBalancer", Limit: maxLoadBalancers}
	services, err := client.CoreV1().Services(metav1.NamespaceAll).List(ctx, options)
	if err != nil {
		return nil, fmt.Errorf("list the Services: %w", err)
	}
	addresses := map[string][]string{}
	for _, service := range services.Items {
		name := service.Namespace + "/" + service.Name
		for _, at := range service.Status.LoadBalancer.Ingress {
			addresses[name] = append(addresses[name], cmp.Or(at.Hostname, at.IP))
		}
	}
	return addresses, nil
}
