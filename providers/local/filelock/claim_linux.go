package filelock

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

const claimFile = "in-use"

// Claim marks a new private directory as in use, until the lock is released or the process ends.
func Claim(dir string) (*Lock, error) {
	// The file gets its name once it is locked, so that Abandoned cannot take it first.
	path := filepath.Join(dir, claimFile)
	l, err := Try(path + ".new")
	if err != nil {
		return nil, err
	}
	if err := os.Rename(path+".new", path); err != nil {
		return nil, errors.Join(err, l.Release())
	}
	return l, nil
}

// Inherit waits until the claim on dir has ended, and takes it over. It refuses a directory that was
// never claimed, because callers delete what they inherit.
func Inherit(ctx context.Context, dir string) (*Lock, error) {
	path := filepath.Join(dir, claimFile)
	if _, err := os.Lstat(path); err != nil {
		return nil, fmt.Errorf("%s is not a temporary directory of Refloat: %w", dir, err)
	}
	return Acquire(ctx, path, nil)
}

// Abandoned takes over a claim that has ended; nil if there is none. It accepts only private
// directories of this user, because others can put anything into a shared one such as /tmp.
func Abandoned(dir string) *Lock {
	var info unix.Stat_t
	path := filepath.Join(dir, claimFile)
	if unix.Lstat(dir, &info) != nil || info.Mode&(unix.S_IFMT|0o077) != unix.S_IFDIR || int(info.Uid) != os.Getuid() ||
		unix.Lstat(path, &info) != nil {
		return nil
	}
	l, _ := Try(path) // nil if it is in use
	return l
}
