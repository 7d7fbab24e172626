package fleet

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Driver runs one control plane in one directory, and the controllers for the cluster in it.
type Driver interface {
	// Reserve reserves a free port for dir, or the given port if it is not zero.
	Reserve(ctx context.Context, dir string, port int) (controlplane.Endpoint, error)
	// HasData reports whether a control plane was started in dir and not purged since.
	HasData(dir string) (bool, error)
	// Start starts the missing processes in dir and returns when the API server serves
	// administrators.
	Start(ctx context.Context, dir, name string, want Want) (Plane, error)
	// Purge stops all processes of dir and removes it.
	Purge(ctx context.Context, dir string) error
	// Helpers returns the controllers for a cluster.
	Helpers(o workload.Options) (Helpers, error)
}

// Plane is a control plane that has been running at least once.
type Plane interface {
	// Healthy returns the problem of the control plane, or nil.
	Healthy(ctx context.Context) error
	// Run supervises the processes until ctx ends. Then it leaves them running. If it returns earlier, it returns an error.
	Run(ctx context.Context) error
	// AdminConfig returns a configuration with all rights.
	AdminConfig() *rest.Config
}

// Helpers manage nodes and volumes of one cluster.
type Helpers interface {
	Prepare(ctx context.Context) error
	Run(ctx context.Context) error
	SetNodes(pool workload.Pool)
	Nodes() workload.NodeCount
}

// Real is the Driver for real processes.
type Real struct {
	Binaries    assets.Binaries
	Nodes       process.Spec
	AuditPolicy []byte
	// GOGC is as in controlplane.Options.
	GOGC int
	Log  logr.Logger
}

// Reserve implements Driver.
func (r *Real) Reserve(ctx context.Context, dir string, port int) (controlplane.Endpoint, error) {
	endpoint, err := controlplane.Reserve(ctx, dir)
	if err == nil && port != 0 && endpoint.Port != port {
		return endpoint, fmt.Errorf("port %d is requested, but %s has port %d", port, dir, endpoint.Port)
	}
	return endpoint, err
}

// HasData implements Driver.
func (r *Real) HasData(dir string) (bool, error) {
	_, err := controlplane.Inspect(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Start implements Driver.
func (r *Real) Start(ctx context.Context, dir, name string, want Want) (Plane, error) {
	role := controlplane.Workload
	if want.Containers {
		if role = controlplane.Containers; r.Nodes.Path == "" {
			return nil, errors.New("the LocalCluster has spec.nodes.runtime: Containers. Run: refloat sandbox up --nodes containers")
		}
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{
		Dir: dir, Name: name, Role: role, Early: true, Nodes: r.Nodes, ServiceRanges: want.ServiceRanges,
		Binaries: r.Binaries, Authorities: want.Authorities, AuditPolicy: r.AuditPolicy, GOGC: r.GOGC,
		Log: r.Log.WithValues("cluster", name),
	})
	if err != nil {
		return nil, err // return a nil interface, not a nil *Plane in it
	}
	return plane, nil
}

// Purge implements Driver.
func (r *Real) Purge(ctx context.Context, dir string) error { return controlplane.Purge(ctx, dir) }

// Helpers implements Driver.
func (r *Real) Helpers(o workload.Options) (Helpers, error) { return workload.New(o), nil }
