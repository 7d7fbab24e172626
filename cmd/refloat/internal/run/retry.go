package run

import (
	"context"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// NewRetryCommand returns refloat run retry.
func NewRetryCommand(env cli.Env) *cobra.Command {
	o := &runOptions{}
	cmd := &cobra.Command{
		Use: "retry RUN", Short: "Continue a failed rebuild",
		Long: `Continue a failed rebuild with the cluster that it created. Refloat repeats all phases after the
creation, with the latest commit, and leaves correct objects as they are.

Nothing is deleted. The recovery time counts from the first attempt.

` + waitsForRun,
		Args: cli.OneArg(whichRun),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			return retryRun(ctx, env, c, key, o)
		}),
	}
	o.addFlags(cmd.Flags())
	return cmd
}

// retryRun refuses at once what the controller would refuse, so that the plan gets no further failed run.
func retryRun(ctx context.Context, env cli.Env, c client.WithWatch, key client.ObjectKey, o *runOptions) error {
	failed, err := readRun(ctx, c, key)
	if err != nil {
		return err
	}
	if failed.Spec.Operation != v1beta1.OperationRebuild || !failed.Finished() || failed.Status.Failure == nil {
		return cli.UsageError("run %s is not a failed rebuild. Details: refloat why %s", failed.Name, failed.Name)
	}
	plan, err := cli.FindPlan(ctx, c, key.Namespace, failed.Spec.PlanRef.Name)
	if err != nil {
		return err
	}
	why := queue.WhyNoRetry(failed, plan.UID)
	if why == "" && request.Down(ctx, c, plan) {
		why = "its cluster no longer exists"
	}
	if why != "" {
		return cli.UsageError("run %s cannot be retried: %s. Start a new one: refloat rebuild %s", failed.Name, why, plan.Name)
	}
	op := Rebuild
	op.use = "retry"
	op.customize = func(s *v1beta1.RecoveryRunSpec) { s.Rebuild.RetryOf = failed.Name }
	return requestRun(ctx, env, c, plan, op, o)
}
