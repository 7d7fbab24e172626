// Package access reaches everything that a run needs: the objects in its namespace, the Secrets that
// its plan names, and clusters on any management cluster.
package access

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access/management"
)

// Access reaches objects, Secrets and clusters.
type Access struct {
	// Reader reads from the API server.
	Reader client.Reader
	// Client writes, and reads from the cache.
	Client client.Client
	Clock  clock.PassiveClock
	// Clusters accesses the management cluster that the controller works on. Managements finds that
	// of each plan's cluster. To reach a cluster of a run, use ClustersOf.
	Clusters    *capi.Clusters
	Managements *management.Finder
	// AssumeRole exchanges the credentials of Cluster API for those of a role, valid for an hour; nil
	// uses them unchanged. more are additional rules.
	AssumeRole func(ctx context.Context, admin *rest.Config, role capi.Role, more ...rbacv1.PolicyRule) (*rest.Config, error)
	// DrainRights returns the additional rules of the destroyer role in a cluster. Reach needs it if
	// AssumeRole is set.
	DrainRights func(ctx context.Context, admin *rest.Config) ([]rbacv1.PolicyRule, error)
	// SavedSecrets returns the Secrets in the recovery point of a run; nil if there is no store.
	SavedSecrets func(context.Context, recovery.Scope) ([]corev1.Secret, error)
}

// New returns an Access that uses the credentials of Cluster API unchanged, and the clock of clusters.
func New(c client.Client, reader client.Reader, clusters *capi.Clusters) *Access {
	return &Access{
		Reader:      reader,
		Client:      c,
		Clock:       clusters.Clock,
		Clusters:    clusters,
		Managements: &management.Finder{Here: clusters, Reader: reader},
	}
}

// ForUser returns an Access for the command line, with the rights of its user. It cannot delete
// clusters. endpoint is the address of the management cluster. If it is empty, that cluster is recognized only by its
// namespace kube-system.
func ForUser(c client.Client, endpoint string) *Access {
	return New(c, c, &capi.Clusters{Client: c, Reader: c, Clock: clock.RealClock{}, Endpoint: endpoint, Records: Records(c)})
}
