package controlplane

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// brokenFile keeps supervisors from restarting the API server.
const brokenFile = "broken"

var errBroken = errors.New("'refloat sandbox break' stopped the API server")

func isBroken(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, brokenFile))
	return err == nil
}

// Break stops the API server in dir until Repair. Connections are then refused. With silent, they get
// no answer, as if the network were cut.
func Break(ctx context.Context, dir string, silent bool) error {
	lock, err := lockDir(ctx, dir)
	if err != nil {
		return err
	}
	defer lock.Release()
	r, err := process.Find(dir, apiServer)
	if err != nil {
		return err
	}
	if err := process.WriteFile(filepath.Join(dir, brokenFile), nil); err != nil {
		return err
	}
	if silent {
		return r.Freeze()
	}
	return r.Stop(ctx, 0)
}

// Repair lets the supervisor restart an API server that Break stopped.
func Repair(ctx context.Context, dir string) error {
	if !isBroken(dir) {
		return nil
	}
	if r, err := process.Find(dir, apiServer); err == nil {
		if err := r.Stop(ctx, 0); err != nil {
			return err
		}
	}
	return os.Remove(filepath.Join(dir, brokenFile))
}

// NodesKubeconfig returns the path of the kubeconfig with which the nodes in dir are managed.
func NodesKubeconfig(dir string) string { return filepath.Join(dir, "pki", kwok+".conf") }
