package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/nodes"
)

// Planes is a sandbox without a management cluster. This process starts its clusters, and acts as their provider.
type Planes struct {
	// Version is that of Kubernetes.
	Version string

	fleet      *fleet.Fleet
	containers bool
	changed    chan struct{}
}

// planeTimeout limits the start of a control plane with its nodes.
const planeTimeout = 5 * time.Minute

// OpenPlanes gets the programs and starts the supervisor. Call Close, and then Down.
func OpenPlanes(ctx context.Context, o Options) (*Planes, error) {
	o.Controller = nil
	u, err := start(ctx, o, func(u *upper) []step { return []step{{"Programs", u.programs}, {"Supervisor", u.supervisor}} })
	if err != nil {
		return nil, err
	}
	binaries := u.parts.settings.Binaries
	driver := &fleet.Real{Binaries: binaries}
	if os.Getenv("GOGC") == "" { // large CRDs keep the API server collecting: this saves a tenth of its time, for 300 MiB
		driver.GOGC = 200
	}
	if o.Nodes != nil {
		if driver.Nodes, err = nodes.Process(*o.Nodes, binaries.Node); err != nil {
			return nil, err
		}
		driver.Nodes.Path, driver.Nodes.Env = o.Provider[0], u.parts.environment() // only the provider's program can run nodes
	}
	p := &Planes{Version: binaries.Version, containers: o.Nodes != nil, changed: make(chan struct{}, 1)}
	p.fleet = fleet.New(fleet.Options{StateDir: u.parts.layout.dir(), Driver: driver})
	p.fleet.Listen(func(types.NamespacedName) {
		select {
		case p.changed <- struct{}{}:
		default:
		}
	})
	return p, nil
}

// Start starts a cluster like that of ClusterTemplate, and returns access to it when its nodes are ready. Call it for
// one cluster at a time.
func (p *Planes) Start(ctx context.Context, name string, serviceRanges []string) (*rest.Config, error) {
	ctx, cancel := context.WithTimeout(ctx, planeTimeout)
	defer cancel()
	key := types.NamespacedName{Name: name}
	authorities, err := controlplane.GenerateAuthorities(name, time.Now())
	if err != nil {
		return nil, err
	}
	endpoint, err := p.fleet.Reserve(ctx, key, 0)
	if err != nil {
		return nil, err
	}
	want := fleet.Want{Authorities: authorities, Port: endpoint.Port, Containers: p.containers, ServiceRanges: serviceRanges}
	if err := p.fleet.Ensure(key, want); err != nil {
		return nil, err
	}
	pool := workload.Pool{Cluster: "default/" + name, Count: 3, Zones: []string{"a", "b", "c"}}
	p.fleet.SetNodes(key, pool)
	for {
		seen := p.fleet.Observe(key)
		switch {
		case seen.Phase == fleet.StartFailed:
			return nil, seen.Problem
		case seen.Healthy() && seen.Nodes.Ready == pool.Count:
			return controlplane.AdminConfig(authorities, endpoint, time.Now())
		}
		select {
		case <-p.changed:
		case <-ctx.Done():
			err := errors.Join(ctx.Err(), seen.Problem)
			return nil, fmt.Errorf("wait for the cluster, which has %d of %d nodes: %w", seen.Nodes.Ready, pool.Count, err)
		}
	}
}

// Remove stops a cluster and deletes its files. It succeeds if there is none.
func (p *Planes) Remove(ctx context.Context, name string) error {
	return p.fleet.Purge(ctx, types.NamespacedName{Name: name})
}

// Close ends the work of this process for the clusters.
func (p *Planes) Close() { p.fleet.Close() }
