//go:build !linux

package filelock

import (
	"context"
	"errors"
)

// Lock is a lock that is held.
type Lock struct{}

// Try returns an error, because this platform is not supported.
func Try(string) (*Lock, error) { return nil, errors.ErrUnsupported }

// Acquire returns an error, because this platform is not supported.
func Acquire(context.Context, string, func()) (*Lock, error) { return nil, errors.ErrUnsupported }

// Claim returns a lock that does nothing.
func Claim(string) (*Lock, error) { return &Lock{}, nil }

// Inherit returns an error, because this platform is not supported.
func Inherit(context.Context, string) (*Lock, error) { return nil, errors.ErrUnsupported }

// Abandoned returns nil, because this platform is not supported.
func Abandoned(string) *Lock { return nil }

// Release does nothing.
func (l *Lock) Release() error { return nil }
