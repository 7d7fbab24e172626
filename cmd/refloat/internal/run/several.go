package run

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/planorder"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// forSeveral is the help for --selector.
const forSeveral = `With -l, the command starts a run for each plan with these labels, and prints one report. Each run
waits for the plans in its spec.after; a teardown waits for the plans that name it there.`

func (o *runOptions) addSelector(flags *pflag.FlagSet) {
	flags.StringVarP(&o.selector, "selector", "l", "", "select plans by label instead of by name, e.g. region=eu")
}

// onePlanOrMore checks that the user chose plans in exactly one way.
func (o *runOptions) onePlanOrMore(cmd *cobra.Command, args []string) error {
	ways := text.Without(append([]string{o.file, o.selector}, args...), "")
	switch {
	case len(ways) != 1 && cmd.Flags().Lookup("filename") != nil:
		return cli.UsageError("give a plan name, -l SELECTOR or -f FILE")
	case len(ways) != 1:
		return cli.UsageError("give a plan name or -l SELECTOR. List plans: refloat get plans")
	case o.selector != "" && (o.compromised || o.to != ""):
		return cli.UsageError("--compromised and --to are for one plan, so they cannot be combined with -l")
	case cmd.Flags().Lookup("filename") == nil:
		return nil
	}
	return cli.NotPath(args)
}

// planRequest is what a command does for one of several plans.
type planRequest struct {
	// statement is what the user has to confirm; nil if the run deletes and fences no cluster.
	statement *consent.Statement
	// start returns the run to follow, or nil if there is nothing to do.
	start func() (*v1beta1.RecoveryRun, error)
}

// requestFor returns the request for a rebuild, a teardown or a drill, with the rules of startPlan.
func (o *runOptions) requestFor(
	ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, op Operation,
) (one planRequest, err error) {
	existing := func(run *v1beta1.RecoveryRun) (planRequest, error) {
		return planRequest{start: func() (*v1beta1.RecoveryRun, error) { return run, nil }}, nil
	}
	if op.keep {
		return planRequest{start: func() (*v1beta1.RecoveryRun, error) {
			run, _, err := request.Wake(ctx, c, plan, o.reason, o.point)
			return run, err
		}}, nil
	}
	if op.confirm {
		if run := request.Underway(ctx, c, plan, op.operation); run != nil {
			if err := o.sameFlags(run); err != nil {
				return one, err
			}
			return existing(run)
		}
	}
	switch down := op.confirm && request.Down(ctx, c, plan); {
	case down && op.operation == v1beta1.OperationTeardown:
		return existing(nil)
	case op.confirm && !down:
		one.statement = new(consent.OfPlans(plan, plan, op.operation, !o.ungraceful))
		op.expect, err = request.Expect(ctx, c, plan)
	case o.rehearse:
		plan, op, err = o.rehearsal(ctx, c, plan)
	}
	one.start = func() (*v1beta1.RecoveryRun, error) { return request.Run(ctx, c, plan, op.use, o.spec(op)) }
	return one, err
}

// startSeveral starts a run for each selected plan, and follows them. It starts none unless all can be prepared.
func startSeveral(ctx context.Context, env cli.Env, c client.WithWatch, namespace string, op Operation, o *runOptions,
	prepare func(*v1beta1.RecoveryPlan) (planRequest, error),
) error {
	plans, err := plansInOrder(ctx, c, namespace, o.selector)
	if err != nil {
		return err
	}
	if op.operation == v1beta1.OperationTeardown {
		slices.Reverse(plans)
	}
	requests := make([]planRequest, len(plans))
	var statements []consent.Statement
	for i := range plans {
		if requests[i], err = prepare(&plans[i]); err != nil {
			return fmt.Errorf("plan %s: %w; no run was started", plans[i].Name, err)
		}
		if requests[i].statement != nil {
			statements = append(statements, *requests[i].statement)
		}
	}
	if err := confirmAll(env, op, statements, o.confirmed); err != nil {
		return err
	}
	var runs []*v1beta1.RecoveryRun
	for i, one := range requests {
		if err := o.keepAwake(ctx, env, c, &plans[i]); err != nil {
			return fmt.Errorf("plan %s: %w; the runs above continue, and no further one was started", plans[i].Name, err)
		}
		switch run, err := one.start(); {
		case err != nil:
			return fmt.Errorf("plan %s: %w; the runs above continue, and no further one was started", plans[i].Name, notCreated(err))
		case run == nil:
			env.Say("%s of plan %s/%s: nothing to do", op.use, namespace, plans[i].Name)
		default:
			env.Say("%s of plan %s/%s: run %s", op.use, namespace, plans[i].Name, run.Name)
			runs = append(runs, run)
		}
	}
	return followSeveral(ctx, env, c, runs, o)
}

// plansInOrder returns the plans with some labels, each after those that it waits for.
func plansInOrder(ctx context.Context, c client.Reader, namespace, selector string) ([]v1beta1.RecoveryPlan, error) {
	selects, err := labels.Parse(selector)
	if err != nil || selects.Empty() {
		return nil, cli.UsageError("--selector %q is not a selector such as region=eu", selector)
	}
	all := &v1beta1.RecoveryPlanList{}
	if err := c.List(ctx, all, client.InNamespace(namespace)); err != nil {
		return nil, cli.Explain(err, "list the plans")
	}
	graph := planorder.Of(all.Items)
	plans := slices.DeleteFunc(all.Items, func(p v1beta1.RecoveryPlan) bool {
		return p.Temporary() || !selects.Matches(labels.Set(p.Labels))
	})
	if len(plans) == 0 {
		return nil, cli.UsageError("no plan in namespace %q matches %s. List plans: kubectl get recoveryplans --show-labels", namespace, selector)
	}
	for i := range plans {
		if err := graph.Cycle(plans[i].Name); err != nil {
			return nil, cli.UsageError("%w", err)
		}
	}
	compare := graph.Compare()
	slices.SortStableFunc(plans, func(a, b v1beta1.RecoveryPlan) int { return compare(a.Name, b.Name) })
	return plans, nil
}

// confirmAll states the consequences and asks before several clusters are deleted or fenced. A script has to name each,
// because the selector may match more plans than it did when the script was written.
func confirmAll(env cli.Env, op Operation, statements []consent.Statement, given string) error {
	var clusters []string
	for _, statement := range statements {
		clusters = append(clusters, statement.Cluster)
		if given == "" {
			env.Say("%s", text.Fill(statement.Lines()...))
		}
	}
	slices.Sort(clusters)
	names, does := strings.Split(given, ","), "deletes "
	if op.operation == v1beta1.OperationFailover {
		does = "deletes or fences "
	}
	does += text.Count(len(clusters), "cluster")
	unconfirmed := slices.DeleteFunc(slices.Clone(clusters), func(name string) bool { return slices.Contains(names, name) })
	switch {
	case len(unconfirmed) == 0:
		return nil
	case given != "":
		return cli.UsageError("--confirm does not name %s; nothing was changed", strings.Join(unconfirmed, ", "))
	case !env.Interactive():
		return cli.UsageError("%s %s. Confirm with --confirm %s", op.use, does, strings.Join(clusters, ","))
	}
	fmt.Fprintf(env.Err, "This %s: %s. Type their number to continue: ", does, strings.Join(clusters, ", "))
	if line, _ := bufio.NewReader(env.In).ReadString('\n'); strings.TrimSpace(line) != strconv.Itoa(len(clusters)) {
		return cli.UsageError("cancelled; nothing was changed")
	}
	return nil
}
