package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet"
)

// benchRebuilds requests a rebuild of each plan at the same time, and measures the memory until all are verified.
func benchRebuilds(ctx context.Context, out io.Writer, s settings) error {
	perRun := map[string]float64{}
	err := s.withKubePrometheus(ctx, func(v version, base lightfleet.Base, n int) error {
		return onFleet(ctx, v, base, n, func(ctx context.Context, f *lightfleet.Fleet) error {
			c, err := v.startOn(ctx, f)
			if err != nil {
				return err
			}
			idle, err := c.peak()
			if err != nil {
				return err
			}
			var runs []*v1beta1.RecoveryRun
			seconds, err := cpuDuring(func() (err error) { runs, err = rebuildAll(ctx, f, n); return err }, c)
			if err != nil {
				return err
			}
			peak, err := c.peak()
			perRun[v.name] = (peak - idle) / float64(n)
			figure(out, "rebuilds."+v.name+"failed", float64(failures(runs)), "runs")
			figure(out, "rebuilds."+v.name+"cpu_per_run", seconds[0]/float64(n), "s")
			figure(out, "rebuilds."+v.name+"peak_mib", peak, "MiB")
			figure(out, "rebuilds."+v.name+"mib_per_run", perRun[v.name], "MiB")
			return err
		})
	})
	if older := perRun["older_"]; err == nil && older > 0 {
		figure(out, "rebuilds.less_memory_per_run", older/perRun[""], "x")
	}
	return err
}

func rebuildAll(ctx context.Context, f *lightfleet.Fleet, n int) ([]*v1beta1.RecoveryRun, error) {
	if err := f.CreatePlans(ctx, n, map[string]any{"every": "0s"}); err != nil {
		return nil, err
	}
	for i := range n {
		if err := f.Request(ctx, lightfleet.Name(i), "up", v1beta1.OperationRebuild); err != nil {
			return nil, err
		}
	}
	return f.AwaitRuns(ctx, n, finished)
}

// benchStarved does the same with a controller that gets a fifth of a core.
func benchStarved(ctx context.Context, out io.Writer, s settings) error {
	s.scale.older, s.olderBuild = "", ""
	return s.withKubePrometheus(ctx, func(v version, base lightfleet.Base, n int) error {
		return onFleet(ctx, v, base, n, func(ctx context.Context, f *lightfleet.Fleet) error {
			p, err := f.StartController(lightfleet.Controller{Program: v.refloat, Environment: []string{"GOMAXPROCS=1"}})
			if err != nil {
				return err
			}
			ctx, stop := context.WithCancel(ctx)
			starved := make(chan error, 1)
			go func() {
				defer stop() // after an error, the process may never continue
				starved <- starve(ctx, p)
			}()
			began := time.Now()
			runs, err := rebuildAll(ctx, f, n)
			stop()
			if err := errors.Join(err, <-starved); err != nil {
				return err
			}
			took, err := (&controller{pid: p.Pid}).cpu()
			figure(out, "starved.failed", float64(failures(runs)), "runs")
			figure(out, "starved.cores", took.Seconds()/time.Since(began).Seconds(), "cores")
			figure(out, "starved.minutes", time.Since(began).Minutes(), "min")
			return err
		})
	})
}

// starve limits a process to a fifth of a core until ctx ends. Like a CPU limit of 200m, it counts the
// CPU time that the process got, and not its wait for a core, and unused time is not saved for later.
// It does not limit the children of the process, but the figure starved.cores includes them.
// It sleeps because the length of its pauses sets the limit.
func starve(ctx context.Context, p *lightfleet.Process) error {
	const slice, slowdown = 20 * time.Millisecond, 5
	var before time.Duration
	for ctx.Err() == nil {
		began := time.Now()
		time.Sleep(slice)
		if err := p.Signal(syscall.SIGSTOP); err != nil {
			return err
		}
		used, err := (&controller{pid: p.Pid}).cpuIn(fmt.Sprintf("/proc/%d/stat", p.Pid))
		if err != nil {
			return err
		}
		time.Sleep(slowdown*(used-before) - time.Since(began))
		before = used
		if err := p.Signal(syscall.SIGCONT); err != nil {
			return err
		}
	}
	return nil
}
