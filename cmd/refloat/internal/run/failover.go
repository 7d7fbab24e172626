package run

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/record"
)

// failoverOptions are the options of a failover or failback.
type failoverOptions struct {
	runOptions
	graceful, ungraceful bool
}

// NewFailoverCommand returns refloat failover.
func NewFailoverCommand(env cli.Env) *cobra.Command {
	o := &failoverOptions{}
	cmd := &cobra.Command{
		Use: "failover PLAN [--to PLAN] | -l SELECTOR", Short: "Switch to a standby cluster, or back",
		Long: `Switch from the active cluster of a plan to a standby, the cluster of another plan.

Refloat first checks that the standby can take over. Then it stops the active cluster, as
spec.failover.fence of the plan defines: by deletion or with a hook. If it cannot, the run
waits for a user. Then Refloat creates the standby, unless it exists, verifies it and calls
the switch hooks.

If the API server of the old cluster does not answer, the cluster counts as dead: it is not
drained, and data loss does not block the failover. If it answers, add --graceful to drain it
first, with all rules of a teardown, or --ungraceful to leave it as it is.

The default for --to is spec.failover.to of the plan, or else the standby of its FailoverPolicy.
If a plan has the name of a subcommand, give it last: refloat failover --to STANDBY -- back

` + forSeveral + "\n\n" + waitsForRun,
		Args: o.onePlanOrMore,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.graceful && o.ungraceful {
				return cli.UsageError("--graceful cannot be combined with --ungraceful")
			}
			name := optionalName(args)
			if o.to != "" && o.to == name {
				return cli.UsageError("plan %s cannot take over from itself. To return to it: refloat failover back %s", o.to, o.to)
			}
			op := Operation{operation: v1beta1.OperationFailover, use: "failover"}
			return startFailover(cmd.Context(), env, op, o, name)
		},
	}
	o.addFailoverFlags(cmd)
	o.pointFlags.add(cmd)
	flags := cmd.Flags()
	o.addTo(flags)
	o.addSelector(flags)
	flags.BoolVar(&o.graceful, "graceful", false, "the active cluster works: drain it first, and do not lose data")
	flags.BoolVar(&o.ungraceful, "ungraceful", false, "take over even if the old cluster answers; do not drain it")
	cmd.AddCommand(newFailbackCommand(env))
	cmd.SetFlagErrorFunc(planLikeSubcommand)
	return cmd
}

// planLikeSubcommand explains --to after a subcommand of failover: the user means a plan of that name.
// No subcommand has that flag.
func planLikeSubcommand(cmd *cobra.Command, err error) error {
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && unknown.GetSpecifiedName() == "to" {
		return cli.UsageError("%s has no flag --to. To fail over a plan named %s: refloat failover --to STANDBY -- %[2]s",
			cmd.CommandPath(), cmd.Name())
	}
	return cli.WrongFlag(cmd, err)
}

func newFailbackCommand(env cli.Env) *cobra.Command {
	o := &failoverOptions{}
	cmd := &cobra.Command{
		Use: "back PLAN", Short: "Return to the original cluster after a failover",
		Long: `Return to the original cluster of a plan after a failover. The steps are those of a failover
in the other direction. Refloat drains the active cluster first, unless you add --ungraceful.

It also undoes a failover that stopped the plan's cluster and then failed.

` + waitsForRun,
		Args: cli.OneArg("the name of the primary plan. List plans: refloat get plans"),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.to = args[0]
			op := Operation{operation: v1beta1.OperationFailback, use: "failback"}
			o.graceful = !o.ungraceful
			return startFailover(cmd.Context(), env, op, o, args[0])
		},
	}
	o.addFailoverFlags(cmd)
	cmd.Flags().BoolVar(&o.ungraceful, "ungraceful", false, "the active cluster is dead; do not drain it")
	return cmd
}

// expectedState returns what the flags say about the active cluster. Without one, the run checks whether it is dead.
func (o *failoverOptions) expectedState() v1beta1.ExpectedState {
	switch {
	case o.graceful:
		return v1beta1.ExpectAlive
	case o.ungraceful:
		return v1beta1.ExpectDead
	}
	return ""
}

func (o *failoverOptions) addFailoverFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	o.addFlags(flags)
	o.addOverrides(flags)
	flags.StringVar(&o.confirmed, "confirm", "", "skip the prompt; must match the name of the active cluster")
}

func startFailover(ctx context.Context, env cli.Env, op Operation, o *failoverOptions, name string) error {
	if err := o.checkFlags(); err != nil {
		return err
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	if o.selector != "" {
		return startSeveral(ctx, env, c, namespace, op, &o.runOptions, func(plan *v1beta1.RecoveryPlan) (planRequest, error) {
			statement, op, err := o.prepare(ctx, c, plan, op)
			if err != nil {
				return planRequest{}, err
			}
			start := func() (*v1beta1.RecoveryRun, error) { return request.Run(ctx, c, plan, op.use, o.spec(op)) }
			return planRequest{statement: statement, start: start}, nil
		})
	}
	plan, err := cli.FindPlan(ctx, c, namespace, name)
	if err != nil {
		return err
	}
	statement, op, err := o.prepare(ctx, c, plan, op)
	if err != nil {
		return err
	}
	if err := confirm(env, op, namespace, *statement, o.confirmed); err != nil {
		return err
	}
	return requestRun(ctx, env, c, plan, op, &o.runOptions)
}

// prepare returns the consequences of a failover, and the command with both sides.
func (o *failoverOptions) prepare(
	ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, op Operation,
) (*consent.Statement, Operation, error) {
	to, err := o.standby(ctx, c, plan)
	if err != nil {
		return nil, op, err
	}
	current, undoes, err := activePlan(ctx, c, plan, to.Name)
	if err != nil {
		return nil, op, err
	}
	from, err := cli.FindPlan(ctx, c, plan.Namespace, current)
	if err != nil {
		return nil, op, err
	}
	statement := consent.OfPlans(from, to, op.operation, o.graceful)
	statement.Exists = request.Exists(ctx, c, to)
	switch f := plan.Spec.Failover; {
	case f != nil && f.Fence.Method == v1beta1.FenceHook:
		op.does, statement.Fate = "fences", recovery.Fenced
	case undoes:
		op.does, statement.Undoes = "may delete", true
	}
	if op.expect, err = request.Expect(ctx, c, from); err != nil {
		return nil, op, err
	}
	op.customize = func(s *v1beta1.RecoveryRunSpec) {
		s.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: to.Name}}
		s.Expect.State = o.expectedState()
	}
	return &statement, op, o.requireExplicitState(ctx, c, from)
}

func (o *runOptions) addTo(flags *pflag.FlagSet) {
	flags.StringVar(&o.to, "to", "", "plan whose cluster takes over (default: spec.failover.to of the plan)")
}

// standby returns the plan that takes over: that of --to, of the plan itself, or of its FailoverPolicy.
func (o *runOptions) standby(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (*v1beta1.RecoveryPlan, error) {
	if o.to != "" {
		return cli.FindPlan(ctx, c, plan.Namespace, o.to)
	}
	if f := plan.Spec.Failover; f != nil && f.To != nil {
		return cli.FindPlan(ctx, c, plan.Namespace, f.To.Name)
	}
	policies := &v1beta1.FailoverPolicyList{}
	if err := c.List(ctx, policies, client.InNamespace(plan.Namespace)); err != nil {
		return nil, cli.Explain(err, "find the standby of plan "+plan.Name)
	}
	for i := range policies.Items {
		if spec := &policies.Items[i].Spec; spec.PlanRef.Name == plan.Name && spec.StandbyRef != nil {
			return cli.FindPlan(ctx, c, plan.Namespace, spec.StandbyRef.Name)
		}
	}
	return nil, cli.UsageError("no standby is named. Set spec.failover.to of plan %s, or give --to for a single plan", plan.Name)
}

// requireExplicitState asks for --graceful or --ungraceful if the active cluster looks alive to Cluster API.
// Errors are ignored, because a failover must also work when this cannot be checked.
func (o *failoverOptions) requireExplicitState(ctx context.Context, c client.Reader, from *v1beta1.RecoveryPlan) error {
	if o.graceful || o.ungraceful || from.Spec.Cluster.ManagementClusterSecretRef != nil {
		return nil
	}
	cluster := &clusterv1.Cluster{}
	err := c.Get(ctx, client.ObjectKey{Namespace: from.Namespace, Name: from.Spec.Cluster.Name}, cluster)
	if err != nil || !meta.IsStatusConditionTrue(cluster.Status.Conditions, clusterv1.ClusterAvailableCondition) {
		return nil //nolint:nilerr // see above
	}
	return cli.UsageError("the active cluster %s is available. Add --graceful to drain it first, or --ungraceful to take over without that",
		cluster.Name)
}

// activePlan returns the plan whose cluster must be fenced, and whether this plan was only about to
// become active. The run checks the record itself.
func activePlan(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan, to string) (from string, undoes bool, err error) {
	active, err := record.Active(ctx, c, plan)
	if err != nil {
		return "", false, cli.Explain(err, "read which plan is active")
	}
	from, fault := record.Outgoing(plan.Name, active, to)
	if fault != nil {
		return "", false, cli.UsageError("%s", fault.Message)
	}
	return from, active != nil && active.Pending.Plan == from, nil
}
