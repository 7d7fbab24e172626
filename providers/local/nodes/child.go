package nodes

import (
	"context"
	"encoding/json"
	"os"
	"os/signal"
	"syscall"

	"github.com/refloat-dev/refloat/internal/jsonlog"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Names under which a program starts itself again: for the nodes of a cluster, and as the first process
// of each node.
const clusterName, initName = "refloat-nodes", "refloat-node-init"

// options are the argument of the process for a cluster.
type options struct {
	Settings
	Programs map[assets.Name]string `json:"programs"`
}

// Process returns the value for controlplane.Options.Nodes. programs are those of assets.Binaries.Node.
// The process is this program again, which must call Child first.
func Process(s Settings, programs map[assets.Name]string) (process.Spec, error) {
	self, err := os.Executable()
	if err != nil {
		return process.Spec{}, err
	}
	argument, err := json.Marshal(options{s, programs})
	return process.Spec{Path: self, Args: []string{clusterName, string(argument)}, Env: os.Environ()}, err
}

// Child returns the work of this process if its arguments show that this package started it, or nil.
// Afterwards the process must print the error and exit.
func Child(args []string) func() error {
	switch {
	case len(args) == 1 && args[0] == initName:
		return func() error { return initNode(os.Stdin) }
	case len(args) != 2 || args[0] != clusterName:
		return nil
	}
	return func() error {
		var o options
		if err := json.Unmarshal([]byte(args[1]), &o); err != nil {
			return err
		}
		log, err := jsonlog.Setup(false)
		if err != nil {
			return err
		}
		ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
		defer stop()
		return runCluster(ctx, o, log)
	}
}
