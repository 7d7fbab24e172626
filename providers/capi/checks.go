package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Checks finds out whether manifests would become a cluster, before the current one is deleted. It changes nothing.
type Checks struct {
	clusters *Clusters
	catalog  *Catalog
}

// Unclaimed returns an InputError if a drill would use an address or a name that the live objects
// have, which may differ from Git, or the endpoint of any other Cluster.
func (c *Checks) Unclaimed(ctx context.Context, m *template.Manifests) error {
	ours := m.Claims()
	if len(ours) == 0 {
		return nil
	}
	live, err := c.catalog.liveObjects(ctx, m.Namespace, m.Live())
	if err != nil {
		return err
	}
	taken := ours.FreeOf(live)
	check := func(other *clusterv1.Cluster) {
		taken = cmp.Or(taken, ours.FreeOfEndpoint(other.Spec.ControlPlaneEndpoint.Host, client.ObjectKeyFromObject(other).String()))
	}
	if err = c.catalog.eachCluster(ctx, metav1.NamespaceAll, check); apierrors.IsForbidden(err) {
		err = c.catalog.eachCluster(ctx, m.Namespace, check)
	}
	if err != nil {
		return fmt.Errorf("list the endpoints of Clusters: %w", err)
	}
	return taken
}

// Generated returns the values that only the live cluster of the manifests has, each with what it is: its UID, an
// endpoint that the provider chose, and the IDs of cloud resources that are deleted with it. It is empty if there is
// no such cluster.
func (c *Checks) Generated(ctx context.Context, m *template.Manifests) (map[string]string, error) {
	obs, err := c.clusters.Observe(ctx, m.Namespace, m.Name)
	if err != nil || !obs.Exists {
		return nil, err
	}
	values, err := m.Generated(obs.Endpoint, c.catalog.readLive(ctx, m.Namespace))
	values[string(obs.UID)] = "the UID of its Cluster"
	return values, err
}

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
func (c *Checks) Offered(ctx context.Context, m *template.Manifests) (*Offer, error) {
	wanted := nested.String(m.Cluster.Object.Object, "spec", "topology", "version")
	key := m.Class()
	if key.Name == "" || wanted == "" || m.Holds("ClusterClass", key.Name) {
		return nil, nil
	}
	class, err := c.clusters.class(ctx, key)
	if err != nil || len(class.KubernetesVersions) == 0 {
		return nil, err
	}
	return &Offer{Class: key.String(), Wanted: wanted, Versions: class.KubernetesVersions}, nil
}

// SecretsStay returns a RefusedError if a plan names a Secret of the manifests, which would be deleted with the
// cluster. Prove checks only the Secrets that exist.
func (c *Checks) SecretsStay(ctx context.Context, m *template.Manifests) error {
	var secrets []string
	for _, src := range m.Others {
		if src.Object.GetKind() == "Secret" {
			secrets = append(secrets, src.Object.GetName())
		}
	}
	secret, plan, err := c.catalog.neededByPlan(ctx, m.Namespace, secrets)
	if plan == "" {
		return err
	}
	return inUse(m.Others[m.IndexOf("Secret", secret)], m.Name, "plan "+plan+" uses it")
}

// HasRoom returns a RefusedError if the objects of the manifests would exceed a ResourceQuota, even
// after a deletion. It checks the counts of objects; nothing else of a quota applies to them.
func (c *Checks) HasRoom(ctx context.Context, m *template.Manifests, deletion proof.Deletion) error {
	quotas := &corev1.ResourceQuotaList{}
	if err := c.clusters.Reader.List(ctx, quotas, client.InNamespace(m.Namespace)); err != nil {
		return fmt.Errorf("list the ResourceQuotas of namespace %s: %w", m.Namespace, err)
	}
	for _, src := range m.Sources() {
		kind := src.Object.GetKind()
		resource, _ := c.resourceOf(src.Object.GroupVersionKind())
		// The next cluster has the derived objects again.
		freed := count(deletion, func(o proof.DeletedObject) bool { return o.Kind == kind && o.Ownership != proof.Derived })
		more := count(m.Sources(), func(s template.Source) bool { return s.Object.GetKind() == kind }) - freed
		for i := range quotas.Items {
			quota := &quotas.Items[i]
			for _, name := range []corev1.ResourceName{corev1.ResourceName("count/" + resource.String()), corev1.ResourceName(resource.String())} {
				hard, limited := quota.Status.Hard[name]
				if used := quota.Status.Used[name]; limited && used.Value()+more > hard.Value() {
					return refusedf(v1beta1.ReasonQuotaExceeded,
						"ResourceQuota %s/%s allows %d of %s, and with the new cluster there would be %d; raise the quota",
						m.Namespace, quota.Name, hard.Value(), name, used.Value()+more)
				}
			}
		}
	}
	return nil
}

func count[T any](all []T, counts func(T) bool) int64 {
	return int64(len(all) - len(slices.DeleteFunc(slices.Clone(all), counts)))
}
