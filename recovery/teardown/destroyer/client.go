package destroyer

import (
	"context"
	"fmt"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// Drainer releases the external resources of a cluster. Package drain describes each method.
type Drainer interface {
	// Rights returns the rights that the destroyer role needs in this cluster besides its own.
	Rights(ctx context.Context, admin *rest.Config) ([]rbacv1.PolicyRule, error)
	Survey(ctx context.Context, target engine.Target, m drain.Mandate) (drain.Survey, error)
	Drain(ctx context.Context, target engine.Target, o drain.Options) (drain.Outcome, error)
	Resume(ctx context.Context, target engine.Target) error
}

// LiveDrainer drains real clusters.
type LiveDrainer struct{}

func drainClient(target engine.Target) (drain.Client, error) {
	config := rest.CopyConfig(target.Config)
	config.Timeout = 0 // watches stay open; each request has its own limit
	access, err := kubernetes.NewForConfig(config)
	if err != nil {
		return drain.Client{}, fmt.Errorf("create a client for the drain: %w", err)
	}
	objects, err := dynamic.NewForConfig(config)
	if err != nil {
		return drain.Client{}, fmt.Errorf("create a client for the drain: %w", err)
	}
	return drain.Client{
		Kubernetes: access,
		Dynamic:    objects,
		Served:     func(ctx context.Context) ([]*metav1.APIResourceList, error) { return kindsServed(ctx, target.Config) },
	}, nil
}

// discoveryTimeout limits discovery, which takes no context.
const discoveryTimeout = 15 * time.Second

// kindsServed returns the kinds that a cluster serves. It skips API services that do not answer,
// because the kinds that stand for external resources are served by the cluster itself.
func kindsServed(ctx context.Context, config *rest.Config) ([]*metav1.APIResourceList, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.Timeout = discoveryTimeout
	asks, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for discovery: %w", err)
	}
	lists, err := asks.ServerPreferredResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return nil, fmt.Errorf("list the kinds of the cluster: %w", err)
	}
	return lists, nil
}

// Rights implements Drainer.
func (LiveDrainer) Rights(ctx context.Context, admin *rest.Config) ([]rbacv1.PolicyRule, error) {
	lists, err := kindsServed(ctx, admin)
	return drain.Rights(lists), err
}

// Survey implements Drainer.
func (LiveDrainer) Survey(ctx context.Context, target engine.Target, m drain.Mandate) (drain.Survey, error) {
	c, err := drainClient(target)
	if err != nil {
		return drain.Survey{}, err
	}
	return c.Survey(ctx, m)
}

// Drain implements Drainer.
func (LiveDrainer) Drain(ctx context.Context, target engine.Target, o drain.Options) (drain.Outcome, error) {
	c, err := drainClient(target)
	if err != nil {
		return drain.Outcome{}, err
	}
	return c.Drain(ctx, o)
}

// Resume implements Drainer.
func (LiveDrainer) Resume(ctx context.Context, target engine.Target) error {
	c, err := drainClient(target)
	if err != nil {
		return err
	}
	return c.Resume(ctx)
}
