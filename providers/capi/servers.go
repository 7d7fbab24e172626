package capi

import (
	"context"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// APIHosts returns the hosts of the API servers of at most limit clusters in a namespace.
// It leaves out clusters that are being deleted, because a new one can get their addresses.
func (c *Clusters) APIHosts(ctx context.Context, namespace string, limit int64) (hosts []string, err error) {
	var all clusterv1.ClusterList
	if err := c.Reader.List(ctx, &all, client.InNamespace(namespace), client.Limit(limit)); err != nil {
		return nil, fmt.Errorf("list the Clusters in namespace %s: %w", namespace, err)
	}
	for _, cluster := range all.Items {
		if host := cluster.Spec.ControlPlaneEndpoint.Host; host != "" && cluster.DeletionTimestamp == nil {
			hosts = append(hosts, host)
		}
	}
	return hosts, nil
}
