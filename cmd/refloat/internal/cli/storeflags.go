package cli

import (
	"cmp"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/point"
)

// StoreFlags name the store with recovery points and reports, and its key.
type StoreFlags struct{ Address, KeyFile string }

// Add adds --store and --store-key.
func (f *StoreFlags) Add(flags *pflag.FlagSet) {
	flags.StringVar(&f.Address, "store", "", "directory or s3:// URL of the store (default: $REFLOAT_STORE, or that of the sandbox)")
	flags.StringVar(&f.KeyFile, "store-key", "",
		"file with the private age key of the store (default: $REFLOAT_STORE_KEY, or that of the sandbox)")
}

// Given returns the flags, or else the environment.
func (f *StoreFlags) Given() StoreFlags {
	return StoreFlags{cmp.Or(f.Address, os.Getenv("REFLOAT_STORE")), cmp.Or(f.KeyFile, os.Getenv("REFLOAT_STORE_KEY"))}
}

// Open returns the store for a command that needs one. It creates nothing.
func (f *StoreFlags) Open(env Env) (*point.Library, error) {
	points, err := f.Of(env)
	if points == nil && err == nil {
		return nil, UsageError("--store and --store-key are required: the store of the controller, and its key")
	}
	return points, err
}

// Of returns the store of the management cluster that a command uses; nil if it is unknown. Without flags, only
// that of a sandbox is known, because it is beside the kubeconfig.
func (f *StoreFlags) Of(env Env) (*point.Library, error) {
	given := f.Given()
	if given != (StoreFlags{}) {
		return given.Library()
	}
	kubeconfig := env.Loader().ConfigAccess().GetDefaultFilename()
	dir := filepath.Dir(kubeconfig)
	given.Address, given.KeyFile = sandbox.ControllerStore(dir)
	if _, err := os.Stat(given.KeyFile); err != nil || sandbox.Kubeconfig(dir) != kubeconfig {
		return nil, nil //nolint:nilerr // it is no sandbox
	}
	return given.Library()
}

// Library opens the store at exactly this address, with this key.
func (f StoreFlags) Library() (*point.Library, error) {
	if f.Address == "" || f.KeyFile == "" {
		return nil, UsageError("--store and --store-key require each other. " +
			"Create a key with age-keygen, and keep a copy outside of this cluster")
	}
	files, err := store.Open(f.Address)
	if err != nil {
		return nil, UsageError("--store: %w", err)
	}
	key, err := point.ReadKey(f.KeyFile)
	if err != nil {
		return nil, UsageError("--store-key %w", err)
	}
	return point.New(files.Immutable(), key), nil
}
