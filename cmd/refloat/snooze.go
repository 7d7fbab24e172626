package main

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/request"
)

func newSnoozeCommand(t terminal, a *access) *cobra.Command {
	var reason string
	var length time.Duration
	cmd := &cobra.Command{
		Use:   "snooze PLAN --for 2h --reason WHY",
		Short: "Delay a scheduled teardown",
		Long: `Delay the next scheduled teardown of a cluster. --for counts from now; spec.maxSnooze of the
schedule limits it.

The teardown runs when the snooze ends, unless the next rebuild is due. To end the snooze early:
kubectl delete hold NAME`,
		Args: oneArg("the name of a plan. List plans: refloat get plans"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason = strings.TrimSpace(reason); reason == "" || length <= 0 {
				return usageError("--for and --reason are required, e.g. --for 2h --reason \"load test\"")
			}
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			plan, err := findPlan(cmd.Context(), c, namespace, args[0], "")
			if err != nil {
				return err
			}
			return snooze(cmd.Context(), t, c, plan, length, reason)
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "reason, shown to other users")
	durationVar(cmd.Flags(), &length, "for", 0, "how long")
	return cmd
}

func snooze(ctx context.Context, t terminal, c client.Client, plan *v1alpha1.RecoveryPlan, length time.Duration, reason string) error {
	now := time.Now()
	done, err := request.Snooze(ctx, c, now, now.Add(length), reason, plan)
	for _, one := range done {
		say(t.Err, "%s", one.Message)
		say(t.Out, "hold/%s created", one.Hold.Name)
	}
	if refused, ok := errors.AsType[request.RefusedError](err); ok {
		return usageError("%w", refused)
	}
	return explain(err, "snooze")
}
