package sandbox

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

func newSandboxBreak(env cli.Env) *cobra.Command {
	var dir sandboxDir
	var fault sandbox.Fault
	var undo, management bool
	cmd := &cobra.Command{
		Use:   "break CLUSTER|--management",
		Short: "Break a cluster of the sandbox, to see a failover or a restore",
		Long: `Break a cluster of the sandbox until it is rebuilt, or until --undo.

  --fault api-server   stop the API server
  --fault network      let all requests to the API server time out
  --fault node         lose one more node

--management deletes the management cluster with all its data, which cannot be undone. The other
clusters keep running. Use it to try 'refloat management restore'.`,
		Args: func(cmd *cobra.Command, args []string) error {
			if !management {
				return cli.OneArg("the name of a cluster. List clusters: refloat sandbox status")(cmd, args)
			}
			if len(args) > 0 || undo || cmd.Flags().Changed("fault") {
				return cli.UsageError("--management cannot be combined with a cluster, --fault or --undo")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if !slices.Contains([]sandbox.Fault{sandbox.APIServerFault, sandbox.NetworkFault, sandbox.NodeFault}, fault) {
				return cli.UsageError("unknown fault %q; use api-server, network or node", fault)
			}
			path, err := cmp.Or(dir, sandboxDir(sandbox.Of(os.Getenv("KUBECONFIG")))).resolve()
			if err != nil {
				return err
			}
			if management {
				return loseManagement(cmd.Context(), env, path)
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
			env.Say("cluster %s: %s", args[0], effect)
			return nil
		},
	}
	flags := cmd.Flags()
	dir.addFlag(flags)
	flags.StringVar((*string)(&fault), "fault", string(sandbox.APIServerFault), "api-server, network or node")
	flags.BoolVar(&undo, "undo", false, "end all faults of the cluster")
	flags.BoolVar(&management, "management", false, "delete the management cluster, and keep the other clusters running")
	return cmd
}

func loseManagement(ctx context.Context, env cli.Env, dir string) error {
	if err := sandbox.LoseManagement(ctx, dir); err != nil {
		return fmt.Errorf("delete the management cluster: %w", err)
	}
	env.Say("the management cluster in %s is deleted; its clusters keep running. To start an empty one: refloat sandbox up", dir)
	return nil
}
