package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

func newSandboxBreak(t terminal) *cobra.Command {
	var dir sandboxDir
	var fault sandbox.Fault
	var undo bool
	cmd := &cobra.Command{
		Use:   "break CLUSTER",
		Short: "Break a cluster of the sandbox, to see a failover",
		Long: `Break a cluster of the sandbox until it is rebuilt, or until --undo.

  --fault api-server   stop the API server
  --fault network      let all requests to the API server time out
  --fault node         lose one more node`,
		Args: oneArg("the name of a cluster. List clusters: refloat sandbox status"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if !slices.Contains([]sandbox.Fault{sandbox.APIServerFault, sandbox.NetworkFault, sandbox.NodeFault}, fault) {
				return usageError("unknown fault %q; use api-server, network or node", fault)
			}
			path, err := cmp.Or(dir, sandboxDir(sandbox.Of(os.Getenv("KUBECONFIG")))).resolve()
			if err != nil {
				return err
			}
			effect := "all faults have ended"
			if undo {
				err = sandbox.Repair(cmd.Context(), path, args[0])
			} else {
				effect, err = sandbox.Break(cmd.Context(), path, args[0], fault)
				effect += ". To end this, repeat the command with --undo"
			}
			if err != nil {
				return fmt.Errorf("cluster %s: %w", args[0], err)
			}
			say(t.Err, "cluster %s: %s", args[0], effect)
			return nil
		},
	}
	dir.addFlag(cmd.Flags())
	cmd.Flags().StringVar((*string)(&fault), "fault", string(sandbox.APIServerFault), "api-server, network or node")
	cmd.Flags().BoolVar(&undo, "undo", false, "end all faults of the cluster")
	return cmd
}
