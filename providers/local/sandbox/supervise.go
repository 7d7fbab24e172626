package sandbox

import (
	"context"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Supervise restarts the parts of the sandbox in dir until ctx ends. Then it leaves them running.
func Supervise(ctx context.Context, dir string, log logr.Logger) error {
	dir, err := process.Canonical(dir)
	if err != nil {
		return err
	}
	p := parts{layout: layout(dir), log: log}
	if p.settings, err = ReadSettings(dir); err != nil {
		return err
	}
	if len(p.settings.Controller) == 0 { // the process that called OpenPlanes looks after its clusters
		<-ctx.Done()
		return nil
	}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		return controlplane.KeepRunning(ctx, clock.RealClock{}, log.WithValues("part", "management"), func() error {
			plane, err := controlplane.Start(ctx, p.management())
			if err != nil {
				return err
			}
			return plane.Run(ctx)
		})
	})
	all := map[string]func(context.Context) (part, error){Provider: p.provider, Controller: p.controller}
	for _, c := range p.settings.upstream() {
		all[string(c.Name)] = func(ctx context.Context) (part, error) { return p.upstream(ctx, c) }
	}
	for name, describe := range all {
		group.Go(func() error {
			return controlplane.KeepRunning(ctx, clock.RealClock{}, log.WithValues("part", name), func() error { return p.run(ctx, describe) })
		})
	}
	return group.Wait()
}

// run starts or adopts a part and returns when it has ended.
func (p parts) run(ctx context.Context, describe func(context.Context) (part, error)) error {
	part, err := describe(ctx)
	if err != nil {
		return err
	}
	r, started, err := process.Start(ctx, p.layout.dir(), part.spec, time.Now())
	if err != nil {
		return err
	}
	p.log.Info("Supervising a part", "part", r.Name, "pid", r.PID, "started", started)
	if err := r.Wait(ctx); err != nil {
		return err
	}
	return controlplane.Ended(r)
}
