package controlplane

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// Run restarts components that end, until ctx ends. Then it returns nil and leaves them running. It
// returns ErrStopped if the control plane is stopped or purged.
func (p *Plane) Run(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	for _, name := range componentsOf(p.options.Role) {
		group.Go(func() error { return p.keep(ctx, name) })
	}
	return group.Wait()
}

// keep keeps one component running.
func (p *Plane) keep(ctx context.Context, name string) error {
	log := p.options.Log.WithValues("plane", p.options.Name, "component", name)
	return KeepRunning(ctx, clock.RealClock{}, log, func() error {
		r, started, err := p.ensure(ctx, name)
		if err != nil {
			return fmt.Errorf("control plane %s: %w", p.options.Name, err)
		}
		if started {
			log.Info("Started a component", "pid", r.PID)
		}
		return ended(ctx, r)
	})
}

// The pause before a restart doubles from firstPause to longestPause. It is firstPause again after a component has run
// for longer than longestPause.
const (
	firstPause   = 250 * time.Millisecond
	longestPause = 10 * time.Second
)

// KeepRunning calls run again, after a pause, whenever it returns. It returns nil when ctx ends, and the error of run
// if that is ErrStopped.
func KeepRunning(ctx context.Context, c clock.Clock, log logr.Logger, run func() error) error {
	pause := firstPause
	for {
		began := c.Now()
		err := run()
		switch {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, ErrStopped):
			return err
		case c.Since(began) > longestPause:
			pause = firstPause
		}
		log.Info("A component ended and will be restarted", "after", pause.String(), "reason", fmt.Sprint(err))
		select {
		case <-c.After(pause):
		case <-ctx.Done():
			return nil
		}
		pause = min(2*pause, longestPause)
	}
}

// turn waits until a component can start without a delay. A controller manager that finds the API
// server not ready tries again only after a second.
func (p *Plane) turn(ctx context.Context, name string) error {
	if name != controllerManager {
		return nil
	}
	if _, err := process.Find(p.options.Dir, name); err == nil {
		return nil
	}
	defer p.prober.CloseIdleConnections()
	return wait.PollUntilContextCancel(ctx, probeInterval, true, func(ctx context.Context) (bool, error) {
		if err := checkNotStopped(p.options.Dir); errors.Is(err, ErrStopped) {
			return false, err
		}
		return p.ready(ctx, "") == nil, nil
	})
}

// Inspect returns the status of the control plane in dir from its records, without a request. It
// returns fs.ErrNotExist if there is none.
func Inspect(dir string) (Status, error) {
	s, err := readState(dir)
	if err != nil {
		return Status{}, err
	}
	status := Status{Name: s.Name, Role: s.Role, Endpoint: s.Endpoint}
	for _, name := range componentsOf(s.Role) {
		status.Components = append(status.Components, process.Inspect(dir, name))
	}
	return status, nil
}
