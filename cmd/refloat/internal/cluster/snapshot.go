package cluster

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/point"
)

// snapshotOptions are the flags with which refloat loss reads the clusters that were deleted.
type snapshotOptions struct {
	list  bool
	query point.SnapshotQuery
	store cli.StoreFlags
}

func (o *snapshotOptions) addFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&o.list, "snapshots", false, "list the snapshots of the plan's deleted clusters")
	flags.StringVar(&o.query.Name, "snapshot", "", "print what Git lacked in this snapshot: its `name`, that of its run, or last")
	flags.BoolVar(&o.query.All, "whole", false, "with --snapshot, print all of its objects")
	cmd.MarkFlagsMutuallyExclusive("snapshots", "snapshot")
	o.store.Add(flags)
}

func (o *snapshotOptions) show(ctx context.Context, env cli.Env, name string, output cli.Format) error {
	if o.query.All && o.query.Name == "" {
		return cli.UsageError("--whole requires --snapshot")
	}
	c, plan, err := env.Plan(ctx, name)
	if err != nil {
		return err
	}
	s, err := o.read(ctx, env, c, plan)
	switch {
	case err != nil:
		return err
	case o.list:
		return printSnapshots(env, s.Found, output)
	}
	env.Say("%s from snapshot %s of run %s", text.Count(len(s.Objects), "object"), s.Found[0].Name, s.Found[0].Run)
	if s.Hidden > 0 {
		env.Say("warning: %d more may have credentials; to print them, you need the right to read the Secrets of namespace %s",
			s.Hidden, plan.Namespace)
	}
	slices.SortStableFunc(s.Objects, func(a, b loss.Saved) int { return applyOrder[a.ID.Kind] - applyOrder[b.ID.Kind] })
	items := []json.RawMessage{}
	for _, object := range s.Objects {
		items = append(items, object.Content)
		if !output.Structured() {
			env.Print("%s", object.ID)
		}
	}
	if !output.Structured() {
		return nil
	}
	return output.Write(env.Out, map[string]any{"apiVersion": "v1", "kind": "List", "items": items})
}

// read reads the store if the user has its key, and otherwise asks the controller for as much as the user may see.
func (o *snapshotOptions) read(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan) (point.Snapshots, error) {
	points, err := o.store.Of(env)
	if err != nil {
		return point.Snapshots{}, err
	}
	if points != nil {
		return point.Keeper{Access: access.ForUser(c, ""), Points: points}.Snapshots(ctx, plan, o.query)
	}
	request := v1beta1.RequestSnapshot
	if askerFor(ctx, c, plan) == nil {
		request = v1beta1.RequestSnapshotWithSecrets
	}
	answer, err := planrequest.Ask(ctx, c, plan, request, planrequest.Options{Snapshot: o.query})
	return answer.Snapshots, err
}

func printSnapshots(env cli.Env, snapshots []v1beta1.RecoveryPoint, output cli.Format) error {
	if output.Structured() {
		return output.Write(env.Out, append([]v1beta1.RecoveryPoint{}, snapshots...))
	}
	rows := [][]string{{"NAME", "RUN", "AGE"}}
	for _, s := range snapshots {
		if s.Time == nil {
			rows = append(rows, []string{s.Name, "(it cannot be read)", ""})
		} else {
			rows = append(rows, []string{s.Name, s.Run, cli.Age(s.Time.Time)})
		}
	}
	return cli.WriteTable(env.Out, rows)
}

// applyOrder moves to the front what the API server demands before other objects. kubectl applies a list in its order.
var applyOrder = map[string]int{"Namespace": -2, "CustomResourceDefinition": -1, "PriorityClass": -1, "ServiceAccount": -1}
