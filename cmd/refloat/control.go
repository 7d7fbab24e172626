package main

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/decide"
	"github.com/refloat-dev/refloat/recovery/gates"
)

const whichRun = "the name of a run. List runs: refloat get runs"

// runCommand returns a command that changes one run.
func runCommand(a *access, use, short, long string, do func(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error) *cobra.Command {
	return &cobra.Command{
		Use: use + " RUN", Short: short, Long: long, Args: oneArg(whichRun),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			run, err := readRun(cmd.Context(), c, client.ObjectKey{Namespace: namespace, Name: args[0]})
			if err != nil {
				return err
			}
			return do(cmd.Context(), c, run)
		},
	}
}

func readRun(ctx context.Context, c client.Reader, key client.ObjectKey) (*v1alpha1.RecoveryRun, error) {
	run := &v1alpha1.RecoveryRun{}
	err := c.Get(ctx, key, run)
	if apierrors.IsNotFound(err) {
		return nil, usageError("run %q not found in namespace %q. List runs: refloat get runs", key.Name, key.Namespace)
	}
	if err != nil {
		return nil, explain(err, "read the run")
	}
	return run, nil
}

func newApproveCommand(t terminal, a *access) *cobra.Command {
	var reason string
	var valid time.Duration
	var unfenced bool
	cmd := runCommand(a, "approve", "Approve a run",
		`Approve a run that waits for a second user.

Valid only for this run and commit. You cannot approve your own run.

--unfenced continues a failover that could not stop the old cluster. First make sure that
it is stopped: two active clusters destroy data.`,
		func(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error {
			asked, err := askedOf(run, unfenced)
			if err != nil {
				return err
			}
			if unfenced && reason == "" {
				return usageError("--unfenced requires --reason")
			}
			user, err := username.Ask(ctx, c)
			if err != nil {
				return explain(err, "ask the management cluster for your user name")
			}
			if why := gates.WhyNotBy(run, user); why != "" {
				return usageError("you cannot approve run %[2]s: %[1]s. Ask another user", why, run.Name)
			}
			approval := &v1alpha1.RunApproval{
				ObjectMeta: metav1.ObjectMeta{Namespace: run.Namespace, GenerateName: run.Name + "-"},
				Spec: v1alpha1.RunApprovalSpec{
					RunRef: v1alpha1.RunReference{Name: run.Name}, Digest: asked.Digest, TargetUID: string(asked.TargetUID), ApprovedBy: user, Reason: reason,
					Unfenced: unfenced,
				},
			}
			if valid > 0 {
				at := metav1.NewTime(time.Now().Add(valid))
				approval.Spec.ExpiresAt = &at
			}
			if err := c.Create(ctx, approval); err != nil {
				return explain(err, "approve the run")
			}
			cluster := recovery.OutgoingSide(run).Cluster
			say(t.Err, "%s approved the %s of cluster %s at commit %.12s. Watch: refloat watch %s -n %s",
				user, run.Spec.Operation, cluster, run.Status.Pinned.Commit, run.Name, run.Namespace)
			_, err = fmt.Fprintf(t.Out, "runapproval/%s created\n", approval.Name)
			return err
		})
	cmd.Flags().StringVar(&reason, "reason", "", "reason, stored in the report")
	cmd.Flags().BoolVar(&unfenced, "unfenced", false, "continue a failover although the old cluster could not be stopped")
	durationVar(cmd.Flags(), &valid, "expires-in", time.Hour, "lifetime of the approval; 0 = no expiry")
	return cmd
}

// askedOf returns what the run needs an approval for.
func askedOf(run *v1alpha1.RecoveryRun, unfenced bool) (*v1alpha1.ApprovalRecord, error) {
	switch {
	case run.Status.FinishedAt != nil:
	case unfenced && recovery.AskedUnfenced(run):
		return run.Status.Failover.Fence.Asked, nil
	case unfenced:
		return nil, usageError("run %s does not wait for --unfenced", run.Name)
	case run.Status.Approval != nil && run.Status.Approval.ApprovedAt == nil:
		return run.Status.Approval, nil
	}
	return nil, usageError("run %s does not need approval", run.Name)
}

func newCancelCommand(t terminal, a *access) *cobra.Command {
	var reason string
	cmd := runCommand(a, "cancel", "Cancel a run",
		`Cancel a run. A deletion that has started continues, applied objects stay, and a drill
deletes its temporary cluster.`,
		func(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error {
			return cancel(ctx, t, c, run, reason)
		})
	cmd.Use += " --reason WHY"
	cmd.Flags().StringVar(&reason, "reason", "", "reason, stored in the report")
	return cmd
}

func cancel(ctx context.Context, t terminal, c client.Client, run *v1alpha1.RecoveryRun, reason string) error {
	switch {
	case reason == "":
		return usageError("--reason is required")
	case run.Status.FinishedAt == nil && !decide.Cancellable(run):
		return usageError("run %s can no longer be cancelled. What you can do: refloat why %s", run.Name, run.Name)
	}
	return change(ctx, t, c, run, "cancelled", func(s *v1alpha1.RecoveryRunSpec) { s.Cancel = &v1alpha1.Cancellation{Reason: reason} })
}

func newSuspendCommand(t terminal, a *access) *cobra.Command {
	return runCommand(a, "suspend", "Pause a run", "Pause a run before its next action. Its timeouts stop as well.",
		func(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error {
			return change(ctx, t, c, run, "suspended", func(s *v1alpha1.RecoveryRunSpec) { s.Suspend = true })
		})
}

func newResumeCommand(t terminal, a *access) *cobra.Command {
	return runCommand(a, "resume", "Resume a suspended run", "Resume a suspended run where it stopped.",
		func(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error {
			return change(ctx, t, c, run, "resumed", func(s *v1alpha1.RecoveryRunSpec) { s.Suspend = false })
		})
}

// change changes the spec of a run that has not finished.
func change(ctx context.Context, t terminal, c client.Client, run *v1alpha1.RecoveryRun, done string, do func(*v1alpha1.RecoveryRunSpec)) error {
	if run.Status.FinishedAt != nil {
		return usageError("run %s is already finished", run.Name)
	}
	before := run.DeepCopy()
	do(&run.Spec)
	if err := c.Patch(ctx, run, client.MergeFrom(before)); err != nil {
		return explain(err, "update the run")
	}
	_, err := fmt.Fprintf(t.Out, "recoveryrun/%s %s\n", run.Name, done)
	return err
}
