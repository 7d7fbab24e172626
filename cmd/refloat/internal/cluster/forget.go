package cluster

import (
	"context"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery/point"
)

// NewForgetCommand returns refloat cluster forget.
func NewForgetCommand(env cli.Env) *cobra.Command {
	var store cli.StoreFlags
	var confirmed string
	cmd := &cobra.Command{
		Use: "forget PLAN --store URL --store-key FILE", Short: "Delete what the store has of a cluster that is no longer needed",
		Long: `Delete the recovery points, snapshots, kept Secrets and CA keys of a plan's cluster from the store.
Its reports stay. This cannot be undone. Delete the plan and the ClusterRecord first.
If the plan had several clusters, each call forgets the newest of them.

To list the plans in the store: refloat cluster restore`,
		Args: cli.OneArg("the name that the plan had"),
		RunE: func(cmd *cobra.Command, args []string) error {
			points, err := store.Open(env)
			if err != nil {
				return err
			}
			return cli.Explain(forget(cmd.Context(), env, points, args[0], confirmed), "forget plan "+args[0])
		},
	}
	store.Add(cmd.Flags())
	cmd.Flags().StringVar(&confirmed, "confirm", "", "skip the prompt; must match the name of the cluster")
	return cmd
}

func forget(ctx context.Context, env cli.Env, points *point.Library, plan, confirmed string) error {
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	old, err := request.Abandoned(ctx, c, points, types.NamespacedName{Namespace: namespace, Name: plan})
	if err != nil {
		return err
	}
	if err := runcmd.ConfirmName(env, "this deletes the only way back to", namespace, old.Cluster, confirmed); err != nil {
		return err
	}
	if err := point.Forget(ctx, points, old.ID); err != nil {
		return err
	}
	return env.Result("the store has forgotten cluster %s", old.Cluster)
}
