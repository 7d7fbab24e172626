package run

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/request"
)

// writePlan creates or updates the plan of a file. It shows what changes, and asks if that may weaken
// the plan.
func writePlan(
	ctx context.Context, env cli.Env, c client.Client, desired *v1beta1.RecoveryPlan, file string,
) (*v1beta1.RecoveryPlan, error) {
	doing := "write the plan of " + file
	stored, changes, err := compareStored(ctx, c, desired)
	if err != nil {
		return nil, cli.Explain(err, doing)
	}
	if stored == nil {
		plan := desired.DeepCopy()
		return plan, cli.Explain(request.CreatePlan(ctx, c, plan), doing)
	}
	if len(changes) == 0 {
		return stored, nil
	}
	env.Say("%s changes the stored plan %s:", file, stored.Name)
	for _, change := range changes {
		env.Say("  %s", change)
	}
	if slices.ContainsFunc(changes, request.Change.Weakens) {
		if err := confirmWeaker(env, stored.Name, file); err != nil {
			return nil, err
		}
	}
	plan := &v1beta1.RecoveryPlan{}
	// The controller can update the status of the plan at any time.
	err = retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(stored), plan); err != nil {
			return err
		}
		if plan.UID != stored.UID || plan.Generation != stored.Generation {
			return fmt.Errorf("plan %s changed meanwhile; repeat the command", plan.Name)
		}
		return updatePlan(ctx, c, plan, desired.Spec, false)
	})
	return plan, cli.Explain(err, doing)
}

// compareStored returns the stored plan with the name of desired, and what desired would change in it;
// nil if there is none. A dry run adds the defaults.
func compareStored(ctx context.Context, c client.Client, desired *v1beta1.RecoveryPlan) (*v1beta1.RecoveryPlan, []request.Change, error) {
	stored := &v1beta1.RecoveryPlan{}
	var tried *v1beta1.RecoveryPlan
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(desired), stored); err != nil {
			return err
		}
		tried = stored.DeepCopy()
		return updatePlan(ctx, c, tried, desired.Spec, true)
	})
	if apierrors.IsNotFound(err) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	changes, err := request.Changes(stored.Spec, tried.Spec)
	return stored, changes, err
}

// addStoredStatus gives the plan of a file the status of the stored one. Its last check counts only if the file changes nothing.
func addStoredStatus(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) error {
	stored, changes, err := compareStored(ctx, c, plan)
	if err != nil || stored == nil {
		return err
	}
	plan.Status, plan.Generation = stored.Status, stored.Generation
	if len(changes) > 0 {
		plan.Generation++
	}
	return nil
}

// confirmWeaker has no flag, because scripts would pass it always.
func confirmWeaker(env cli.Env, plan, file string) error {
	if !env.Interactive() {
		return cli.UsageError("this may weaken what protects the cluster of plan %s; nothing was changed. "+
			"If you mean it, apply the file first: kubectl apply -f %s", plan, file)
	}
	fmt.Fprint(env.Err, `This may weaken what protects the cluster. Type "yes" to change the plan: `)
	if line, _ := bufio.NewReader(env.In).ReadString('\n'); strings.TrimSpace(line) != "yes" {
		return cli.UsageError("cancelled; nothing was changed")
	}
	return nil
}

// drillFile drills the plan of a file. Unless a stored plan is the same, the drill gets a temporary one,
// so that its result is no evidence for any other.
func drillFile(
	ctx context.Context, env cli.Env, c client.WithWatch, desired *v1beta1.RecoveryPlan, op Operation, o *runOptions,
) error {
	// If the file cannot replace the stored plan, it differs.
	if stored, changes, err := compareStored(ctx, c, desired); err == nil && stored != nil && len(changes) == 0 {
		return requestRun(ctx, env, c, stored, op, o)
	}
	plan := request.Temporary(desired)
	if err := request.CreatePlan(ctx, c, plan); err != nil {
		return cli.Explain(err, "use the plan of "+o.file)
	}
	run, err := request.Run(ctx, c, plan, op.use, o.spec(op))
	if err != nil {
		err = notCreated(err)
	} else if err = request.DeleteWith(ctx, c, plan, run); err == nil {
		env.Say("%s is not stored; the drill uses it as the temporary plan %s", o.file, plan.Name)
		err = followNew(ctx, env, c, run, op, o)
	}
	if cli.ExitCode(err) == cli.ExitStillRunning || err == nil && o.detach || run != nil && o.keep > 0 {
		return err // the drill may still need the plan, which is deleted with the run
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	if failed := c.Delete(ctx, plan, client.Preconditions{UID: &plan.UID}); client.IgnoreNotFound(failed) != nil {
		env.Say("warning: %v", cli.Explain(failed, "delete the temporary plan "+plan.Name))
	}
	return err
}
