// Package fleet runs the control planes of this machine in the background, so that reconcilers
// never wait. It starts or adopts each one, supervises it, probes it, and manages its nodes and
// volumes.
//
// A fleet has no state of its own. Control planes are on disk, and their processes outlive the
// program. A new fleet adopts them when they are requested.
package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/go-logr/logr"
	"golang.org/x/sync/semaphore"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// ErrForeignState means that a directory has the data of a cluster with another CA, for example
// from an earlier cluster.
var ErrForeignState = errors.New("the data directory belongs to a cluster with another CA")

// ErrDataLost means that the data of a cluster that was running before is gone. An empty cluster
// must not replace it unnoticed.
var ErrDataLost = errors.New("the data of the cluster is missing in its directory; delete the Cluster and create it again")

// Phase is the state of a control plane.
type Phase string

// Phases of a control plane.
const (
	// Absent means that the control plane was not requested since this program started.
	Absent Phase = "Absent"
	// Starting means that its processes are being started or adopted.
	Starting Phase = "Starting"
	// StartFailed means that the last start failed. The next one follows after a pause.
	StartFailed Phase = "StartFailed"
	// Running means that it started and is supervised. Problem is set if it is unhealthy.
	Running Phase = "Running"
)

// Observation is the last known state of a control plane. Reading it sends no request.
type Observation struct {
	Phase Phase
	// Served is true if the control plane has ever been running, also under an earlier program.
	Served bool
	// Problem is why the control plane is unhealthy. It is nil if it is healthy or if its health is
	// unknown.
	Problem error
	// Nodes is the last count of its nodes.
	Nodes workload.NodeCount
}

// Healthy reports whether the last probe of the control plane succeeded.
func (o Observation) Healthy() bool { return o.Phase == Running && o.Problem == nil }

// Want is a request for a control plane.
type Want struct {
	// Authorities are the CA keys of the cluster.
	Authorities *controlplane.Authorities
	// Port of the API server. See Fleet.Reserve.
	Port int
	// Containers is true if the nodes run containers.
	Containers bool
	// ServiceRanges are as in controlplane.Options.
	ServiceRanges []string
}

// Options configure a fleet. StateDir and Driver are required.
type Options struct {
	// StateDir contains the directories of all control planes. It is created with mode 0700.
	StateDir string
	// Driver runs one control plane.
	Driver Driver
	// Concurrency is how many control planes start at the same time. 0 means 2. Each start uses a
	// processor for some seconds.
	Concurrency int
	// Clock is the real clock if nil.
	Clock clock.WithTicker
	Log   logr.Logger
}

// Fleet runs control planes. Their keys are namespace and name of the Cluster.
type Fleet struct {
	options Options
	starts  *semaphore.Weighted
	// ctx is the parent of the contexts of all members.
	ctx    context.Context
	cancel context.CancelFunc
	work   sync.WaitGroup

	mu        sync.Mutex
	members   map[types.NamespacedName]*member
	listeners []func(types.NamespacedName)
}

// New returns a fleet without control planes. End it with Start or Close.
func New(o Options) *Fleet {
	o.Concurrency = cmp.Or(o.Concurrency, 2)
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	ctx, cancel := context.WithCancel(context.Background())
	return &Fleet{
		options: o, ctx: ctx, cancel: cancel,
		starts:  semaphore.NewWeighted(int64(o.Concurrency)),
		members: map[types.NamespacedName]*member{},
	}
}

// Start implements manager.Runnable. It blocks until ctx ends. The processes of the control planes
// keep running for the next fleet.
func (f *Fleet) Start(ctx context.Context) error {
	<-ctx.Done()
	f.Close()
	return nil
}

// Close ends all supervision and waits for it. It stops no control plane.
func (f *Fleet) Close() {
	f.cancel()
	f.work.Wait()
}

// Listen registers a function that is called with the key of each control plane whose observation
// changed. It is called from many goroutines and must not block. Register listeners before the
// first call of Ensure.
func (f *Fleet) Listen(changed func(types.NamespacedName)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.listeners = append(f.listeners, changed)
}

func (f *Fleet) announce(key types.NamespacedName) {
	f.mu.Lock()
	listeners := f.listeners
	f.mu.Unlock()
	for _, changed := range listeners {
		changed(key)
	}
}

// Ensure requests a control plane and returns immediately. The control plane is started or adopted
// in the background, and then supervised. Repeated requests change nothing.
func (f *Fleet) Ensure(key types.NamespacedName, want Want) error {
	if err := f.claim(key, want.Authorities); err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if _, ok := f.members[key]; ok || f.ctx.Err() != nil {
		return nil
	}
	m := newMember(f, key, want)
	f.members[key] = m
	f.work.Go(func() {
		defer close(m.done)
		m.run()
	})
	return nil
}

// member returns nil for a control plane that was not requested.
func (f *Fleet) member(key types.NamespacedName) *member {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.members[key]
}

// Observe returns the last observation of a control plane.
func (f *Fleet) Observe(key types.NamespacedName) Observation {
	seen := Observation{Phase: Absent}
	if m := f.member(key); m != nil {
		seen = m.observe()
	}
	seen.Served = f.served(key)
	return seen
}

// SetNodes sets the nodes of a cluster. It has no effect before Ensure.
func (f *Fleet) SetNodes(key types.NamespacedName, pool workload.Pool) {
	if m := f.member(key); m != nil {
		m.setNodes(pool)
	}
}

// Reserve reserves a free port for a control plane, or the given port, until Purge. Repeated calls
// return the same port.
func (f *Fleet) Reserve(ctx context.Context, key types.NamespacedName, port int) (controlplane.Endpoint, error) {
	if err := f.makeDirectory(key); err != nil {
		return controlplane.Endpoint{}, err
	}
	endpoint, err := f.options.Driver.Reserve(ctx, f.planeDirectory(key), port)
	if err != nil {
		return controlplane.Endpoint{}, fmt.Errorf("reserve a port for cluster %s: %w", key, err)
	}
	return endpoint, nil
}

// Purge stops the processes of a control plane and removes everything that it left on this machine.
// It sends no request to the API server, and succeeds if there is nothing to remove.
func (f *Fleet) Purge(ctx context.Context, key types.NamespacedName) error {
	if err := f.dismiss(ctx, key); err != nil {
		return err
	}
	if err := f.options.Driver.Purge(ctx, f.planeDirectory(key)); err != nil {
		return fmt.Errorf("stop and remove the control plane of cluster %s: %w", key, err)
	}
	if err := os.RemoveAll(f.directory(key)); err != nil {
		return fmt.Errorf("remove the directory of cluster %s: %w", key, err)
	}
	return nil
}

// dismiss ends the supervision of a control plane, so that nothing restarts its processes during
// Purge.
func (f *Fleet) dismiss(ctx context.Context, key types.NamespacedName) error {
	m := f.member(key)
	if m == nil {
		return nil
	}
	m.cancel()
	select {
	case <-m.done:
	case <-ctx.Done():
		return fmt.Errorf("wait for the supervision of cluster %s to end: %w", key, ctx.Err())
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.members[key] == m {
		delete(f.members, key)
	}
	return nil
}
