package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/point"
)

// storeOptions say where the controller keeps recovery points.
type storeOptions struct {
	address, keyFile string
	retention        point.Retention
}

func (o *storeOptions) add(flags *pflag.FlagSet) {
	flags.StringVar(&o.address, "store", "", "directory, s3:// or oci:// URL for recovery points (default: none, or a directory of the sandbox)")
	flags.StringVar(&o.keyFile, "store-key", "", "file with the private age key that encrypts and signs recovery points")
	flags.IntVar(&o.retention.Count, "keep-points", 30, "how many recovery points of each plan stay, whatever their age")
	durationVar(flags, &o.retention.Age, "keep-points-for", 30*24*time.Hour, "how long each recovery point stays")
}

// open returns nil if the controller has no store. A sandbox has its own, unless sandboxDir is empty.
func (o *storeOptions) open(sandboxDir string) (*point.Library, error) {
	address, keyFile := o.address, o.keyFile
	if sandboxDir != "" && address+keyFile == "" {
		address, keyFile = sandbox.ControllerStore(sandboxDir)
		if err := createKey(keyFile); err != nil {
			return nil, fmt.Errorf("create the key for recovery points: %w", err)
		}
	}
	switch {
	case address+keyFile == "":
		return nil, nil
	case address == "" || keyFile == "":
		return nil, usageError("--store and --store-key require each other. Create a key with age-keygen, and keep a copy outside of this cluster")
	case o.retention.Count < 1:
		return nil, usageError("--keep-points must be at least 1")
	}
	files, err := store.Open(address)
	if err != nil {
		return nil, usageError("--store: %w", err)
	}
	content, err := os.ReadFile(keyFile)
	if err != nil { // the flag may contain the key itself
		return nil, usageError("--store-key must name a file that can be read: %w", cmp.Or(errors.Unwrap(err), fs.ErrInvalid))
	}
	key, err := point.ParseKey(content)
	if err != nil {
		return nil, usageError("--store-key %s: %w", keyFile, err)
	}
	return point.New(files, key), nil
}

// createKey writes a new key completely or not at all, unless the file exists.
func createKey(file string) error {
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	content, err := point.NewKeyFile()
	if err != nil {
		return err
	}
	next := file + ".next"
	if err := os.WriteFile(next, content, 0o600); err != nil {
		return err
	}
	return os.Rename(next, file)
}
