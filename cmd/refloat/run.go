package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	utilrand "k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/util/retry"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// operationCommand has the differences between the commands that create a run.
type operationCommand struct {
	operation v1alpha1.Operation
	use       string
	short     string
	long      string
	// confirm asks for the cluster's name before the run is created.
	confirm bool
	// keep does not change a cluster that exists.
	keep bool
	// does is what happens to the cluster, in one word; the default is deletes.
	does string
	// order changes the spec of the run for this command; it can be nil.
	order func(*v1alpha1.RecoveryRunSpec)
}

var (
	rebuildCommand = operationCommand{
		operation: v1alpha1.OperationRebuild, use: "rebuild", confirm: true,
		short: "Delete and recreate a cluster from Git",
		long: `Delete and recreate a cluster from Git, then compare it with the commit.

Refloat checks the repository first. Then it deletes the current cluster, if any, creates
a new one through Cluster API and applies the workloads in waves.

If a rebuild of the plan is running, the command follows it instead of starting another one.`,
	}
	teardownCommand = operationCommand{
		operation: v1alpha1.OperationTeardown, use: "teardown", confirm: true,
		short: "Delete a cluster (checks first that it can be rebuilt)",
		long: `Delete a cluster. Refloat first checks that it can be rebuilt from Git, and then waits
until nothing of the cluster is left.`,
	}
	drillCommand = operationCommand{
		operation: v1alpha1.OperationDrill, use: "drill",
		short: "Test a rebuild on a temporary copy",
		long: `Test a rebuild on a temporary copy of the cluster: create it, compare it with the commit,
measure the recovery time, and delete it.

Refloat never changes the plan's own cluster in a drill.`,
	}
	wakeCommand = operationCommand{
		operation: v1alpha1.OperationRebuild, use: "wake", keep: true,
		short: "Start a cluster that is down",
		long: `Start a cluster that is down: Refloat recreates it from Git, as 'refloat rebuild' does. It
leaves a cluster that exists alone, so there is nothing to confirm.`,
	}
)

type runOptions struct {
	file      string
	reason    string
	confirmed string
	overrides overrideFlags
	again     bool
	detach    bool
	timeout   time.Duration
	reportDir string
	output    outputFormat
	// ungraceful rebuilds a cluster that is dead.
	ungraceful bool
}

func newRunCommand(t terminal, a *access, op operationCommand) *cobra.Command {
	o := &runOptions{}
	cmd := &cobra.Command{
		Use:   op.use + " PLAN | -f FILE",
		Short: op.short,
		Long: op.long + `

Waits for the run to finish. Press Ctrl-C to stop waiting; the run continues.`,
		Args: func(_ *cobra.Command, args []string) error {
			if (len(args) == 1) == (o.file != "") || len(args) > 1 {
				return usageError("give a plan name or -f FILE")
			}
			return notFile(args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			name := ""
			if len(args) == 1 {
				name = args[0]
			}
			return startRun(cmd.Context(), t, a, op, o, name)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&o.file, "filename", "f", "", "apply this plan file first")
	o.addFlags(flags)
	if op.operation == v1alpha1.OperationRebuild && !op.keep {
		flags.BoolVar(&o.again, "again", false, "rebuild again, even if the cluster is being rebuilt or was rebuilt within the last hour")
	}
	if op.confirm {
		o.addOverrides(flags)
		flags.StringVar(&o.confirmed, "confirm", "", "skip the prompt; must match the cluster name")
	}
	if op.confirm && op.operation == v1alpha1.OperationRebuild {
		flags.BoolVar(&o.ungraceful, "ungraceful", false, "the cluster is dead: do not drain it, and accept data loss")
	}
	return cmd
}

// addFlags adds the flags of all commands that create and watch a run.
func (o *runOptions) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.reason, "reason", "", "reason, stored in the report")
	flags.BoolVar(&o.detach, "detach", false, "do not wait for the run")
	durationVar(flags, &o.timeout, "timeout", 0, "how long to wait; the run continues (exit code 4)")
	flags.StringVar(&o.reportDir, "report-dir", "", "write the report in every format to this directory")
	o.output.addFlag(flags)
}

func startRun(ctx context.Context, t terminal, a *access, op operationCommand, o *runOptions, planName string) error {
	if err := o.checkOverride(); err != nil {
		return err
	}
	c, namespace, err := a.connect()
	if err != nil {
		return err
	}
	plan, err := findPlan(ctx, c, namespace, planName, o.file)
	if err != nil {
		return err
	}
	if (op.confirm || op.keep) && !o.again {
		if run := underway(ctx, c, plan, op.operation); run != nil {
			return attach(ctx, t, c, run, op, o)
		}
	}
	if op.confirm {
		if err := confirm(t, op, plan, o.confirmed); err != nil {
			return err
		}
	}
	if o.file != "" {
		if plan, err = writePlan(ctx, c, plan, o.file); err != nil {
			return err
		}
	}
	return orderRun(ctx, t, c, plan, op, o, "")
}

// exists reports whether the cluster of the plan exists. It only avoids useless runs: if the user
// cannot read clusters, the run checks it.
func exists(ctx context.Context, c client.Reader, plan *v1alpha1.RecoveryPlan) bool {
	cluster := &clusterv1.Cluster{}
	err := c.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}, cluster)
	return err == nil && cluster.DeletionTimestamp == nil
}

// orderRun creates the run and watches it.
func orderRun(ctx context.Context, t terminal, c client.WithWatch, plan *v1alpha1.RecoveryPlan, op operationCommand, o *runOptions, retryOf string) error {
	if op.keep && exists(ctx, c, plan) {
		say(t.Err, "cluster %s is already running. To compare it with Git: refloat verify %s", plan.Spec.Cluster.Name, plan.Name)
		return nil
	}
	// The user name is only required for approvals and overrides.
	user, err := username.Ask(ctx, c)
	overrides := o.overrides.list()
	if err != nil && (plan.Spec.Teardown.Policy == v1alpha1.TeardownNeedsApproval || len(overrides) > 0) {
		return explain(err, "ask the management cluster for your user name")
	}
	run := &v1alpha1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: plan.Namespace,
			// The name is chosen here, so that the run can be found if the answer gets lost.
			Name: shortened(plan.Name) + "-" + op.use + "-" + utilrand.String(5),
		},
		Spec: v1alpha1.RecoveryRunSpec{
			PlanRef:      v1alpha1.PlanReference{Name: plan.Name},
			Operation:    op.operation,
			Cluster:      plan.Spec.Cluster.Name,
			Reason:       o.reason,
			RequestedBy:  user,
			Overrides:    overrides,
			RetryOf:      retryOf,
			KeepExisting: op.keep,
			Again:        o.again,
			Ungraceful:   o.ungraceful,
		},
	}
	if op.order != nil {
		op.order(&run.Spec)
	}
	if err := createRun(ctx, c, run); err != nil {
		return err
	}
	say(t.Err, "%s of plan %s/%s: run %s", op.use, plan.Namespace, plan.Name, run.Name)
	if o.detach {
		if o.output.structured() {
			run.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("RecoveryRun"))
			return o.output.write(t.Out, run)
		}
		_, err := fmt.Fprintf(t.Out, "recoveryrun/%s created\n", run.Name)
		return err
	}
	return follow(ctx, t, c, client.ObjectKeyFromObject(run), followOptions{
		timeout: o.timeout, reportDir: o.reportDir, output: o.output,
	})
}

// shortened leaves room for a suffix.
func shortened(name string) string {
	const enough = 200
	return text.NamePrefix(name, enough)
}

// createRun creates the run. If no answer arrives, it checks whether the run exists. Sending the
// request again under another name could create two runs.
func createRun(ctx context.Context, c client.Client, run *v1alpha1.RecoveryRun) error {
	err := c.Create(ctx, run)
	var answer apierrors.APIStatus
	if err == nil || errors.As(err, &answer) || meta.IsNoMatchError(err) {
		return explain(err, "create the run")
	}
	ask, cancel := context.WithTimeout(context.WithoutCancel(ctx), lostAnswer)
	defer cancel()
	switch asked := c.Get(ask, client.ObjectKeyFromObject(run), run); {
	case asked == nil:
		return nil
	case apierrors.IsNotFound(asked):
		return explain(err, "create the run")
	}
	return &exitError{code: exitStillRunning, err: fmt.Errorf("the management cluster did not answer, and may have created run %s. Check it before you start another one: refloat watch %s -n %s: %w",
		run.Name, run.Name, run.Namespace, err)}
}

// lostAnswer is the timeout for this check.
const lostAnswer = 5 * time.Second

// findPlan returns the named plan, or the one in the file. It does not write.
func findPlan(ctx context.Context, c client.Client, namespace, name, file string) (*v1alpha1.RecoveryPlan, error) {
	if file == "" {
		plan := &v1alpha1.RecoveryPlan{}
		if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, plan); err != nil {
			if apierrors.IsNotFound(err) {
				return nil, usageError("plan %q not found in namespace %q. List plans: refloat get plans", name, namespace)
			}
			return nil, explain(err, "read the plan")
		}
		return plan, nil
	}
	plan, err := readPlanFile(file)
	if err != nil {
		return nil, err
	}
	if plan.Namespace == "" {
		plan.Namespace = namespace
	}
	return plan, nil
}

// writePlan creates or updates the plan of a file.
func writePlan(ctx context.Context, c client.Client, desired *v1alpha1.RecoveryPlan, file string) (*v1alpha1.RecoveryPlan, error) {
	plan := desired.DeepCopy()
	err := createPlan(ctx, c, plan)
	if apierrors.IsAlreadyExists(err) {
		// The controller can update the status of the plan at any time.
		err = retry.RetryOnConflict(retry.DefaultBackoff, func() error {
			if err := c.Get(ctx, client.ObjectKeyFromObject(desired), plan); err != nil {
				return err
			}
			return updatePlan(ctx, c, plan, desired.Spec)
		})
	}
	if err != nil {
		return nil, explain(err, fmt.Sprintf("write the plan of %s", file))
	}
	return plan, nil
}

// confirm asks for the name of the cluster, to prevent that the wrong one is deleted.
func confirm(t terminal, op operationCommand, plan *v1alpha1.RecoveryPlan, given string) error {
	cluster, does := plan.Spec.Cluster.Name, cmp.Or(op.does, "deletes")
	if given == cluster {
		return nil
	}
	if given != "" {
		return usageError("--confirm %s does not match cluster %q; nothing was changed", given, cluster)
	}
	if !t.interactive() {
		return usageError("%s %s cluster %q. Confirm with --confirm %s", op.use, does, cluster, cluster)
	}
	fmt.Fprintf(t.Err, "This %s cluster %s/%s. Type %q to continue: ", does, plan.Namespace, cluster, cluster)
	line, err := bufio.NewReader(t.In).ReadString('\n')
	if err != nil {
		return usageError("cancelled; nothing was changed")
	}
	if answer := strings.TrimSpace(line); answer != cluster {
		return usageError("cancelled, because %q is not %q; nothing was changed", answer, cluster)
	}
	return nil
}

// explain adds to an error of the management cluster what to do about it.
func explain(err error, doing string) error {
	full, isFull := errors.AsType[*controlplane.FullDiskError](err)
	err = withoutSecrets(err)
	switch {
	case err == nil:
		return nil
	case isFull:
		return fmt.Errorf("%s: the sandbox cannot answer: %w", doing, full)
	case meta.IsNoMatchError(err) || apierrors.IsNotFound(err) && strings.Contains(err.Error(), "the server could not find the requested resource"):
		return fmt.Errorf("%s: the cluster does not serve Refloat's API. Is it the management cluster, and is Refloat installed?", doing)
	case apierrors.IsInvalid(err), apierrors.IsBadRequest(err):
		return usageError("%s: %w", doing, err)
	case errors.Is(err, context.Canceled):
		return fmt.Errorf("%s: interrupted", doing)
	case utilnet.IsConnectionRefused(err):
		return fmt.Errorf("%s: the management cluster does not answer. To start a stopped sandbox: refloat sandbox up (%w)", doing, refusedBy(err))
	default:
		return fmt.Errorf("%s: %w", doing, err)
	}
}

// refusedBy returns the part of an error with the address that refused the connection.
func refusedBy(err error) error {
	if refused, ok := errors.AsType[*net.OpError](err); ok {
		return refused
	}
	return err
}
