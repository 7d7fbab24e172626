package capi

import (
	"context"
	"encoding/pem"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// RefuseManagement returns a RefusedError if the access leads to the management cluster itself,
// which is never a target. It compares the endpoint and the UID of kube-system. If the cluster does
// not answer, its UID is unknown. Then a common CA is enough to refuse.
func (c *Clusters) RefuseManagement(ctx context.Context, config *rest.Config, kubeSystem types.UID) error {
	if c.Home != nil {
		if err := c.Home.RefuseManagement(ctx, config, kubeSystem); err != nil {
			return err
		}
	}
	refused := func(how string) error {
		return refusedf(v1beta1.ReasonManagementCluster,
			"the cluster at %s is the management cluster itself (%s); Refloat never deletes or rebuilds it", config.Host, how)
	}
	if sameEndpoint(c.Endpoint, config.Host) {
		return refused("same endpoint")
	}
	if kubeSystem == "" {
		if sameAuthority(c.CA, config.CAData) {
			return refused("no answer, and the same CA")
		}
		return nil
	}
	own := &corev1.Namespace{}
	if err := c.Reader.Get(ctx, types.NamespacedName{Name: metav1.NamespaceSystem}, own); err != nil {
		return fmt.Errorf("read namespace kube-system of the management cluster: %w", err)
	}
	if own.UID == kubeSystem {
		return refused("same kube-system namespace")
	}
	return nil
}

// RefuseHome returns a RefusedError if the management cluster runs on machines of this Cluster,
// according to the annotations of its nodes. The Cluster need not answer.
func (c *Clusters) RefuseHome(ctx context.Context, inc Incarnation) error {
	if c.Home != nil {
		if err := c.Home.RefuseHome(ctx, inc); err != nil {
			return err
		}
	}
	next := ""
	for {
		nodes := &metav1.PartialObjectMetadataList{}
		nodes.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NodeList"))
		if err := c.Reader.List(ctx, nodes, client.Limit(nodePage), client.Continue(next)); err != nil {
			return fmt.Errorf("list the nodes of the management cluster: %w", err)
		}
		for i := range nodes.Items {
			a := nodes.Items[i].Annotations
			if a[clusterv1.ClusterNameAnnotation] == inc.Name && a[clusterv1.ClusterNamespaceAnnotation] == inc.Namespace {
				return refusedf(v1beta1.ReasonManagementCluster,
					"node %s of the management cluster belongs to Cluster %s, so this is the management cluster itself; "+
						"Refloat never deletes or rebuilds it", nodes.Items[i].Name, inc)
			}
		}
		if next = nodes.Continue; next == "" {
			return nil
		}
	}
}

// sameAuthority reports whether two PEM bundles have a certificate in common.
func sameAuthority(a, b []byte) bool {
	ours := map[string]bool{}
	for block, rest := pem.Decode(a); block != nil; block, rest = pem.Decode(rest) {
		ours[string(block.Bytes)] = true
	}
	for block, rest := pem.Decode(b); block != nil; block, rest = pem.Decode(rest) {
		if ours[string(block.Bytes)] {
			return true
		}
	}
	return false
}

func sameEndpoint(a, b string) bool {
	normal := func(s string) string {
		s = strings.TrimSuffix(strings.TrimPrefix(s, "https://"), "/")
		return strings.TrimSuffix(s, ":443")
	}
	return a != "" && normal(a) == normal(b)
}
