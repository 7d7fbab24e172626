package fleet

import (
	"context"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

const (
	// startTimeout is the time limit of one start.
	startTimeout = 2 * time.Minute
	// probeInterval is the time between two probes of a running control plane, and probeTimeout the time limit of one.
	probeInterval = 2 * time.Second
	probeTimeout  = 5 * time.Second
	// The pause after a failed start doubles from firstPause to longestPause.
	firstPause   = time.Second
	longestPause = 30 * time.Second
)

// member is one control plane of the fleet, with the goroutine that starts and supervises it.
type member struct {
	fleet  *Fleet
	key    types.NamespacedName
	want   Want
	ctx    context.Context
	cancel context.CancelFunc
	done   chan struct{}

	mu      sync.Mutex
	seen    Observation
	pool    *workload.Pool
	helpers Helpers
}

func newMember(f *Fleet, key types.NamespacedName, want Want) *member {
	ctx, cancel := context.WithCancel(f.ctx)
	return &member{
		fleet: f, key: key, want: want, ctx: ctx, cancel: cancel,
		done: make(chan struct{}), seen: Observation{Phase: Starting},
	}
}

// run starts the control plane, with retries, and supervises it.
func (m *member) run() {
	defer m.cancel()
	pause := firstPause
	for {
		err := m.startAndServe()
		if m.ctx.Err() != nil {
			return
		}
		m.set(StartFailed, err)
		select {
		case <-m.ctx.Done():
			return
		case <-m.fleet.options.Clock.After(pause):
		}
		pause = min(2*pause, longestPause)
		m.set(Starting, err)
	}
}

func (m *member) startAndServe() error {
	plane, err := m.start()
	if err != nil {
		return err
	}
	helpers, err := m.fleet.options.Driver.Helpers(workload.Options{
		Config: plane.AdminConfig(), NodesChanged: m.changed, Log: m.fleet.options.Log.WithValues("cluster", m.key.Name),
		Containers: m.want.Containers, Volumes: controlplane.VolumesDir(m.fleet.planeDirectory(m.key)),
	})
	if err != nil {
		return err
	}
	if err := m.prepare(helpers); err != nil {
		return err
	}
	if err := m.fleet.rememberServed(m.key); err != nil {
		return err
	}
	m.attach(helpers)
	m.set(Running, nil)
	return m.serve(plane, helpers)
}

// start waits for its turn and starts the control plane within the time limit.
func (m *member) start() (Plane, error) {
	if err := m.fleet.starts.Acquire(m.ctx, 1); err != nil {
		return nil, fmt.Errorf("wait for other control planes to start: %w", err)
	}
	defer m.fleet.starts.Release(1)
	ctx, cancel := context.WithTimeout(m.ctx, startTimeout)
	defer cancel()
	if err := m.fleet.checkData(m.key); err != nil {
		return nil, err
	}
	dir := m.fleet.planeDirectory(m.key)
	if _, err := m.fleet.options.Driver.Reserve(ctx, dir, m.want.Port); err != nil {
		return nil, fmt.Errorf("reserve port %d: %w", m.want.Port, err)
	}
	plane, err := m.fleet.options.Driver.Start(ctx, dir, m.key.Name, m.want)
	if err != nil {
		return nil, fmt.Errorf("start the control plane: %w", err)
	}
	return plane, nil
}

func (m *member) prepare(helpers Helpers) error {
	ctx, cancel := context.WithTimeout(m.ctx, startTimeout)
	defer cancel()
	if err := helpers.Prepare(ctx); err != nil {
		return fmt.Errorf("prepare the cluster: %w", err)
	}
	return nil
}

// serve supervises and probes the control plane and runs its helpers until the member ends.
func (m *member) serve(plane Plane, helpers Helpers) error {
	group, ctx := errgroup.WithContext(m.ctx)
	group.Go(func() error { return plane.Run(ctx) })
	group.Go(func() error { return m.probe(ctx, plane) })
	group.Go(func() error { return m.help(ctx, helpers) })
	return group.Wait()
}

// completing is how long a control plane can take to start all of its processes after the API
// server answers.
const completing = 20 * time.Second

// probe probes a running control plane at intervals. Problems of a new control plane are ignored
// until it is complete.
func (m *member) probe(ctx context.Context, plane Plane) error {
	began, complete := m.fleet.options.Clock.Now(), false
	ticker := m.fleet.options.Clock.NewTicker(probeInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C():
		}
		once, cancel := context.WithTimeout(ctx, probeTimeout)
		problem := plane.Healthy(once)
		cancel()
		complete = complete || problem == nil || m.fleet.options.Clock.Since(began) > completing
		if ctx.Err() == nil && complete {
			m.set(Running, problem)
		}
	}
}

// help runs the helpers. They end if the API server was unreachable for too long, and are then
// started again.
func (m *member) help(ctx context.Context, helpers Helpers) error {
	log := m.fleet.options.Log.WithValues("cluster", m.key.String(), "component", "helpers")
	return controlplane.KeepRunning(ctx, m.fleet.options.Clock, log, func() error { return helpers.Run(ctx) })
}

func (m *member) set(phase Phase, problem error) {
	m.mu.Lock()
	changed := m.seen.Phase != phase || fmt.Sprint(m.seen.Problem) != fmt.Sprint(problem)
	m.seen.Phase, m.seen.Problem = phase, problem
	m.mu.Unlock()
	if changed {
		m.changed()
	}
}

func (m *member) changed() { m.fleet.announce(m.key) }

func (m *member) attach(helpers Helpers) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.helpers = helpers
	if m.pool != nil {
		helpers.SetNodes(*m.pool)
	}
}

func (m *member) setNodes(pool workload.Pool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.pool = &pool
	if m.helpers != nil {
		m.helpers.SetNodes(pool)
	}
}

func (m *member) observe() Observation {
	m.mu.Lock()
	defer m.mu.Unlock()
	seen := m.seen
	if m.helpers != nil {
		seen.Nodes = m.helpers.Nodes()
	}
	return seen
}
