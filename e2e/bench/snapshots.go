package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
)

const (
	snapshotObjects = 10000
	year            = 365
)

// snapshots stores the snapshots of one plan in a directory.
type snapshots struct {
	keeper point.Keeper
	dir    string
	taken  int
}

// benchSnapshots measures what a snapshot adds to the check for losses, and how the store grows with each night.
func benchSnapshots(ctx context.Context, out io.Writer, s settings) (err error) {
	f, err := startFleet(ctx, version{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	for _, measure := range []func(*snapshots, context.Context, io.Writer, settings) error{(*snapshots).time, (*snapshots).growth} {
		dir, err := os.MkdirTemp("", "refloat-bench-")
		if err != nil {
			return err
		}
		library, err := newLibrary(dir)
		if err == nil {
			err = measure(&snapshots{keeper: point.Keeper{Access: access.ForUser(f.Client, ""), Points: library}, dir: dir}, ctx, out, s)
		}
		if err = errors.Join(err, os.RemoveAll(dir)); err != nil {
			return fmt.Errorf("snapshots: %w", err)
		}
	}
	return nil
}

func (b *snapshots) time(ctx context.Context, out io.Writer, s settings) error {
	objects := testenv.Mixed(snapshotObjects, "snapshot")
	return onNewCluster(ctx, objects, func(o loss.Options) error {
		var alone, saved []float64
		// Two checks of one cluster differ by more than a snapshot adds, so the median needs more rounds than other figures.
		for range 5 * max(s.rounds, 1) {
			began := time.Now()
			if _, err := loss.Inspect(ctx, objects, o); err != nil {
				return err
			}
			between := time.Now()
			if err := b.take(ctx, objects, o); err != nil {
				return err
			}
			alone, saved = append(alone, between.Sub(began).Seconds()), append(saved, time.Since(between).Seconds())
		}
		figure(out, "snapshots.10k_loss_seconds", median(alone), "s")
		figure(out, "snapshots.10k_with_snapshot_to_loss", median(saved)/median(alone), "x")
		return nil
	})
}

func (b *snapshots) growth(ctx context.Context, out io.Writer, s settings) error {
	if s.cases == "" {
		fmt.Fprintln(os.Stderr, "the size of snapshots needs kube-prometheus: make bench CASES=DIR")
		return nil
	}
	rendered, err := render.Render(ctx, &git.Snapshot{FS: os.DirFS(filepath.Join(s.cases, "kube-prometheus"))}, nil, render.Options{})
	if err != nil {
		return err
	}
	var sizes []float64
	for range max(s.snapshotNights, 2) {
		if err := onNewCluster(ctx, rendered.Objects, func(o loss.Options) error { return b.take(ctx, rendered.Objects, o) }); err != nil {
			return err
		}
		size, err := bytesIn(b.dir)
		if err != nil {
			return err
		}
		sizes = append(sizes, size)
	}
	first := sizes[0]
	night := (sizes[len(sizes)-1] - first) / float64(len(sizes)-1)
	figure(out, "snapshots.first", first/1024, "KiB")
	figure(out, "snapshots.each_night", night/1024, "KiB")
	if len(sizes) >= year {
		figure(out, "snapshots.365_to_first", sizes[year-1]/first, "x")
	} else {
		figure(out, "snapshots.365_to_first_extrapolated", (first+(year-1)*night)/first, "x")
	}
	return nil
}

// take does what a run does before a deletion.
func (b *snapshots) take(ctx context.Context, objects []manifests.Object, o loss.Options) error {
	o.Save = true
	preview, err := loss.Inspect(ctx, objects, o)
	if err != nil {
		return err
	}
	b.taken++
	preview.At = time.Now().Truncate(time.Second)
	_, err = b.keeper.AddSnapshot(ctx, recovery.PlanScope(scheduleload.Plan("monitoring")), fmt.Sprint("night-", b.taken), preview)
	return err
}

// onNewCluster applies objects to a new control plane, which has its own certificates, as after a night.
func onNewCluster(ctx context.Context, objects []manifests.Object, do func(loss.Options) error) (err error) {
	p, err := testenv.Start(ctx, testenv.Options{Nodes: 1})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.Stop(context.WithoutCancel(ctx))) }()
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		return err
	}
	if _, err := apply.Run(ctx, g, apply.Options{Config: p.Config, Simulated: true}); err != nil {
		return err
	}
	return do(loss.Options{Config: p.Config, Simulated: true, Rules: loss.Rules{DisposableObjects: true}})
}
