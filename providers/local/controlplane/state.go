package controlplane

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// ErrStopped means that the control plane was stopped or purged.
var ErrStopped = errors.New("the control plane was stopped")

// state records whether the control plane in a directory should run. It is checked under the lock
// of the directory before a component starts, so that no supervisor restarts what Stop has ended.
type state struct {
	Name     string   `json:"name"`
	Role     Role     `json:"role"`
	Endpoint Endpoint `json:"endpoint"`
	// Services is the first of Options.ServiceRanges.
	Services string `json:"services,omitempty"`
	Stopped  bool   `json:"stopped,omitempty"`
}

func statePath(dir string) string { return filepath.Join(dir, "plane.json") }

// readState returns the state of the control plane in dir, or fs.ErrNotExist.
func readState(dir string) (state, error) {
	var s state
	if err := process.ReadJSON(statePath(dir), &s); err != nil {
		return state{}, fmt.Errorf("read the state of the control plane: %w", err)
	}
	return s, nil
}

// checkNotStopped returns ErrStopped if the control plane in dir was stopped or purged.
func checkNotStopped(dir string) error {
	s, err := readState(dir)
	if errors.Is(err, fs.ErrNotExist) || s.Stopped {
		return ErrStopped
	}
	return err
}

func writeState(dir string, s state) error {
	return process.WriteJSON(statePath(dir), s)
}

// overwriteState is not atomic, but uses the block that the file already has.
func overwriteState(dir string, s state) error {
	data, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	f, err := os.OpenFile(statePath(dir), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	n, err := f.Write(append(data, '\n'))
	if err == nil {
		err = f.Truncate(int64(n))
	}
	return errors.Join(err, f.Close())
}

// makeDir creates the directory of a control plane and returns its canonical path.
func makeDir(dir string) (string, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("create the directory of a control plane: %w", err)
	}
	return process.Canonical(dir)
}

// lockDir takes the lock of an existing directory.
func lockDir(ctx context.Context, dir string) (*filelock.Lock, error) {
	l, err := filelock.Acquire(ctx, filepath.Join(dir, "lock"), nil)
	if err != nil {
		return nil, fmt.Errorf("control plane in %s: %w", dir, err)
	}
	return l, nil
}

// lockNewDir creates dir and takes its lock, even if another process purges dir at the same time.
func lockNewDir(ctx context.Context, dir string) (string, *filelock.Lock, error) {
	for {
		known, err := makeDir(dir)
		if err != nil {
			return "", nil, err
		}
		l, err := lockDir(ctx, known)
		if !errors.Is(err, fs.ErrNotExist) {
			return known, l, err
		}
		if ctx.Err() != nil {
			return "", nil, context.Cause(ctx)
		}
	}
}
