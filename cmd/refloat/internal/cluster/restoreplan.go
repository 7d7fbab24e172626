package cluster

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/point"
)

// NewRestorePlanCommand returns refloat cluster restore.
func NewRestorePlanCommand(env cli.Env) *cobra.Command {
	store, choice := &cli.StoreFlags{}, &runcmd.PointFlags{}
	cmd := &cobra.Command{
		Use: "restore [PLAN] --store URL --store-key FILE", Short: "Get a plan and its Secrets back from the store",
		Long: `Create a plan and the Secrets that it names from its newest recovery point. Without PLAN, list the
plans in the store. The cluster gets its recovery points, kept Secrets and CA keys back, also in a
new namespace. Plans and Secrets that exist are not changed, and no cluster is created.
You need the role refloat-administrator and the key of the store.

Install Cluster API, its providers and Refloat first, and give the controller the same store and key.
Then create the cluster: refloat rebuild PLAN --last-verified

If the old cluster may still run, use 'refloat management restore' instead.`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			points, err := store.Open(env)
			if err != nil {
				return err
			}
			if len(args) == 0 {
				return listStoredPlans(cmd.Context(), env, points)
			}
			return restorePlan(cmd.Context(), env, points, args[0], choice)
		},
	}
	store.Add(cmd.Flags())
	choice.AddBefore(cmd.Flags())
	return cmd
}

func listStoredPlans(ctx context.Context, env cli.Env, points *point.Library) error {
	plans, unreadable, err := points.Plans(ctx)
	if err != nil {
		return err
	}
	for _, plan := range plans {
		env.Print("%s -n %s", plan.Name, plan.Namespace)
	}
	if len(plans) == 0 && unreadable == nil {
		env.Say("the store has no recovery points")
	}
	return unreadable
}

func restorePlan(ctx context.Context, env cli.Env, points *point.Library, name string, choice *runcmd.PointFlags) error {
	selector, err := choice.Selector()
	if err != nil {
		return err
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	q := point.Query{Plan: types.NamespacedName{Namespace: namespace, Name: name}, Newest: true}
	if selector != nil {
		q.PointSelector = *selector
	}
	clusters, err := request.StoredClusters(ctx, c, points, q)
	if err != nil {
		return cli.Explain(err, "restore plan "+name)
	}
	q.ID = clusters[0].ID
	for _, earlier := range clusters[1:] {
		env.Say("warning: the store also has an earlier cluster of this plan, with its own kept Secrets. To get that one, add --before %s",
			text.Timestamp(earlier.Time.Add(time.Second)))
	}
	p, skipped, err := points.Choose(ctx, q)
	if err != nil {
		return err
	}
	if skipped != nil {
		env.Say("warning: a newer recovery point was passed over: %v", skipped)
	}
	env.Say("recovery point %s has plan %s as of %s", p.Name, p.Plan.Name, text.Timestamp(p.Time))
	restored, err := request.Restore(ctx, c, points, p, name, func(line string) { env.Print("%s", line) })
	if err != nil {
		return cli.Explain(err, "restore plan "+name)
	}
	from := "--last-verified"
	if selector != nil {
		from = fmt.Sprintf("--before %s (after an attack, add --compromised)", choice.Before)
	}
	env.Say("make sure that the old cluster %s is gone, because a new one takes over its cloud resources. "+
		"A point does not know of failovers, so also make sure that no standby serves in its place. "+
		"Then: refloat rebuild %s -n %s %s", p.Spec.Cluster.Name, restored, namespace, from)
	return nil
}
