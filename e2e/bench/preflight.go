package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
)

// benchPreflight measures the CPU time of morning rebuilds of kube-prometheus, until they create their Cluster. One
// controller takes turns: with the commit that the evaluation of the plan has rendered, and with a new commit. That
// changes no manifest, so all other caches serve both. No registry is asked for images.
func benchPreflight(ctx context.Context, out io.Writer, s settings) (err error) {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the figures of the preflight need kube-prometheus: make bench CASES=DIR")
		return nil
	}
	f, err := startFleet(ctx, version{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	repository := filepath.Join(f.work, "repository")
	if err := errors.Join(
		os.CopyFS(filepath.Join(repository, "state"), os.DirFS(filepath.Join(s.cases, "kube-prometheus"))),
		writeRepository(ctx, repository, nil),
	); err != nil {
		return err
	}
	refloat, err := built()
	if err != nil {
		return err
	}
	c, err := f.run(ctx, version{refloat: refloat})
	if err != nil {
		return err
	}
	defer func() { _, stopErr := c.stop(); err = errors.Join(err, stopErr) }()
	var seconds [2][]float64
	for n := range 2 * s.rounds {
		if err := errors.Join(writeTree(repository, map[string]string{"README": fmt.Sprint("day ", n)}), commitAll(ctx, repository)); err != nil {
			return err
		}
		took, err := f.morning(ctx, c, fmt.Sprint("monitoring-", n), repository, n%2 == 0)
		if err != nil {
			return err
		}
		seconds[n%2] = append(seconds[n%2], took)
	}
	unchanged, changed := slices.Sorted(slices.Values(seconds[0]))[s.rounds/2], slices.Sorted(slices.Values(seconds[1]))[s.rounds/2]
	figure(out, "preflight.unchanged_cpu_seconds", unchanged, "s")
	figure(out, "preflight.changed_cpu_seconds", changed, "s")
	figure(out, "preflight.changed_to_unchanged", changed/unchanged, "x")
	return nil
}

// morning creates a plan, and returns the CPU seconds of its rebuild.
func (f *fleet) morning(ctx context.Context, c *controller, name, repository string, evaluated bool) (float64, error) {
	plan := scheduleload.Plan(name)
	plan.Spec.Source.URL, plan.Spec.Cluster.Path, plan.Spec.Check.Images = "file://"+repository, "cluster", v1beta1.ImagesSkip
	if !evaluated {
		plan.Spec.Check.Every = &v1beta1.Duration{}
	}
	if err := f.Client.Create(ctx, plan); err != nil {
		return 0, err
	}
	const look, timeout = time.Second, 10 * time.Minute
	err := wait.PollUntilContextTimeout(ctx, look, timeout, true, func(ctx context.Context) (bool, error) {
		err := f.Client.Get(ctx, client.ObjectKeyFromObject(plan), plan)
		return !evaluated || plan.Status.Check != nil, err
	})
	if err = errors.Join(err, c.quiet(ctx)); err != nil {
		return 0, fmt.Errorf("wait for the evaluation of plan %s: %w", name, err)
	}
	before, err := c.cpu()
	run := requested(name, v1beta1.OperationRebuild)
	if err = errors.Join(err, f.Client.Create(ctx, run)); err != nil {
		return 0, err
	}
	if err := f.await(ctx, startLimit, clusterMade, run); err != nil {
		return 0, err
	}
	after, err := c.cpu()
	return (after - before).Seconds(), err
}
