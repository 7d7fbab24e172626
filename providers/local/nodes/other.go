//go:build !linux

package nodes

import (
	"context"
	"errors"
	"io"

	"github.com/go-logr/logr"
)

var errNotLinux = errors.New("nodes with containers need Linux")

// Check returns an error, because nodes need Linux.
func Check(string) error { return errNotLinux }

// Run returns an error, because nodes need Linux.
func Run(context.Context, Options, logr.Logger) error { return errNotLinux }

// Init returns an error, because nodes need Linux.
func Init(io.Reader) error { return errNotLinux }
