package capi

import (
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
)

// RefuseManagement returns a RefusedError if the access leads to the management cluster itself,
// which is never a target. It compares the endpoint and the UID of kube-system. If the cluster does
// not answer, its UID is unknown. Then a common CA is enough to refuse.
func (w *Workloads) RefuseManagement(ctx context.Context, config *rest.Config, kubeSystem types.UID) error {
	if w.clusters.Home != nil {
		if err := w.clusters.Home.Workloads().RefuseManagement(ctx, config, kubeSystem); err != nil {
			return err
		}
	}
	refused := func(how string) error {
		return refusedf(v1beta1.ReasonManagementCluster,
			"the cluster at %s is the management cluster itself (%s); Refloat never deletes or rebuilds it", config.Host, how)
	}
	if sameEndpoint(w.clusters.Endpoint, config.Host) {
		return refused("same endpoint")
	}
	if kubeSystem == "" {
		if sameAuthority(w.clusters.CA, config.CAData) {
			return refused("no answer, and the same CA")
		}
		return nil
	}
	own := &corev1.Namespace{}
	if err := w.clusters.Reader.Get(ctx, types.NamespacedName{Name: metav1.NamespaceSystem}, own); err != nil {
		return fmt.Errorf("read namespace kube-system of the management cluster: %w", err)
	}
	if own.UID == kubeSystem {
		return refused("same kube-system namespace")
	}
	return nil
}

// RefuseHome returns a RefusedError if the management cluster runs on machines of this Cluster,
// according to the annotations of its nodes. The Cluster need not answer.
func (w *Workloads) RefuseHome(ctx context.Context, inc Incarnation) error {
	if w.clusters.Home != nil {
		if err := w.clusters.Home.Workloads().RefuseHome(ctx, inc); err != nil {
			return err
		}
	}
	next := ""
	for {
		nodes := &metav1.PartialObjectMetadataList{}
		nodes.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NodeList"))
		if err := w.clusters.Reader.List(ctx, nodes, client.Limit(nodePage), client.Continue(next)); err != nil {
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

// elsewhereTimeout is the time limit of one request to another management cluster. API servers
// allow themselves and their webhooks less.
const elsewhereTimeout = 40 * time.Second

// Elsewhere returns the access to another management cluster from a kubeconfig that a user
// provides. A kubeconfig that Connect would refuse is a RefusedError, without any quotes from it.
// Connections follow the address rules of httpclient. Elsewhere sends no request.
func (c *Clusters) Elsewhere(kubeconfig []byte) (*Clusters, error) {
	config, err := ParseKubeconfig(kubeconfig)
	if err != nil {
		return nil, &RefusedError{Reason: v1beta1.ReasonWrongKubeconfig, Message: err.Error()}
	}
	dialer := &httpclient.Dialer{}
	config.Timeout, config.Dial, config.Proxy = elsewhereTimeout, dialer.DialContext, dialer.Proxy
	far, err := client.New(config, client.Options{Scheme: c.Client.Scheme()})
	if err != nil { // the cause may quote a certificate or a key
		return nil, refusedf(v1beta1.ReasonWrongKubeconfig, "the kubeconfig has an invalid certificate or key")
	}
	far = AnyVersion(far)
	return &Clusters{
		Client: far, Reader: far, Destroyer: far, Clock: c.Clock, Endpoint: config.Host, CA: config.CAData, Home: c,
	}, nil
}

// Management returns the identity of this management cluster: the UID of its kube-system namespace,
// read now. If there is no answer, it returns a NotReadyError with v1beta1.ReasonManagementSilent.
func (c *Clusters) Management(ctx context.Context) (types.UID, error) {
	bounded, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	system := &corev1.Namespace{}
	err := c.Reader.Get(bounded, types.NamespacedName{Name: metav1.NamespaceSystem}, system)
	if err != nil && ctx.Err() != nil {
		return "", ctx.Err()
	}
	if err != nil {
		return "", notReadyf(v1beta1.ReasonManagementSilent,
			"cannot read the identity of the management cluster at %s: %s", c.Endpoint, oneLine(err.Error()))
	}
	return system.UID, nil
}

// Silent reports whether an error has v1beta1.ReasonManagementSilent.
func Silent(err error) bool {
	notReady, ok := errors.AsType[*NotReadyError](err)
	return ok && notReady.Reason == v1beta1.ReasonManagementSilent
}

// skew is the accepted difference between the clocks of two API servers.
const skew = time.Minute

// RefuseOlder returns a RefusedError if the cluster that answered is older than its Cluster.
// Cluster API creates everything after the Cluster, so the access leads to another cluster.
func RefuseOlder(cluster Observation, health Health) error {
	if !health.CreatedAt.Before(cluster.CreatedAt.Add(-skew)) {
		return nil
	}
	return refusedf(v1beta1.ReasonOlderCluster,
		"the kubeconfig of Cluster %s leads to another, older cluster (its kube-system namespace is from %s, the Cluster from %s); "+
			"nothing was changed there. Check the manifests for an address or CA of that cluster",
		cluster.Incarnation, text.Timestamp(health.CreatedAt), text.Timestamp(cluster.CreatedAt))
}
