package sandbox

import (
	"context"
	"os"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// LoseManagement kills the management cluster of the sandbox in dir with the controllers of Cluster
// API and Refloat, and removes its data and CA. Up then starts an empty one. The workload clusters
// keep running, and so does the provider, because it serves their addresses. LoseManagement can be
// repeated after an error.
func LoseManagement(ctx context.Context, dir string) error {
	dir, err := process.Canonical(dir)
	if err != nil {
		return err
	}
	l := layout(dir)
	s, err := ReadSettings(dir)
	if err != nil {
		return err
	}
	lock, err := filelock.Acquire(ctx, l.lock(), nil)
	if err != nil {
		return err
	}
	defer lock.Release()
	names := []string{Supervisor, Controller} // the supervisor first, so that it restarts nothing
	for _, c := range s.upstream() {
		names = append(names, string(c.Name))
	}
	for _, name := range names {
		if err := l.stop(ctx, name, 0); err != nil {
			return err
		}
	}
	if err := controlplane.Purge(ctx, l.management()); err != nil {
		return err
	}
	return os.RemoveAll(ControllerCache(dir))
}
