// Package run has the commands that start runs and follow them, such as rebuild, drill, failover, status and report.
package run

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// Operation has the differences between the commands that create a run.
type Operation struct {
	operation v1beta1.Operation
	use       string
	short     string
	long      string
	// confirm asks for the cluster's name before the run is created.
	confirm bool
	// keep does not change a cluster that exists.
	keep bool
	// does is what happens to the cluster, in one word; the default is deletes.
	does string
	// expect names the cluster that the user confirmed. Without its UID, the run deletes and fences nothing.
	expect v1beta1.Expectation
	// customize changes the spec of the run for this command; it can be nil.
	customize func(*v1beta1.RecoveryRunSpec)
}

// These are the operations that NewCommand takes.
var (
	Rebuild = Operation{
		operation: v1beta1.OperationRebuild, use: "rebuild", confirm: true,
		short: "Delete and recreate a cluster from Git",
		long: `Delete and recreate a cluster from Git, then compare it with the commit.

Refloat checks the repository first. Then it deletes the current cluster, if any, creates
a new one through Cluster API and applies the workloads in waves.

If a rebuild of the plan is running, the command follows it instead of starting another one.`,
	}
	Teardown = Operation{
		operation: v1beta1.OperationTeardown, use: "teardown", confirm: true,
		short: "Delete a cluster (checks first that it can be rebuilt)",
		long: `Delete a cluster. Refloat first checks that it can be rebuilt from Git, and then waits
until nothing of the cluster is left.`,
	}
	Drill = Operation{
		operation: v1beta1.OperationDrill, use: "drill",
		short: "Test a rebuild on a temporary copy",
		long: `Test a rebuild on a temporary copy of the cluster: create it, compare it with the commit,
measure the recovery time, and delete it.

Refloat never changes the plan's own cluster in a drill, nor a stored plan. If the file of -f has
several plans, they are drilled one after the other.

--keep leaves the copy for you to look at, also after a failure. The command ends with the result,
and the controller deletes the copy when the time is over.

--failover rehearses the failover of the plan. Refloat makes the checks of a failover, creates a copy
of the standby, and calls the drillURL of each hook. It changes neither of the two clusters.`,
	}
	Wake = Operation{
		operation: v1beta1.OperationRebuild, use: "wake", keep: true,
		short: "Start a cluster that is down",
		long: `Start a cluster that is down: Refloat recreates it from Git, as 'refloat rebuild' does. It
leaves a cluster that exists alone, so there is nothing to confirm.

The cluster stays up until the next teardown of its schedule. With --for, it goes down again after that
time, unless the schedule wants it up then.

After a bad commit, --last-verified starts what ran last. To choose another recovery point with --point,
--before or --commit, you need the role refloat-operator.`,
	}
)

// One of these ends the help of each command that waits for a run. A teardown has no objective and uses no recovery point.
const (
	waitsForTeardown = `Waits for the run to finish. Press Ctrl-C to stop waiting; the run continues.

Exit codes: 0 the run succeeded; 1 it failed; 2 wrong usage; 4 stopped waiting, the run continues.`
	waitsForRun = waitsForTeardown + `
Exit code 5: it succeeded, but missed the objective or fell back to a recovery point.`
)

type runOptions struct {
	followOptions
	file string
	// selector chooses several plans by their labels.
	selector  string
	reason    string
	confirmed string
	overrides []v1beta1.Override
	again     bool
	detach    bool
	// ungraceful rebuilds a cluster that is dead.
	ungraceful bool
	// point is what pointFlags select; nil for Git.
	pointFlags PointFlags
	point      *v1beta1.PointSelector
	// compromised trusts nothing since the time of the point.
	compromised bool
	// keep is how long a drill keeps its copy.
	keep time.Duration
	// awake is how long a woken cluster stays up; 0 for until its next teardown.
	awake time.Duration
	// rehearse makes a drill rehearse a failover. to is the plan that takes over; empty for that of the plan.
	rehearse bool
	to       string
}

// NewCommand returns the command that starts runs of an operation.
func NewCommand(env cli.Env, op Operation) *cobra.Command {
	o, waits := &runOptions{}, waitsForRun
	if op.operation == v1beta1.OperationTeardown {
		waits = waitsForTeardown
	}
	cmd := &cobra.Command{
		Use:   op.use + " PLAN | -l SELECTOR | -f FILE",
		Short: op.short,
		Long:  op.long + "\n\n" + forSeveral + "\n\n" + waits,
		Args:  o.onePlanOrMore,
		RunE: func(cmd *cobra.Command, args []string) error {
			return startRun(cmd.Context(), env, op, o, optionalName(args))
		},
	}
	flags := cmd.Flags()
	o.addFlags(flags)
	o.addSelector(flags)
	switch {
	case op.keep || op.operation == v1beta1.OperationTeardown:
		cmd.Use = op.use + " PLAN | -l SELECTOR"
	case op.operation == v1beta1.OperationDrill:
		o.addDrillFlags(cmd)
	default:
		flags.StringVarP(&o.file, "filename", "f", "", "apply this plan file first")
	}
	if op.operation != v1beta1.OperationTeardown {
		o.pointFlags.add(cmd)
	}
	if op.operation != v1beta1.OperationTeardown && !op.keep {
		flags.BoolVar(&o.compromised, "compromised", false, "after an attack: trust nothing since --before, and keep the old cluster")
	}
	if op.keep {
		cli.DurationVar(flags, &o.awake, "for", 0, "how long the cluster stays up, from now")
	}
	if op.confirm {
		o.addOverrides(flags)
		flags.StringVar(&o.confirmed, "confirm", "", "skip the prompt; must match the cluster name, or with -l all names, separated by commas")
	}
	if op.confirm && op.operation == v1beta1.OperationRebuild {
		flags.BoolVar(&o.again, "again", false, "rebuild even if the cluster was rebuilt within the last hour")
		flags.BoolVar(&o.ungraceful, "ungraceful", false, "the cluster is dead: do not drain it, and accept data loss")
	}
	return cmd
}

// addFlags adds the flags of all commands that create and watch a run.
func (o *runOptions) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.reason, "reason", "", "reason, stored in the report")
	flags.BoolVar(&o.detach, "detach", false, "do not wait for the run")
	cli.DurationVar(flags, &o.timeout, "timeout", 0, "how long to wait; the run continues (exit code 4)")
	o.output.AddFlag(flags)
}

func startRun(ctx context.Context, env cli.Env, op Operation, o *runOptions, planName string) error {
	if err := o.checkFlags(); err != nil {
		return err
	}
	if err := o.checkCompromised(op); err != nil {
		return err
	}
	if err := o.checkDrill(op); err != nil {
		return err
	}
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	if o.file != "" {
		return startFile(ctx, env, c, namespace, op, o)
	}
	if o.selector != "" {
		return startSeveral(ctx, env, c, namespace, op, o, func(plan *v1beta1.RecoveryPlan) (planRequest, error) {
			return o.requestFor(ctx, c, plan, op)
		})
	}
	plan, err := cli.FindPlan(ctx, c, namespace, planName)
	if err == nil && o.rehearse {
		plan, op, err = o.rehearsal(ctx, c, plan)
	}
	if err != nil {
		return err
	}
	if o.compromised && op.operation == v1beta1.OperationRebuild {
		return rebuildCompromised(ctx, env, c, plan, op, o)
	}
	return startPlan(ctx, env, c, plan, op, o)
}

// startPlan starts the run of one plan, unless it is already running or has nothing to do.
func startPlan(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, op Operation, o *runOptions) error {
	if err := o.keepAwake(ctx, env, c, plan); err != nil {
		return err
	}
	if op.confirm || op.keep {
		if run := request.Underway(ctx, c, plan, op.operation); run != nil {
			return attach(ctx, env, c, run, op, o)
		}
	}
	down := op.confirm && request.Down(ctx, c, plan)
	unconfirmed := down && o.confirmed == ""
	switch {
	case unconfirmed && op.operation == v1beta1.OperationTeardown:
		env.Say("cluster %s does not exist; nothing was changed. To delete objects that it left behind, add --confirm %[1]s",
			plan.Spec.Cluster.Name)
		return nil
	case unconfirmed: // the run gets no UID, so it fails if the cluster appears before it starts
	case op.confirm:
		var err error
		if op.expect, err = request.Expect(ctx, c, plan); err != nil {
			return err
		}
		if o.file != "" {
			if err := addStoredStatus(ctx, c, plan); err != nil {
				return cli.Explain(err, "write the plan of "+o.file)
			}
		}
		statement := consent.OfPlans(plan, plan, op.operation, !o.ungraceful)
		if err := confirm(env, op, plan.Namespace, statement, o.confirmed); err != nil {
			return err
		}
		if down && op.operation == v1beta1.OperationTeardown {
			env.Say("cluster %s does not exist; the run only deletes objects that it left behind", plan.Spec.Cluster.Name)
		}
	}
	if o.file != "" && op.operation == v1beta1.OperationDrill { // it leaves the stored plan as it is
		return drillFile(ctx, env, c, plan, op, o)
	}
	if o.file != "" {
		var err error
		if plan, err = writePlan(ctx, env, c, plan, o.file); err != nil {
			return err
		}
	}
	if unconfirmed {
		env.Say("cluster %s does not exist; creating it", plan.Spec.Cluster.Name)
	}
	return requestRun(ctx, env, c, plan, op, o)
}

// requestRun creates the run and watches it.
func requestRun(
	ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, op Operation, o *runOptions,
) error {
	if op.keep {
		return wake(ctx, env, c, plan, op, o)
	}
	run, err := request.Run(ctx, c, plan, op.use, o.spec(op))
	if err != nil {
		return notCreated(err)
	}
	return followNew(ctx, env, c, run, op, o)
}

func (o *runOptions) spec(op Operation) v1beta1.RecoveryRunSpec {
	spec := v1beta1.RecoveryRunSpec{
		Operation: op.operation,
		Reason:    o.reason,
		Overrides: o.overrides,
		Expect:    op.expect,
		Rebuild:   v1beta1.RebuildRequest{Again: o.again},
		Point:     o.point,
	}
	if o.ungraceful {
		spec.Expect.State = v1beta1.ExpectUnreachable
	}
	if o.keep > 0 {
		spec.Drill.Keep = &v1beta1.Duration{Duration: o.keep}
	}
	if op.customize != nil {
		op.customize(&spec)
	}
	return spec
}

func wake(ctx context.Context, env cli.Env, c client.WithWatch, plan *v1beta1.RecoveryPlan, op Operation, o *runOptions) error {
	run, created, err := request.Wake(ctx, c, plan, o.reason, o.point)
	switch {
	case err != nil:
		return notCreated(err)
	case run == nil:
		env.Say("cluster %s is already running. To compare it with Git: refloat verify %s", plan.Spec.Cluster.Name, plan.Name)
		return nil
	case !created:
		return attach(ctx, env, c, run, op, o)
	}
	return followNew(ctx, env, c, run, op, o)
}

// notCreated explains an error from the creation of a run.
func notCreated(err error) error {
	if _, ok := errors.AsType[*request.UnansweredError](err); ok {
		return cli.WithCode(cli.ExitStillRunning, err)
	}
	if refused, ok := errors.AsType[request.RefusedError](err); ok {
		return refused
	}
	return cli.Explain(err, "create the run")
}

// followNew announces a run that the command created, and watches it.
func followNew(ctx context.Context, env cli.Env, c client.WithWatch, run *v1beta1.RecoveryRun, op Operation, o *runOptions) error {
	env.Say("%s of plan %s/%s: run %s", op.use, run.Namespace, run.Spec.PlanRef.Name, run.Name)
	return o.followOrPrint(ctx, env, c, run, "created")
}

// followOrPrint follows a run. With --detach, it only prints the run and its state.
func (o *runOptions) followOrPrint(ctx context.Context, env cli.Env, c client.WithWatch, run *v1beta1.RecoveryRun, state string) error {
	if !o.detach {
		return follow(ctx, env, c, client.ObjectKeyFromObject(run), o.followOptions)
	}
	if o.output.Structured() {
		run.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("RecoveryRun"))
		return o.output.Write(env.Out, run)
	}
	return env.Result("recoveryrun/%s %s", run.Name, state)
}

// confirm states the consequences of a command and asks for the name of the cluster, unless --confirm has given it.
func confirm(env cli.Env, op Operation, namespace string, s consent.Statement, given string) error {
	if given == "" {
		env.Prose(s.Lines()...)
	}
	return ConfirmName(env, op.use+" "+cmp.Or(op.does, "deletes"), namespace, s.Cluster, given)
}

// ConfirmName asks for the name of a cluster, to prevent that the wrong one is deleted. does is for example "teardown deletes".
func ConfirmName(env cli.Env, does, namespace, cluster, given string) error {
	if given == cluster {
		return nil
	}
	if given != "" {
		return cli.UsageError("--confirm %s does not match cluster %q; nothing was changed", given, cluster)
	}
	if !env.Interactive() {
		return cli.UsageError("%s cluster %q. Confirm with --confirm %s", does, cluster, cluster)
	}
	fmt.Fprintf(env.Err, "Type %q to continue in namespace %s: ", cluster, namespace)
	line, err := bufio.NewReader(env.In).ReadString('\n')
	if err != nil {
		return cli.UsageError("cancelled; nothing was changed")
	}
	if answer := strings.TrimSpace(line); answer != cluster {
		return cli.UsageError("cancelled, because %q is not %q; nothing was changed", answer, cluster)
	}
	return nil
}

// optionalName returns the only argument of a command; empty if there is none.
func optionalName(args []string) string {
	if len(args) == 0 {
		return ""
	}
	return args[0]
}
