package management

import (
	"context"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/capi"
)

// Watched gives long-running callers access to the clusters of one management cluster. It finds the
// management cluster again for each request.
type Watched struct {
	finder *Finder
	at     Place
}

// Watch returns the access to the clusters of a place.
func (f *Finder) Watch(at Place) *Watched { return &Watched{finder: f, at: at} }

// Observe calls capi.Clusters.Observe.
func (w *Watched) Observe(ctx context.Context, namespace, name string) (capi.Observation, error) {
	clusters, _, err := w.finder.Find(ctx, w.at)
	if err != nil {
		return capi.Observation{}, err
	}
	return clusters.Observe(ctx, namespace, name)
}

// Connect calls capi.Clusters.Connect.
func (w *Watched) Connect(ctx context.Context, inc capi.Incarnation) (*rest.Config, error) {
	clusters, _, err := w.finder.Find(ctx, w.at)
	if err != nil {
		return nil, err
	}
	return clusters.Workloads().Connect(ctx, inc)
}

// AssumeRole calls capi.Clusters.AssumeRole. It needs no request to the management cluster.
func (w *Watched) AssumeRole(ctx context.Context, admin *rest.Config, role capi.Role) (*rest.Config, error) {
	return w.finder.Here.Workloads().AssumeRole(ctx, admin, role)
}
