package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

// NewRegisterCommand returns refloat cluster register.
func NewRegisterCommand(env cli.Env) *cobra.Command {
	var only string
	cmd := &cobra.Command{
		Use: "register PLAN", Short: "Register a running cluster with the hubs of its plan",
		Long: `Register the running cluster of a plan with the hubs in spec.hubs, as a rebuild does after Verify. Use it
after a registration failed, or after you added a hub. Nothing is deleted.

If you may read the Secrets of the namespace, the command runs on this machine, and must reach the cluster
and the hubs. Otherwise it asks the controller, which needs the role refloat-operator.

Exit codes: 0 all hubs have the cluster; 1 one does not; 2 wrong usage.`,
		Args: cli.OneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error { return register(cmd.Context(), env, args[0], only) },
	}
	cmd.Flags().StringVar(&only, "hub", "", "name of one hub (default: all)")
	return cmd
}

func register(ctx context.Context, env cli.Env, name, only string) error {
	c, plan, err := env.Plan(ctx, name)
	if err != nil {
		return err
	}
	hubs := slices.DeleteFunc(slices.Clone(plan.Spec.Hubs), func(h v1beta1.Hub) bool { return only != "" && h.Name != only })
	if len(hubs) == 0 {
		return cli.UsageError("plan %s has no %s in spec.hubs", name, strings.TrimSpace("hub "+only))
	}
	registerWith, err := registrarFor(ctx, env, c, plan)
	if err != nil {
		return err
	}
	var failed []string
	for _, h := range hubs {
		result, err := registerWith(h)
		if err != nil {
			env.Say("hub %s: %v", h.Name, err)
			failed = append(failed, h.Name)
			continue
		}
		env.Print("hub %s: %s", h.Name, result.Message)
		if result.Warning != "" {
			env.Say("warning: hub %s: %s", h.Name, result.Warning)
		}
	}
	if len(failed) > 0 {
		return fmt.Errorf("cluster %s is not registered with %s", plan.Spec.Cluster.Name, strings.Join(failed, ", "))
	}
	return nil
}

// registrarFor returns a function that registers the cluster of a plan with one hub.
func registrarFor(
	ctx context.Context, env cli.Env, c client.Client, plan *v1beta1.RecoveryPlan,
) (func(v1beta1.Hub) (recovery.Answer, error), error) {
	if ask := askerFor(ctx, c, plan); ask != nil {
		return func(h v1beta1.Hub) (recovery.Answer, error) {
			answer, err := ask(v1beta1.RequestRegister, planrequest.Options{Hub: h.Name})
			return recovery.Answer{Message: strings.Join(answer.Lines, "; "), Warning: strings.Join(answer.Warnings, "; ")}, err
		}, nil
	}
	management, err := env.Config()
	if err != nil {
		return nil, err
	}
	registrar, err := controller.NewRegistrar(ctx, access.ForUser(c, management.Host), management, plan)
	return func(h v1beta1.Hub) (recovery.Answer, error) {
		return registrar.Register(ctx, h, func(reason string) { env.Say("hub %s: waiting: %s", h.Name, reason) })
	}, err
}
