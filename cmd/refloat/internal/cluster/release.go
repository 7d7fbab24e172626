package cluster

import (
	"context"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

// NewReleaseCommand returns refloat cluster release.
func NewReleaseCommand(env cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "release PLAN", Short: "Let a cluster from a recovery point follow Git again",
		Long: `Resume Flux and Argo CD in a cluster that was made from a recovery point, and register it with its hubs.
The controller does this by itself when a newer commit passes 'refloat check', but not after an attack.
After 'refloat rebuild --compromised', the command also lets runs read Git again. The compromised cluster
stays as it is.

First remove the bad commits, and check what the cluster would get: refloat verify PLAN --latest
The release is refused while Flux or Argo CD could delete data at the newest commit.

If you may read the Secrets of the namespace, the command runs on this machine, and must reach the cluster.
Otherwise, and after an attack, it asks the controller, which needs the role refloat-administrator.`,
		Args: cli.OneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error {
			return releasePlan(cmd.Context(), env, args[0])
		},
	}
}

func releasePlan(ctx context.Context, env cli.Env, name string) error {
	c, plan, err := env.Plan(ctx, name)
	if err != nil {
		return err
	}
	running, err := resumeAndTrust(ctx, env, c, plan)
	if err != nil {
		return cli.Explain(err, "release plan "+name)
	}
	env.Print("plan %s follows Git again", name)
	if plan.Status.Compromise != nil {
		env.Say("warning: the last recovery point still has the exposed Secrets from Git, and so does the cluster "+
			"unless Flux or Argo CD replaces them. Now run: refloat rebuild %s -n %s", name, plan.Namespace)
	}
	if !running || len(plan.Spec.Hubs) == 0 {
		return nil
	}
	return register(ctx, env, name, "")
}

func resumeAndTrust(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan) (running bool, err error) {
	if plan.Status.Compromise == nil && askerFor(ctx, c, plan) == nil { // only the controller may remove the mark
		e, err := userEngine()
		if err != nil {
			return false, err
		}
		return controller.ReleasePlan(ctx, c, e, plan, func(id manifests.ID) { env.Print("resumed %s", id) })
	}
	answer, err := planrequest.Ask(ctx, c, plan, v1beta1.RequestRelease, planrequest.Options{})
	if err != nil {
		return false, err
	}
	for _, id := range answer.Lines {
		env.Print("resumed %s", id)
	}
	return answer.Cluster != "", controller.MarkReleased(ctx, c, plan)
}
