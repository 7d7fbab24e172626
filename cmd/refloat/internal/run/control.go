package run

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/decide"
)

const whichRun = "the name of a run. List runs: refloat get runs"

// approverCommand returns a command that answers a run that waits for approval. It also takes the name of the plan.
func approverCommand(env cli.Env, use, short, long string,
	answer func(context.Context, client.Client, *v1beta1.RecoveryRun) (*v1beta1.RunApproval, error),
) *cobra.Command {
	return &cobra.Command{
		Use: use + " RUN|PLAN", Short: short, Long: long, Args: cli.OneArg(whichRunOrPlan),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			run, err := findRun(ctx, env, c, key, false)
			if err == nil {
				err = requireUnambiguous(ctx, c, key, run)
			}
			if err != nil {
				return err
			}
			created, err := answer(ctx, c, run)
			if refused, ok := errors.AsType[request.RefusedError](err); ok {
				return cli.UsageError("%w", refused)
			}
			if err != nil {
				return cli.Explain(err, use+" the run")
			}
			return env.Result("runapproval/%s created", created.Name)
		}),
	}
}

func readRun(ctx context.Context, c client.Reader, key client.ObjectKey) (*v1beta1.RecoveryRun, error) {
	run := &v1beta1.RecoveryRun{}
	err := c.Get(ctx, key, run)
	if apierrors.IsNotFound(err) {
		return nil, cli.UsageError("run %q not found in namespace %q. List runs: refloat get runs", key.Name, key.Namespace)
	}
	if err != nil {
		return nil, cli.Explain(err, "read the run")
	}
	return run, nil
}

// NewApproveCommand returns refloat run approve.
func NewApproveCommand(env cli.Env) *cobra.Command {
	var reason, confirmed string
	var unfenced bool
	cmd := approverCommand(env, "approve", "Approve a run",
		`Approve a run that waits for a second user. The name of a plan stands for its waiting run.

It shows the consequences, and asks for the name of a cluster that would be deleted.
Valid for one hour, and only for this run and commit. You cannot approve your own run.

--unfenced continues a failover that could not stop the old cluster. First make sure that
it is stopped: two active clusters destroy data.`,
		func(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun) (*v1beta1.RunApproval, error) {
			consent := request.Consent{Reason: reason, Unfenced: unfenced, Expires: time.Now().Add(request.ApprovalLifetime)}
			consent.Confirm = func(cluster string) error {
				return ConfirmName(env, "the run deletes", run.Namespace, cluster, confirmed)
			}
			if recovery.AwaitedDigest(run) != "" && !unfenced {
				env.Prose(run.Status.Consequences...)
			}
			approval, err := request.Approve(ctx, c, run, consent)
			if err == nil {
				env.Prose(fmt.Sprintf("%s approved the %s of cluster %s at commit %.12s. Watch: refloat run watch %s -n %s",
					approval.Spec.ApprovedBy, run.Spec.Operation, recovery.OutgoingSide(run).Cluster, run.Status.Pinned.Commit, run.Name, run.Namespace))
			}
			return approval, err
		})
	flags := cmd.Flags()
	flags.StringVar(&reason, "reason", "", "reason, stored in the report")
	flags.StringVar(&confirmed, "confirm", "", "skip the prompt; must match the name of the cluster that the run deletes")
	flags.BoolVar(&unfenced, "unfenced", false, "continue a failover although the old cluster could not be stopped")
	return cmd
}

// NewRejectCommand returns refloat run reject.
func NewRejectCommand(env cli.Env) *cobra.Command {
	var reason string
	cmd := approverCommand(env, "reject", "Reject a run that waits for approval",
		`Reject a run that waits for approval. The name of a plan stands for its waiting run.

If a failover policy proposed the run, it starts no other one for this outage.`,
		func(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun) (*v1beta1.RunApproval, error) {
			if reason == "" {
				return nil, request.RefusedError("--reason is required")
			}
			rejection, err := request.Reject(ctx, c, run, reason)
			if err == nil {
				env.Say("%s rejected the %s of cluster %s", rejection.Spec.ApprovedBy, run.Spec.Operation, recovery.OutgoingSide(run).Cluster)
			}
			return rejection, err
		})
	cmd.Use += " --reason WHY"
	cmd.Flags().StringVar(&reason, "reason", "", "reason, stored in the report")
	return cmd
}

// NewCancelCommand returns refloat run cancel.
func NewCancelCommand(env cli.Env) *cobra.Command {
	var reason string
	cmd := &cobra.Command{
		Use: "cancel RUN --reason WHY", Short: "Cancel a run", Args: cli.OneArg(whichRun),
		Long: `Cancel a run. A deletion that has started continues, applied objects stay, and a drill
deletes its temporary cluster. A drill that only keeps its copy retains its result.`,
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			run, err := readRun(ctx, c, key)
			if err != nil {
				return err
			}
			return cancel(ctx, env, c, run, reason)
		}),
	}
	cmd.Flags().StringVar(&reason, "reason", "", "reason, stored in the report")
	return cmd
}

func cancel(ctx context.Context, env cli.Env, c client.Client, run *v1beta1.RecoveryRun, reason string) error {
	switch {
	case reason == "":
		return cli.UsageError("--reason is required")
	case run.Finished():
		return cli.UsageError("run %s is already finished", run.Name)
	case !decide.Cancellable(run) && !recovery.Keeping(run):
		return cli.UsageError("run %s can no longer be cancelled. What you can do: refloat why %s", run.Name, run.Name)
	}
	before := run.DeepCopy()
	run.Spec.Cancel = &v1beta1.Cancellation{Reason: reason}
	if err := c.Patch(ctx, run, client.MergeFrom(before)); err != nil {
		return cli.Explain(err, "update the run")
	}
	return env.Result("recoveryrun/%s cancelled", run.Name)
}
