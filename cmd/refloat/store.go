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

// storeFlags name the store with recovery points and reports, and its key.
type storeFlags struct{ address, keyFile string }

func (f *storeFlags) add(flags *pflag.FlagSet) {
	flags.StringVar(&f.address, "store", "", "directory, s3:// or oci:// URL of the store (default: $REFLOAT_STORE, or that of the sandbox)")
	flags.StringVar(&f.keyFile, "store-key", "", "file with the private age key of the store (default: $REFLOAT_STORE_KEY, or that of the sandbox)")
}

// given returns the flags, or else the environment.
func (f *storeFlags) given() storeFlags {
	return storeFlags{cmp.Or(f.address, os.Getenv("REFLOAT_STORE")), cmp.Or(f.keyFile, os.Getenv("REFLOAT_STORE_KEY"))}
}

// open returns the store for a command. It creates nothing.
func (f *storeFlags) open() (*point.Library, error) {
	given := f.given()
	if given == (storeFlags{}) {
		dir, err := sandbox.DefaultDir()
		if given.address, given.keyFile = sandbox.ControllerStore(dir); err == nil {
			_, err = os.Stat(given.keyFile)
		}
		if err != nil {
			return nil, usageError("--store and --store-key are required: the store of the controller, and its key")
		}
	}
	return given.library()
}

func (f storeFlags) library() (*point.Library, error) {
	if f.address == "" || f.keyFile == "" {
		return nil, usageError("--store and --store-key require each other. Create a key with age-keygen, and keep a copy outside of this cluster")
	}
	files, err := store.Open(f.address)
	if err != nil {
		return nil, usageError("--store: %w", err)
	}
	content, err := os.ReadFile(f.keyFile)
	if err != nil { // the flag may contain the key itself
		return nil, usageError("--store-key must name a file that can be read: %w", cmp.Or(errors.Unwrap(err), fs.ErrInvalid))
	}
	key, err := point.ParseKey(content)
	if err != nil {
		return nil, usageError("--store-key %s: %w", f.keyFile, err)
	}
	return point.New(files, key), nil
}

// storeOptions say where the controller keeps recovery points, and for how long.
type storeOptions struct {
	storeFlags
	retention point.Retention
}

func (o *storeOptions) add(flags *pflag.FlagSet) {
	o.storeFlags.add(flags)
	flags.IntVar(&o.retention.Count, "keep-points", 30, "how many recovery points of each plan stay, whatever their age")
	durationVar(flags, &o.retention.Age, "keep-points-for", 30*24*time.Hour, "how long each recovery point stays")
}

// open returns nil if the controller has no store. A sandbox has its own, unless sandboxDir is empty.
func (o *storeOptions) open(sandboxDir string) (*point.Library, error) {
	given := o.given()
	if sandboxDir != "" && given == (storeFlags{}) {
		given.address, given.keyFile = sandbox.ControllerStore(sandboxDir)
		if err := createKey(given.keyFile); err != nil {
			return nil, fmt.Errorf("create the key for recovery points: %w", err)
		}
	}
	switch {
	case given == (storeFlags{}):
		return nil, nil
	case o.retention.Count < 1:
		return nil, usageError("--keep-points must be at least 1")
	}
	return given.library()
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
