package controlplane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// leastFree is the minimum free disk space for a control plane. etcd allocates its log in files of
// 64 MB, one ahead, and ends when it cannot write.
const leastFree = 2 * 64 << 20

// leastFreeForNodes is higher, so that pulls and containers stop before they take the space of etcd.
const leastFreeForNodes = 2 * leastFree

// diskInterval is how often the free space is checked while nodes run. There is no event for it.
const diskInterval = 200 * time.Millisecond

// FullDiskError means that there is not enough disk space for the data of a control plane.
type FullDiskError struct {
	Dir  string
	Free uint64
	// Nodes is true if the space is needed for nodes with containers.
	Nodes bool
}

func (e *FullDiskError) Error() string {
	if e.Nodes {
		return fmt.Sprintf("the disk of %s is full: %d MB free, but nodes with containers need %d MB", e.Dir, e.Free>>20, leastFreeForNodes>>20)
	}
	return fmt.Sprintf("the disk of %s is full: %d MB free, but a control plane needs %d MB", e.Dir, e.Free>>20, leastFree>>20)
}

// CheckDisk returns a FullDiskError if the disk of dir has too little free space for a control
// plane. dir need not exist. If the free space is unknown, CheckDisk returns nil.
func CheckDisk(dir string) error { return CheckDiskFor(dir, false) }

// CheckDiskFor is CheckDisk, with the limit of nodes that run containers if nodes is true.
func CheckDiskFor(dir string, nodes bool) error {
	free, err := freeSpace(dir)
	for at := dir; errors.Is(err, fs.ErrNotExist) && at != filepath.Dir(at); {
		at = filepath.Dir(at)
		free, err = freeSpace(at)
	}
	if err == nil && (free < leastFree || nodes && free < leastFreeForNodes) {
		return &FullDiskError{Dir: dir, Free: free, Nodes: nodes}
	}
	return nil
}

// UntilDiskIsFull calls f with a context that ends when the disk of dir is too full for nodes with
// containers. If f then fails, or if the disk is full from the start, it returns a FullDiskError.
func UntilDiskIsFull(ctx context.Context, dir string, f func(context.Context) error) error {
	if err := CheckDiskFor(dir, true); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	result := make(chan error)
	go func() {
		var full error
		_ = wait.PollUntilContextCancel(ctx, diskInterval, false, func(context.Context) (bool, error) { // f has returned
			full = CheckDiskFor(dir, true)
			return full != nil, nil
		})
		cancel()
		result <- full
	}()
	err := f(ctx)
	cancel()
	if full := <-result; err != nil {
		return cmp.Or(full, CheckDiskFor(dir, true), err)
	}
	return nil
}

// Ended returns the error for a component that ended unexpectedly. It also checks for a full disk,
// because the log is on the same disk and may not contain the reason.
//
// Foreign text: the log is that of etcd or a component of Kubernetes.
func Ended(r process.Record) error {
	e := &ComponentError{Component: r.Name, LogPath: r.LogPath(), Tail: process.Tail(r.LogPath())}
	if e.Disk = CheckDisk(r.Dir); e.Disk == nil && strings.Contains(e.Tail, syscall.ENOSPC.Error()) {
		e.Disk = fmt.Errorf("the disk of %s was full", r.Dir)
	}
	return e
}
