package run

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
)

// NewSleepCommand returns refloat sleep.
func NewSleepCommand(env cli.Env) *cobra.Command {
	o := &runOptions{}
	var length time.Duration
	cmd := &cobra.Command{
		Use:   "sleep PLAN",
		Short: "Take a cluster down ahead of its schedule",
		Long: `Delete a cluster now, for everyone who uses it. The command does not ask for confirmation.

It does what the schedule does at night, with the same checks, loss policy and approval. The plan
needs a schedule with a teardown. Your own snoozes end if it succeeds.

The next rebuild of the schedule brings the cluster back, or 'refloat wake'. With --for, the schedule
rebuilds it after that time instead, or the next morning if that time is at night.

` + waitsForTeardown,
		Args: cli.OneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, plan, err := env.Plan(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			return sleep(cmd.Context(), env, c, plan, length, o)
		},
	}
	o.addFlags(cmd.Flags())
	cli.DurationVar(cmd.Flags(), &length, "for", 0, "how long the cluster stays down, from now")
	return cmd
}

func sleep(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, length time.Duration, o *runOptions) error {
	var message string
	var err, result error
	if now := time.Now(); length > 0 {
		if message, err = request.KeepAsleep(ctx, c, now, now.Add(length), cmp.Or(o.reason, "asleep"), plan); err != nil {
			return notCreated(err)
		}
	}
	op := Operation{operation: v1beta1.OperationTeardown, use: "sleep"}
	run := request.Underway(ctx, c, plan, op.operation)
	switch {
	case run != nil:
		result = attach(ctx, env, c, run, op, o)
	case !request.Down(ctx, c, plan):
		if run, message, err = request.Sleep(ctx, c, time.Now(), o.reason, plan); err != nil {
			return notCreated(err)
		}
		result = followNew(ctx, env, c, run, op, o)
	case length > 0:
		env.Say("%s", message)
		return nil
	default:
		env.Say("cluster %s is already down. To start it: refloat wake %s -n %s", plan.Spec.Cluster.Name, plan.Name, plan.Namespace)
		return nil
	}
	if o.detach || ctx.Err() != nil {
		return result
	}
	if err := request.EndHolds(ctx, c, run); err != nil {
		env.Say("warning: your holds for plan %s still apply: %v", plan.Name, err)
	}
	if result == nil && message != "" {
		env.Say("%s", message)
	}
	return result
}

// keepAwake carries out --for of a wake, and says until when the cluster stays up.
func (o *runOptions) keepAwake(ctx context.Context, env cli.Env, c client.Client, plan *v1beta1.RecoveryPlan) error {
	if o.awake == 0 {
		return nil
	}
	now := time.Now()
	message, err := request.KeepAwake(ctx, c, now, now.Add(o.awake), cmp.Or(o.reason, "woken"), plan)
	if err != nil {
		return notCreated(err)
	}
	env.Say("%s", message)
	return nil
}
