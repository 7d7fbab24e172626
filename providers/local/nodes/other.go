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
func Check() error { return errNotLinux }

func runCluster(context.Context, options, logr.Logger) error { return errNotLinux }

func initNode(io.Reader) error { return errNotLinux }
