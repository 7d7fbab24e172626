package capi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Offer has the Kubernetes versions of a ClusterClass.
type Offer struct {
	Class string
	// Wanted is the version of the Cluster, and Versions are those of the class.
	Wanted   string
	Versions []string
}

// Offered returns the versions of a cluster's class. It returns nil if they are unknown: the
// cluster has no class, the class is in the manifests, it lists no versions, or Refloat may not
// read it.
func (c *Clusters) Offered(ctx context.Context, m *Manifests) (*Offer, error) {
	wanted := nested.String(m.cluster.Object.Object, "spec", "topology", "version")
	key := m.class()
	if key.Name == "" || wanted == "" || m.holds("ClusterClass", key.Name) {
		return nil, nil
	}
	class := &clusterv1.ClusterClass{}
	err := c.Reader.Get(ctx, key, class)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read ClusterClass %s: %w", key, err)
	}
	if len(class.Spec.KubernetesVersions) == 0 {
		return nil, nil
	}
	return &Offer{Class: key.String(), Wanted: wanted, Versions: class.Spec.KubernetesVersions}, nil
}

// holds reports whether the manifests have an object besides the Cluster.
func (m *Manifests) holds(kind, name string) bool {
	return slices.ContainsFunc(slices.Concat(m.others, m.shared), func(s Source) bool {
		return s.Object.GetKind() == kind && s.Object.GetName() == name
	})
}
