package management

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/internal/atomicfile"
	"github.com/refloat-dev/refloat/internal/store"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/point"
)

// storeOptions say where the controller keeps recovery points, and for how long.
type storeOptions struct {
	cli.StoreFlags
	retention point.Retention
}

func (o *storeOptions) add(flags *pflag.FlagSet) {
	o.StoreFlags.Add(flags)
	flags.Lookup("store").Usage = "directory or s3:// URL of the store " +
		"(default: $REFLOAT_STORE, or refloat/store in $XDG_STATE_HOME or ~/.local/state)"
	flags.Lookup("store-key").Usage = "file with the private age key of the store; created for a new store " +
		"(default: $REFLOAT_STORE_KEY, or refloat/store.key there)"
	flags.IntVar(&o.retention.Count, "keep-points", 30, "how many recovery points of each plan stay, whatever their age")
	cli.DurationVar(flags, &o.retention.Age, "keep-points-for", 30*24*time.Hour, "how long each recovery point stays")
}

// open returns the store of a controller, and creates the directory and the key of a new one. By default, both are in
// the directory of the sandbox, or in the user's state directory if sandboxDir is empty.
func (o *storeOptions) open(ctx context.Context, log logr.Logger, sandboxDir string) (*point.Library, error) {
	if o.retention.Count < 1 {
		return nil, cli.UsageError("--keep-points must be at least 1")
	}
	given, dir := o.Given(), sandboxDir
	if dir == "" && (given.Address == "" || given.KeyFile == "") {
		inState, err := sandbox.DefaultDir()
		if err != nil {
			return nil, cli.UsageError("--store and --store-key are required, because HOME and XDG_STATE_HOME are not set")
		}
		dir = filepath.Dir(inState)
	}
	address, keyFile := sandbox.ControllerStore(dir)
	given = cli.StoreFlags{Address: cmp.Or(given.Address, address), KeyFile: cmp.Or(given.KeyFile, keyFile)}
	files, err := store.Open(given.Address)
	if err != nil {
		return nil, cli.UsageError("--store: %w", err)
	}
	// A volume that does not answer must not delay the start.
	soon, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if err := files.Create(soon); err != nil { // failovers from a dead cluster work without the store
		log.Error(err, "cannot create the store")
	}
	// The flag may contain the key itself, which must become neither a file name nor a message.
	if _, err := os.Stat(given.KeyFile); errors.Is(err, fs.ErrNotExist) && !strings.Contains(given.KeyFile, "AGE-SECRET-KEY-") {
		if err := createKey(ctx, files, given.KeyFile); err != nil {
			return nil, err
		}
		log.Info("created the key of the store; keep a copy in another place, because recovery points cannot be read without it",
			"file", given.KeyFile)
	}
	return given.Library()
}

// createKey refuses a store that has points. A second key would hide that they cannot be used.
func createKey(ctx context.Context, files *store.Store, keyFile string) error {
	switch used, err := point.InUse(ctx, files.Immutable()); {
	case err != nil:
		return fmt.Errorf("check that the store is new before its key is created: %w", err)
	case used:
		return cli.UsageError(
			"the key is lost: %s has recovery points, but %s does not exist. Restore your copy of the key, or use an empty store",
			files.Address(""), keyFile)
	}
	content, err := point.NewKeyFile()
	if err == nil {
		err = writeOnce(keyFile, content)
	}
	if err != nil {
		return fmt.Errorf("create the key of the store: %w", err)
	}
	return nil
}

// writeOnce writes a private file completely or not at all. If another process is faster, its file stays.
func writeOnce(file string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(file, content, func(from, to string) error {
		if err := os.Link(from, to); err == nil || errors.Is(err, fs.ErrExist) {
			return nil
		}
		return os.Rename(from, to) // some network file systems have no links
	})
}

// storeKeyCommand copies the key out of the pod. Its image has neither cat nor the tar that kubectl cp needs.
const storeKeyCommand = "kubectl exec -n " + deploy.Namespace + " deployment/" + deploy.Controller +
	" -- refloat management store-key >store.key"

func newStoreKeyCommand(env cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "store-key", Short: "Print the key of the store, in the pod of the controller",
		Long: "Print the private key in the file $REFLOAT_STORE_KEY. Recovery points cannot be read without it,\n" +
			"so keep a copy outside of the management cluster.",
		Args: cli.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			content, err := os.ReadFile(os.Getenv("REFLOAT_STORE_KEY"))
			if err != nil {
				return cli.UsageError("$REFLOAT_STORE_KEY does not name a file that can be read. Run this in the pod of the controller: %s",
					storeKeyCommand)
			}
			_, err = env.Out.Write(content)
			return err
		},
	}
}
