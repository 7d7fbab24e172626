package sandbox

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Down stops every process of the sandbox in dir: first the supervisor, so that nothing is
// restarted, then the controllers, then all control planes. With purge, it also removes every file.
// It can be repeated after an error, and succeeds if nothing runs.
func Down(ctx context.Context, dir string, purge bool) error {
	dir, err := process.Canonical(dir)
	if err != nil {
		return err
	}
	l := layout(dir)
	ours, err := l.marked()
	if err != nil {
		return err
	}
	if !ours {
		// A user may have removed the files of a running sandbox.
		if err := process.StopBelow(ctx, dir); err != nil {
			return err
		}
		if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return fmt.Errorf("%w in %s; nothing was removed", ErrNone, dir)
	}
	lock, err := filelock.Acquire(ctx, l.lock(), nil)
	if err != nil {
		return fmt.Errorf("stop the sandbox: %w", err)
	}
	defer lock.Release()
	if err := process.StopAll(ctx, dir, stopGrace, []string{Supervisor}, []string{Controller, Provider}); err != nil {
		return fmt.Errorf("stop the sandbox: %w", err)
	}
	if err := l.endPlanes(ctx, purge); err != nil {
		return err
	}
	if !purge {
		return nil
	}
	// Stop processes whose directories no longer exist, too.
	if err := process.StopBelow(ctx, dir); err != nil {
		return fmt.Errorf("stop the sandbox: %w", err)
	}
	for _, reserved := range l.reservations() {
		if err := controlplane.ReleasePort(ctx, reserved); err != nil {
			return err
		}
	}
	if err := os.RemoveAll(dir); err != nil {
		return fmt.Errorf("remove the sandbox: %w", err)
	}
	return nil
}

// endPlanes stops or purges the clusters, and then the control plane of the management cluster.
func (l layout) endPlanes(ctx context.Context, purge bool) error {
	end := controlplane.Stop
	if purge {
		end = controlplane.Purge
	}
	planes, err := l.clusterPlanes()
	if err != nil {
		return err
	}
	group, groupCtx := errgroup.WithContext(ctx)
	for _, plane := range planes {
		group.Go(func() error { return end(groupCtx, plane) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return end(ctx, l.management())
}

// reservations returns the directories that can have a port, besides those of control planes.
func (l layout) reservations() []string {
	dirs := []string{l.controller(), l.provider()}
	for _, c := range everyUpstream {
		dirs = append(dirs, l.upstream(c, "health"), l.upstream(c, "webhooks"))
	}
	return dirs
}
