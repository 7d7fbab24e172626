package probe

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/record"
)

// Clusters gives access to the probed clusters.
type Clusters interface {
	Observe(ctx context.Context, namespace, name string) (capi.Observation, error)
	Connect(ctx context.Context, inc capi.Incarnation) (*rest.Config, error)
	AssumeRole(ctx context.Context, admin *rest.Config, role capi.Role) (*rest.Config, error)
}

// AccessTo returns the prober's access to one cluster. It reads its record to identify the cluster. If
// the cluster's management cluster does not answer, there are no credentials. Connect then returns
// only the address, to check whether anything answers there.
func AccessTo(clusters Clusters, reader client.Reader, seen capi.Observation) Access {
	inc := seen.Incarnation
	return Access{
		Connect: func(ctx context.Context) (*rest.Config, error) {
			config, err := clusters.Connect(ctx, inc)
			if seen.Endpoint != "" && (capi.Silent(err) || errors.Is(err, context.DeadlineExceeded)) {
				return &rest.Config{Host: "https://" + seen.Endpoint}, nil
			}
			return config, err
		},
		Identity: func(ctx context.Context) (types.UID, error) { return record.IdentityOf(ctx, reader, inc) },
		AssumeRole: func(ctx context.Context, admin *rest.Config) (*rest.Config, error) {
			return clusters.AssumeRole(ctx, admin, capi.RoleProber)
		},
	}
}
