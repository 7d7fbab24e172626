//go:build !linux

package process

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"
)

var errPlatform = fmt.Errorf("local control planes run on Linux only, not on %s: %w", runtime.GOOS, errors.ErrUnsupported)

// Start returns an error, because this platform is not supported.
func Start(context.Context, string, Spec, time.Time) (Record, bool, error) {
	return Record{}, false, errPlatform
}

// StopAll returns an error, because this platform is not supported.
func StopAll(context.Context, string, time.Duration, ...[]string) error { return errPlatform }

// StopBelow returns an error, because this platform is not supported.
func StopBelow(context.Context, string) error { return errPlatform }

// Running returns an error, because this platform is not supported.
func Running(string) ([]Record, error) { return nil, errPlatform }

// Alive returns false, because this platform is not supported.
func (r Record) Alive() bool { return false }

// Wait returns an error, because this platform is not supported.
func (r Record) Wait(context.Context) error { return errPlatform }

// Stop returns an error, because this platform is not supported.
func (r Record) Stop(context.Context, time.Duration) error { return errPlatform }

// Freeze needs Linux.
func (r Record) Freeze() error { return errPlatform }
