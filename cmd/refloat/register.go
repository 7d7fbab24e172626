package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/controller"
)

func newRegisterCommand(t terminal, a *access) *cobra.Command {
	var only string
	cmd := &cobra.Command{
		Use: "register PLAN", Short: "Register a running cluster with the hubs of its plan",
		Long: `Register the running cluster of a plan with the hubs in spec.hubs, as a rebuild does after Verify. Use it
after a registration failed, or after you added a hub. Nothing is deleted.

The command runs on this machine. It must reach the cluster and the hubs, and read their kubeconfig Secrets.

Exit codes: 0 all hubs have the cluster; 1 one does not; 2 wrong usage.`,
		Args: oneArg("the name of a plan"),
		RunE: func(cmd *cobra.Command, args []string) error { return register(cmd.Context(), t, a, args[0], only) },
	}
	cmd.Flags().StringVar(&only, "hub", "", "name of one hub (default: all)")
	return cmd
}

func register(ctx context.Context, t terminal, a *access, name, only string) error {
	c, namespace, err := a.connect()
	if err != nil {
		return err
	}
	plan, err := findPlan(ctx, c, namespace, name)
	if err != nil {
		return err
	}
	hubs := slices.DeleteFunc(slices.Clone(plan.Spec.Hubs), func(h v1alpha1.Hub) bool { return only != "" && h.Name != only })
	if len(hubs) == 0 {
		return usageError("plan %s has no %s in spec.hubs", name, strings.TrimSpace("hub "+only))
	}
	management, err := a.config()
	if err != nil {
		return err
	}
	registrar, err := controller.NewRegistrar(ctx, c, management, plan)
	if err != nil {
		return err
	}
	var failed []string
	for _, h := range hubs {
		result, err := registrar.Register(ctx, h, func(reason string) { say(t.Err, "hub %s: waiting: %s", h.Name, reason) })
		if err != nil {
			say(t.Err, "hub %s: %v", h.Name, err)
			failed = append(failed, h.Name)
			continue
		}
		say(t.Out, "hub %s: %s", h.Name, result.Message)
		if result.Warning != "" {
			say(t.Err, "warning: hub %s: %s", h.Name, result.Warning)
		}
	}
	if len(failed) > 0 {
		return fmt.Errorf("cluster %s is not registered with %s", plan.Spec.Cluster.Name, strings.Join(failed, ", "))
	}
	return nil
}
