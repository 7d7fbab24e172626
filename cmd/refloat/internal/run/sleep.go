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
			if now := time.Now(); length > 0 {
				message, err := request.KeepAsleep(cmd.Context(), c, now, now.Add(length), cmp.Or(o.reason, "asleep"), plan)
				if err != nil {
					return notCreated(err)
				}
				if request.Down(cmd.Context(), c, plan) {
					env.Say("%s", message)
					return nil
				}
			}
			return sleep(cmd.Context(), env, c, plan, o)
		},
	}
	o.addFlags(cmd.Flags())
	cli.DurationVar(cmd.Flags(), &length, "for", 0, "how long the cluster stays down, from now")
	return cmd
}

func sleep(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, o *runOptions) error {
	op := Operation{operation: v1beta1.OperationTeardown, use: "sleep"}
	if run := request.Underway(ctx, c, plan, op.operation); run != nil {
		return attach(ctx, env, c, run, op, o)
	}
	if request.Down(ctx, c, plan) {
		env.Say("cluster %s is already down. To start it: refloat wake %s -n %s", plan.Spec.Cluster.Name, plan.Name, plan.Namespace)
		return nil
	}
	run, message, err := request.Sleep(ctx, c, time.Now(), o.reason, plan)
	if err != nil {
		return notCreated(err)
	}
	result := followNew(ctx, env, c, run, op, o)
	if o.detach || ctx.Err() != nil {
		return result
	}
	if err := request.EndHolds(ctx, c, run); err != nil {
		env.Say("warning: your holds for plan %s still apply: %v", plan.Name, err)
	}
	if result == nil {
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
